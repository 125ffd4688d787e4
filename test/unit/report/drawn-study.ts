/** Performs a comparison or a search with drawn results instead of runs. */
import { parsePlan } from '@shared/plan/parse'
import type { Expectation, Plan } from '@shared/plan/plan'
import type { FigureComparison, Search } from '@shared/plan/variants/run-comparison'
import type { Report } from '@shared/run/report'
import type { Design, StudyHeader, StudyRun } from '@shared/run/studies/study'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { isMet } from '@shared/yaml/condition'
import { SPARE_ROUNDS } from '../../../src-main/studies/compare/analysis/breaking-point'
import { model } from './model'

export const PLAN = `faultline: 1
title: Drawn
cluster: { nodes: 3 }
phases: { warmup: 1s, baseline: 2s, faults: 6s, recovery: 7s }
timeline:
  - { id: slow, at: 0s, for: 2s, fault: latency, target: all, path: client, latency: 100ms }
  - { id: frozen, at: 4s, for: 2s, fault: pause, target: leader }
expect: [{ metric: availability, is: ">= 90%" }]
`

export function comparisonIn<C extends FigureComparison | Search>(text: string): C {
  const { comparison, problems } = parsePlan(text, noDescriptions)
  if (!comparison) throw new Error(JSON.stringify(problems))
  return comparison as C
}

/** The value of each metric in a run, and how it went otherwise. */
export type Drawn = { values: Record<string, number> } & Partial<
  Pick<Report, 'valid' | 'end' | 'stopped_by' | 'blind_spots'>
>

/** Statistics need no time series, which take most of the time. */
const EMPTY = { ...model.timeline, toMs: 100, bins: { ...model.timeline.bins, startMs: [] } }

export function performed<Result>(
  design: Design<Result>,
  { trials }: { trials: number },
  draw: (plan: Plan, round: number) => Drawn,
  { stopAfter = 1_000, timeline = EMPTY } = {},
): { result: Result; runs: StudyRun[] } {
  const seeds = Array.from({ length: trials + (design.kind === 'search' ? SPARE_ROUNDS : 0) }, (_, i) => 1 + i)
  const runs: StudyRun[] = []
  let { next } = design.agenda({ seeds, runs })
  for (; next && runs.length < stopAfter; { next } = design.agenda({ seeds, runs })) {
    const { plan } = design.variant(next.variant)
    const report = reportOf(plan, seeds[next.round]!, draw(plan, next.round))
    runs.push({ variant: next.variant, timeline, report: { ...report, run: `run-${runs.length + 1}` } })
  }
  const header: StudyHeader = {
    ...{ comparison: '20261226-040000-abcd', title: 'Drawn', started: '2026-12-26T04:00:00.000Z', invalid: [] },
    ...{ end: next ? 'CANCELED' : 'COMPLETED', seconds: 20 * runs.length, seed: 1, system: 'faultline 0.1.0' },
  }
  return { result: design.combine({ seeds, runs }, header), runs }
}

function reportOf(plan: Plan, seed: number, { values, ...course }: Drawn): Report {
  const judged = (one: Expectation) => {
    const observed = values[one.metric] ?? 0
    const scope = one.fault === null ? {} : { fault: one.fault }
    return { metric: one.metric, ...scope, expected: one.is, observed, held: isMet(one, observed) }
  }
  const expectations = plan.expect.map(judged)
  return {
    ...model.report,
    end: 'COMPLETED',
    stopped_by: null,
    valid: true,
    invalid: course.valid === false ? ['the computer was busy'] : [],
    verdict: expectations.length === 0 ? 'INCONCLUSIVE' : expectations.every(({ held }) => held) ? 'HELD' : 'NOT_HELD',
    plan: { ...model.report.plan, seed },
    faults: [],
    slos: [],
    expectations,
    measures: plan.measures!.map(judged),
    ...course,
  }
}
