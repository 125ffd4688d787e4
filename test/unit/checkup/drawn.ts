/** Performs a check-up with drawn results instead of runs. */
import type { Plan } from '@shared/plan/plan'
import { expectedDurationMs, phaseTimes, planDurationMs } from '@shared/plan/time/phases'
import { linkNames } from '@shared/plan/topology/services'
import { isUsable } from '@shared/run/evidence'
import type { RequestImpact } from '@shared/run/figures/impact'
import type { Report } from '@shared/run/report'
import type { CheckupSubject } from '@shared/checkup/checkup'
import type { Agenda, StudyRun } from '@shared/run/studies/study'
import { descriptionFor } from '@shared/descriptions/in-plan'
import { isSevere } from '@shared/vocabulary/checkup'
import { isMet } from '@shared/yaml/condition'
import { ROUNDS } from '../../../src-main/checkup/confirmation'
import { CheckupDesign } from '../../../src-main/checkup/design'
import { countsOf } from '../../../src-main/checkup/findings'
import { examineSystem } from '../../../src-main/checkup/checkups'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { model } from '../report/model'

/** How a run differs from one in which users notice nothing. */
export interface Drawn extends Partial<Pick<Report, 'valid' | 'warm_up' | 'bad_baseline'>> {
  values?: Record<string, number | string>
  /** how long after the fault's effect service is back */
  backMs?: number
  /** when each outage began, after the fault's effect; by default there is one, at once */
  onsetsMs?: number[]
  /** how long after the fault's effect another node is the leader */
  electedMs?: number
  notShown?: string
  /** the nodes or links that the values come from */
  places?: string[]
  /** nodes that a rolling restart doesn't reach */
  missed?: string[]
  /** for named requests: what the fault does to each one, of 45 */
  requests?: Record<string, Partial<RequestImpact>>
  /** by metric: the values of limits by `op` that a failed login has left open, with the unsent requests */
  withUnsent?: Record<string, number>
  more?: Partial<Report>
  unexercised?: true
}

/** @param used the ids of the experiments that a warm system has been through; undefined = the system is fresh */
export type Draw = (id: string, round: number, plan: Plan, used?: string[]) => Drawn | undefined

/** What drawn runs take beside their phases, in ms. */
const TIMES = { startMs: 2_000, warmStartMs: 200, betweenMs: 500 }

const FAULT_AT_MS = 3_000
const UNNOTICED: Record<string, number | string> = {
  availability: 1,
  'availability.slices': 1,
  linearizable: 'ok',
  check: 'ok',
}

export const examined = (system: string, more: Partial<CheckupSubject> = {}) =>
  examineSystem({ system, set: [], only: [], ...more }, '.', dataFolder())

interface Options extends Partial<CheckupSubject> {
  refusals?: Record<string, string>
  isStrict?: boolean
  stopAfter?: number
  /** the runs of a check-up that continues */
  stored?: StudyRun[]
  /** false = no system is ever fit for another run */
  keepsSystems?: boolean
  /** how long a fresh system takes to start */
  startMs?: number
}

export async function checkedUp(
  system: string,
  draw: Draw = () => undefined,
  {
    only = [],
    set = [],
    budgetMs,
    again,
    refusals = {},
    isStrict = false,
    stopAfter = 500,
    stored = [],
    keepsSystems = true,
    startMs,
  }: Options = {},
) {
  const found = { ...(await examined(system, { only, set, budgetMs, again })), refusals, isStrict }
  const design = new CheckupDesign(found, descriptionFor(found.plan, found.systems)?.remedies)
  const soFar = { seeds: Array.from({ length: ROUNDS }, (_, round) => round + 1), runs: [...stored] }
  const plans: Plan[] = []
  const agendas: Agenda[] = []
  let kept: string[] | undefined
  for (let { next } = design.agenda(soFar); next && soFar.runs.length < stopAfter; { next } = design.agenda(soFar)) {
    const { plan } = design.variant(next.variant, soFar)
    const id = idOf(plan)
    const used = next.isWarm ? kept : undefined
    const drawn = draw(id, next.round, plan, used) ?? {}
    agendas.push(design.agenda(soFar))
    plans.push(plan)
    const run = runOf(next.variant, `run-${soFar.runs.length}`, soFar.seeds[next.round]!, plan, drawn)
    soFar.runs.push(timed(run, plan, soFar.runs.at(-1), used ? null : (startMs ?? TIMES.startMs)))
    const isFit = isUsable(run.report) && !countsOf([run]).some(({ finding }) => isSevere(finding))
    kept = keepsSystems && isFit && hasLoad(plan) ? [...(used ?? []), id] : undefined
  }
  const end = design.agenda(soFar).next ? 'CANCELED' : 'COMPLETED'
  const header = { comparison: 'c1', title: 'Drawn', started: '2026-12-26T08:00:00.000Z', invalid: [], seconds: 1 }
  const result = design.combine(soFar, { ...header, end, seed: 1, system })
  const row = (id: string) => result.rows.find((one) => one.id === id)!
  const variants = soFar.runs.filter(({ report }) => !report.timeouts && !report.effects).map(({ variant }) => variant)
  // `plans` and `variants` are those under load. `runs` and `agendas` also have those of single requests.
  return { result, row, plans: plans.filter(hasLoad), allPlans: plans, agendas, runs: soFar.runs, variants }
}

