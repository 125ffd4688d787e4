/**
 * Starts services in the test's own process, so that a test can use their protocol `data`. The test has to mock
 * `entryPath`, which leads to the built programs.
 */
import { join } from 'node:path'
import type { TestContext } from 'vitest'
import { changesBetween, type TableChange, type UnseenData } from '@shared/call-by-call/data/changes'
import type { Snapshot } from '@shared/call-by-call/data/snapshot'
import type { Row } from '@shared/call-by-call/data/writes'
import { Secrets } from '@shared/descriptions/texts/secrets'
import type { Cluster } from '../../../src-main/cluster/cluster'
import type { Data } from '../../../src-main/cluster/data'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import type { SystemData } from '../../../src-main/applications/data/system-data'
import { programsOf } from '../../../src-main/applications/loading/located'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import { withServices } from '../../../src-main/applications/trial/running'

export interface Stores {
  cluster: Cluster
  data: SystemData
  /** Returns what has changed meanwhile, as `db orders +1 -0 ~0`. */
  changesOf(write: () => Promise<unknown>): Promise<string[]>
}

export async function withStores(home: string, text: string, use: (stores: Stores) => Promise<void>): Promise<void> {
  const { description, problems } = parseSystem(text, home)
  if (!description) throw new Error(JSON.stringify(problems))
  const failed: unknown[] = []
  const options = {
    description,
    home,
    settings: {},
    data: dataFolder({ FAULTLINE_DATA: join(home, 'data') }),
    onStep: (step: { ok: boolean }) => void (step.ok || failed.push(step)),
    isAborted: () => false,
    followsCommits: true,
  }
  await withServices(options, Secrets.of(description, process.env), async (trial) => {
    const { cluster } = trial
    await cluster.start()
    await trial.untilReady()
    if (trial.hasFailed) throw new Error(JSON.stringify(failed))
    const data = trial.system.data!
    const changesOf = async (write: () => Promise<unknown>): Promise<string[]> => {
      const before = await data.snapshot()
      await write()
      return changesBetween(before, await data.snapshot()).tables.map((one) => `${one.store} ${countsOf(one)}`)
    }
    await use({ cluster, data, changesOf })
  })
}

export const describing = (...services: string[]): string => `system: 1
name: Stores
requests: { view: { to: web, http: GET / } }
services:
  web: { answers: { GET /: 200 } }
  ${services.join('\n  ')}
`

export function needs({ skip }: TestContext, part: string): void {
  try {
    programsOf(part)
  } catch {
    skip(`${part} is not installed`)
  }
}

/** Returns what a snapshot leaves out. */
export const unseenIn = (snapshot: Snapshot): UnseenData[] => changesBetween(snapshot, snapshot).unseen

/** Returns what the stores have committed, as `accounts [7] balance=100 -> balance=70`, then the counts, then what is unseen. */
export async function committedBy(data: Data): Promise<string[]> {
  const { writes, tables, unseen } = await data.committed()
  const textOf = (row: Row | null): string =>
    row === null
      ? 'none'
      : Object.entries(row)
          .map(([column, value]) => `${column}=${value}`)
          .join(' ')
  return [
    ...Object.values(writes)
      .flat()
      .map(
        ({ table, key, before, after, expires }) =>
          `${table} [${key}] ${textOf(before)} -> ${textOf(after)}${expires ? ' expires' : ''}`,
      ),
    ...tables.map(countsOf),
    ...unseen.map(({ table, extent, why }) => `${table} ${extent}: ${why}`),
  ]
}

const countsOf = ({ table, gained, lost, changed, expires }: TableChange): string =>
  `${table} +${gained} -${lost} ~${changed}${expires ? ' expires' : ''}`
