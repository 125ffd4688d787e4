/**
 * Runs on record, judged again by the code as it is now: so that a rule can be changed without running anything anew.
 */
import { createHash } from 'node:crypto'
import { parsePlan } from '@shared/plan/parse'
import type { ReportModel } from '@shared/run/report'
import { judge } from '../../../src-main/judge/judge'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { openStore } from '../../../src-main/store/store'

export const planOf = (text: string) => parsePlan(text, systemsFrom('.')).plan!

export interface Recorded {
  text: string
  seed: number
}

/**
 * @returns for each the newest valid run of exactly that text and seed, else the newest; null = never run to its end
 */
export function recorded(database: string, wanted: readonly Recorded[]): (ReportModel | null)[] {
  const store = openStore(database)
  try {
    const runs = store.listRuns(() => false).filter(({ end }) => end === 'COMPLETED')
    return wanted.map(({ text, seed }) => {
      const sha256 = createHash('sha256').update(text).digest('hex')
      const own = runs.filter((run) => run.sha256 === sha256).toSorted((a, b) => Number(b.valid) - Number(a.valid))
      for (const { run } of own) {
        const records = store.loadRecords(run)
        if (records.header.seed === seed) return judge(records, planOf(text), { budgetMs: 1 })
      }
      return null
    })
  } finally {
    store.close()
  }
}
