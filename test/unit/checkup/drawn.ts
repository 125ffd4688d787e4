/** Performs a check-up with drawn results instead of runs. */
import { isMet } from '@shared/plan/expectations/condition'
import type { Plan } from '@shared/plan/plan'
import type { RequestImpact } from '@shared/run/figures/impact'
import type { Report } from '@shared/run/report'
import type { CheckupSubject } from '@shared/run/studies/checkup'
import type { StudyRun } from '@shared/run/studies/study'
import { descriptionFor } from '@shared/system/in-plan'
import { CheckupDesign } from '../../../src-main/analysis/checkup/design'
import { examineSystem } from '../../../src-main/engine/checkup/checkups'
import { dataFolder } from '../../../src-main/engine/processes/paths'
import { model } from '../report/model'

/** How a run differs from one in which users notice nothing. */
export interface Drawn extends Partial<Pick<Report, 'valid' | 'warm_up' | 'bad_baseline'>> {
  values?: Record<string, number | string>
  /** how long after the fault's effect service is back */
  backMs?: number
  /** when each outage began, after the fault's effect; by default there is one, at once */
  onsetsMs?: number[]
  notShown?: string
  /** nodes that a rolling restart doesn't reach */
  missed?: string[]
  /** for named requests: what the fault does to each one, of 45 */
  requests?: Record<string, Partial<RequestImpact>>
  more?: Partial<Report>
  unexercised?: true
}

export type Draw = (id: string, round: number, plan: Plan) => Drawn | undefined

const FAULT_AT_MS = 3_000
const UNNOTICED: Record<string, number | string> = {
  availability: 1,
  'availability.slices': 1,
  linearizable: 'ok',
  check: 'ok',
}

export const examined = (system: string, more: Partial<CheckupSubject> = {}) =>
  examineSystem({ system, set: [], only: [], ...more }, '.', dataFolder())

export async function checkedUp(
  system: string,
  draw: Draw = () => undefined,
  { only = [] as string[], set = [] as string[], refusals = {}, stopAfter = 500 } = {},
) {
  const found = { ...(await examined(system, { only, set })), refusals }
  const design = new CheckupDesign(found, descriptionFor(found.plan, found.systems)?.remedies)
  const soFar = { seeds: [1, 2, 3], runs: [] as StudyRun[] }
  const plans: Plan[] = []
  for (let { next } = design.agenda(soFar); next && soFar.runs.length < stopAfter; { next } = design.agenda(soFar)) {
    const { plan } = design.variant(next.variant, soFar)
    const drawn = draw(plan.timeline[0]?.id ?? 'no-fault', next.round, plan) ?? {}
    plans.push(plan)
    soFar.runs.push(runOf(next.variant, `run-${soFar.runs.length}`, soFar.seeds[next.round]!, plan, drawn))
  }
  const end = design.agenda(soFar).next ? 'CANCELED' : 'COMPLETED'
  const header = { comparison: 'c1', title: 'Drawn', started: '2026-12-26T08:00:00.000Z', invalid: [], seconds: 1 }
  const result = design.combine(soFar, { ...header, end, seed: 1, system })
  const row = (id: string) => result.rows.find((one) => one.id === id)!
  return { result, row, plans, variants: soFar.runs.map(({ variant }) => variant) }
}

const impactOf = (requests: NonNullable<Drawn['requests']>) =>
  Object.entries(requests).map(([name, { good = 45, ...more }]) => ({
    name,
    total: 45,
    good,
    availability: good / 45,
    ...more,
  }))

function runOf(variant: string, run: string, seed: number, plan: Plan, drawn: Drawn): StudyRun {
  const { backMs, valid = true, notShown, missed = [] } = drawn
  const onsets_ms = backMs === undefined ? [] : (drawn.onsetsMs ?? [0]).map((ms) => FAULT_AT_MS + ms)
  const outage = backMs === undefined ? {} : { 'unavailability.longest': backMs }
  const values: Record<string, number | string> = { ...UNNOTICED, ...outage, ...drawn.values }
  const expectations = plan.expect.map((one) => {
    const observed = values[`${one.metric} ${one.op ?? one.check}`] ?? values[one.metric] ?? 0
    const scope = {
      ...(one.op && { op: one.op }),
      ...(one.link && { link: one.link }),
      ...(one.check && { check: one.check }),
    }
    return {
      metric: one.metric,
      ...scope,
      expected: one.is,
      observed,
      held: observed === 'unknown' ? null : isMet(one, observed, observed),
    }
  })
  const nodes = plan.cluster.nodes.map(({ id }) => id)
  const faults = plan.timeline.map(({ id, fault, forMs }) => ({
    ...model.report.faults[0]!,
    ...{
      id,
      fault,
      targets: nodes,
      effective_ms: FAULT_AT_MS,
      undone_ms: FAULT_AT_MS + Number(forMs),
      elected_ms: null,
    },
    onset_ms: onsets_ms[0] ?? null,
    restored_ms: backMs === undefined ? null : FAULT_AT_MS + backMs,
    ...(notShown && { not_shown: notShown }),
    ...(drawn.unexercised && { unexercised: true }),
  }))
  const spansOf = (id: string) => (missed.includes(id) ? [] : [{ fromMs: 0, toMs: 1, state: 'down' as const }])
  return {
    variant,
    report: {
      ...model.report,
      ...{ run, valid, invalid: valid ? [] : ['The computer was busy.'], end: 'COMPLETED', expectations, faults },
      onsets_ms,
      ...(drawn.warm_up && { warm_up: drawn.warm_up, bad_baseline: drawn.bad_baseline }),
      availability: { requests: 1, slices: 1 },
      plan: { ...model.report.plan, seed },
      ...(drawn.requests && { impact: [{ fault: 'f', from_ms: 0, to_ms: 1, requests: impactOf(drawn.requests) }] }),
      ...drawn.more,
    },
    timeline: { ...model.timeline, nodes: nodes.map((id) => ({ id, spans: spansOf(id) })) },
  }
}
