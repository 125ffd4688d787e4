/**
 * States what each service did after each fault. A fact is something that the records show; none names a cause. The
 * thresholds in this folder only decide what is worth a sentence.
 */
import type { Plan } from '@shared/plan/plan'
import { rankOf, type ServiceFact, type ServiceFacts } from '@shared/run/figures/service-facts'
import type { ProcessLogs } from '@shared/run/records/logs'
import type { FaultResult, ReportModel } from '@shared/run/report'
import { listInjections } from '../faults'
import { type Interval, roundToUs } from '../intervals'
import type { NodeSpan } from '../leadership'
import type { SeenLink } from '../links/seen'
import type { TimedRun } from '../timed-run'
import { answersToCallers, answersToUsers, loggedErrors } from './errors'
import { exits } from './exits'
import { httpCallsOf } from './http-calls'
import { pileUps } from './pile-ups'
import type { ServicesContext } from './context'
import { silences } from './silences'

/** @param seen its `logs` cover the whole run */
export function serviceFacts(
  plan: Plan,
  run: TimedRun,
  seen: { links: readonly SeenLink[]; spans: readonly NodeSpan[]; logs: ProcessLogs },
  { report, timeline, faults }: Pick<ReportModel, 'report' | 'timeline' | 'faults'>,
): ServiceFacts[] {
  const episodes = episodesOf(report.faults, run.horizonMs)
  const windows = episodes.filter(({ faults: ids }) => ids.length > 0)
  const baseline = { ...run.phases.baseline, toMs: Math.min(run.phases.baseline.toMs, windows[0]?.fromMs ?? Infinity) }
  const calls = httpCallsOf(seen.links, run)
  const context: ServicesContext = {
    plan,
    run,
    ...seen,
    timeline,
    results: report.faults,
    faults,
    calls,
    baseline,
    windows,
  }
  const finders = [silences, pileUps, loggedErrors, answersToUsers, answersToCallers]
  const all = [...exits(context), ...(windows.length > 0 ? finders.flatMap((find) => find(context)) : [])]
  return episodes
    .map(({ faults: ids, fromMs, toMs }) => ({
      faults: ids,
      from_ms: roundToUs(fromMs),
      to_ms: roundToUs(toMs),
      facts: ordered(all.filter(({ at_ms }) => at_ms >= fromMs && at_ms < toMs)).map(rounded),
    }))
    .filter(({ faults: ids, facts }) => ids.length + facts.length > 0)
}

/** Faults that begin within this time can't be told apart. */
const TOGETHER_MS = 500

/** Cuts the run at the start of each fault. */
function episodesOf(results: readonly FaultResult[], horizonMs: number): (Interval & { faults: string[] })[] {
  const begun = listInjections(results, horizonMs).filter(({ fromMs }) => fromMs < horizonMs)
  const startsMs: number[] = []
  for (const { fromMs } of begun) if (fromMs >= (startsMs.at(-1) ?? -Infinity) + TOGETHER_MS) startsMs.push(fromMs)
  const during = startsMs.map((fromMs, i) => {
    const toMs = startsMs[i + 1] ?? horizonMs
    const own = begun.filter((one) => one.fromMs < toMs && (one.fromMs >= fromMs || one.toMs > fromMs + TOGETHER_MS))
    return { faults: own.map(({ id }) => id), fromMs, toMs }
  })
  return [{ faults: [], fromMs: 0, toMs: startsMs[0] ?? horizonMs }, ...during]
}

/** Keeps the facts of a service together, so that its error follows what it did. */
function ordered(facts: readonly ServiceFact[]): ServiceFact[] {
  const ranked = facts.toSorted((a, b) => rankOf(a) - rankOf(b) || a.at_ms - b.at_ms)
  return [...Map.groupBy(ranked, ({ service }) => service).values()].flat()
}

const rounded = (fact: ServiceFact): ServiceFact =>
  Object.fromEntries(
    Object.entries(fact).map(([key, value]) => [key, key.endsWith('_ms') && value ? roundToUs(Number(value)) : value]),
  ) as ServiceFact
