/** Stores drawn studies with their runs, for the tests of the list. */
import type { StudyRun } from '@shared/run/studies/study'
import type { FigureComparison } from '@shared/plan/variants/run-comparison'
import type { StudyKind } from '@shared/vocabulary/studies'
import { figureDesign } from '../../../src-main/studies/compare/analysis/figures'
import { openStore, type Store } from '../../../src-main/store/store'
import { checkedUp } from '../checkup/drawn'
import { comparisonIn, performed, PLAN } from '../report/drawn-study'
import { model } from '../report/model'
import { closing, header } from './records'

interface Drawn {
  kind: StudyKind
  title: string
  system: string
  result: object | null
  runs: StudyRun[]
}

/**
 * Stores, from the oldest to the newest:
 * - `repeat`: two runs on Faultline's own nodes
 * - `comparison`: two timeouts with six and three runs, on an older version of these nodes
 * - `checkup`: five runs on the shop, which is stuck after payments was down
 *
 * The runs of a study are `ID-0`, `ID-1` and so on. They start a minute apart.
 */
export async function recordStudies(database: string): Promise<void> {
  const timeouts = comparisonIn<FigureComparison>(
    `${PLAN}compare: { vary: { load.client.readTimeout: [500ms, 3s] }, by: availability }`,
  )
  const comparison = performed(figureDesign(timeouts), timeouts, (plan, round) => ({
    values: { availability: (plan.loads[0]!.client.readTimeoutMs === 500 ? 0.8 : 0.99) + round / 1_000 },
  }))
  const stuck = { values: { 'recovery.from_heal': 13_000 }, backMs: 16_000 }
  const checkup = await checkedUp('shop', (id) => (id === 'payments-down' ? stuck : undefined), {
    only: ['payments-down', 'stock-silent'],
  })
  const repeated = [1, 2].map((seed) => ({
    ...model,
    variant: '',
    report: { ...model.report, plan: { ...model.report.plan, seed } },
  }))
  const studies: Record<string, Drawn> = {
    repeat: {
      kind: 'repeat',
      title: 'The leader doesn’t answer',
      system: 'faultline 0.1.0',
      result: null,
      runs: repeated,
    },
    comparison: { kind: 'figures', title: 'Which timeout?', system: 'faultline 0.0.9', ...comparison },
    checkup: { kind: 'checkup', title: 'Check-up of shop', system: 'shop', ...checkup },
  }
  const store = openStore(database)
  for (const [day, [id, study]] of Object.entries(studies).entries())
    record(store, id, study, Date.UTC(2026, 1, 1 + day))
  store.close()
}

function record(
  store: Store,
  study: string,
  { kind, title, system, result, runs }: Drawn,
  startedWallMs: number,
): void {
  store.studies.create({ study, kind, title, planText: '', conditions: { system }, seeds: [1, 2], startedWallMs })
  for (const [index, { variant, report }] of runs.entries()) {
    const run = `${study}-${index}`
    const own = header(run, startedWallMs + index * 60_000)
    store.createRun({ ...own, title, seed: report.plan.seed, host: { ...own.host, system } })
    store.closeRun(run, { ...closing, end: 'COMPLETED', stoppedBy: null })
    store.saveModel(run, { ...model, report: { ...model.report, run, verdict: report.verdict } })
    store.studies.addRun(study, run, variant)
    if (kind !== 'repeat') store.saveLabels(run, { note: '', tags: [study] })
  }
  store.studies.close(
    study,
    'COMPLETED',
    60,
    result && { ...result, title, [kind === 'checkup' ? kind : 'comparison']: study },
  )
}