const hasLoad = ({ timeouts, callByCall }: Plan): boolean => !timeouts && !callByCall

function idOf(plan: Plan): string {
  if (!hasLoad(plan)) return plan.timeouts ? 'timeouts' : 'call-by-call'
  return judgedId(plan) ?? plan.timeline.at(-1)?.id ?? 'no-fault'
}

/** Returns what single requests show on a system without a weakness. `Drawn.more` can replace it. */
function soundFacts({ timeouts, callByCall, cluster }: Plan): Partial<Report> {
  const common = { requests: [], inconclusive: null, took_ms: 5_000 }
  if (callByCall) {
    const lists = { findings: [], intended: [], not_hit: [], background: [], not_seen: [] }
    return { effects: { ...common, ...lists, attempts: 9, faults_hit: 6 } }
  }
  if (!timeouts) return {}
  const attempts = { reset: 1, error: 1, throttled: 1, silence: 1 }
  const links = (timeouts.links ?? linkNames(cluster)).map((link) => ({ link, protocol: null, attempts, calls: [] }))
  const waits = { longest_ms: timeouts.longestMs, longest_wait_ms: 1_000 }
  return { timeouts: { ...common, ...waits, links, flags: [], not_measured: [], uses: [] } }
}

/** Returns when the load of a drawn run has ended, in ms since the check-up began. */
export const endMsOf = ({ report, timeline }: StudyRun): number => Date.parse(report.load_start!) + timeline.toMs

/** Puts a run after the one before it. @param startMs null = it continues on that run's system */
function timed(run: StudyRun, plan: Plan, before: StudyRun | undefined, startMs: number | null): StudyRun {
  const startedMs = (before ? endMsOf(before) : 0) + TIMES.betweenMs
  const hasRecovered = !run.report.expectations.some(({ metric, held }) => metric === 'recovery.from_heal' && !held)
  return {
    ...run,
    report: {
      ...run.report,
      started: new Date(startedMs).toISOString(),
      load_start: new Date(startedMs + (startMs ?? TIMES.warmStartMs)).toISOString(),
      ...(startMs === null && { continues: before!.report.run }),
    },
    timeline: {
      ...run.timeline,
      phases: phaseTimes(plan),
      toMs:
        (run.report.effects ?? run.report.timeouts)?.took_ms ??
        (hasRecovered ? expectedDurationMs : planDurationMs)(plan),
    },
  }
}

const judgedId = ({ expect }: Plan) => expect.find(({ fault }) => fault)?.fault

const impactOf = (requests: NonNullable<Drawn['requests']>) =>
  Object.entries(requests).map(([name, { good = 45, ...more }]) => ({
    name,
    total: 45,
    good,
    availability: good / 45,
    response_ms: { p50: 3, p99: 5, max: 5 },
    ...more,
  }))

function runOf(variant: string, run: string, seed: number, plan: Plan, drawn: Drawn): StudyRun {
  const { backMs, valid = true, notShown, missed = [] } = drawn
  const onsets_ms = backMs === undefined ? [] : (drawn.onsetsMs ?? [0]).map((ms) => FAULT_AT_MS + ms)
  const outage = backMs === undefined ? {} : { 'unavailability.longest': backMs }
  const values: Record<string, number | string> = { ...UNNOTICED, ...outage, ...drawn.values }
  const expectations = plan.expect.map((one) => {
    const observed = values[`${one.metric} ${one.op ?? one.check ?? one.link}`] ?? values[one.metric] ?? 0
    const unsent = drawn.withUnsent?.[one.metric]
    const scope = {
      ...(one.fault && { fault: one.fault }),
      ...(one.op && { op: one.op }),
      ...(drawn.places && { places: drawn.places }),
      ...(one.link && { link: one.link }),
      ...(one.check && { check: one.check }),
    }
    return {
      metric: one.metric,
      ...scope,
      expected: one.is,
      observed,
      held: observed === 'unknown' ? null : isMet(one, observed, observed),
      ...(one.op &&
        unsent !== undefined && {
          observed: null,
          held: null,
          with_unsent: { requests: 45, login: 'login', observed: unsent, held: isMet(one, unsent, unsent) },
        }),
    }
  })
  const nodes = plan.cluster.nodes.map(({ id }) => id)
  const faults = plan.timeline.map(({ id, fault, forMs }) => ({
    ...model.report.faults[0]!,
    ...{
      id,
      fault,
      targets: nodes,
      requested_ms: FAULT_AT_MS,
      effective_ms: FAULT_AT_MS,
      undone_ms: FAULT_AT_MS + Number(forMs),
      elected_ms: drawn.electedMs === undefined ? null : FAULT_AT_MS + drawn.electedMs,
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
      ...(drawn.requests && {
        impact: [{ fault: judgedId(plan) ?? null, from_ms: 0, to_ms: 1, requests: impactOf(drawn.requests) }],
      }),
      ...soundFacts(plan),
      ...drawn.more,
    },
    timeline: { ...model.timeline, nodes: nodes.map((id) => ({ id, spans: spansOf(id) })) },
  }
}
