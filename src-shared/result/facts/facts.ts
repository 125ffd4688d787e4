/**
 * The facts of a run, for all code that narrates it. They are derived from the stored result, so results of earlier
 * versions have them too. A narrator chooses among the facts and words them.
 */
import type { Exit, ServiceFact } from '../../run/figures/service-facts'
import type { LoadReport, Report } from '../../run/report'
import { type FactSource, type FaultFacts, listFaultFacts } from './faults'

export interface RunFacts extends ProcessFacts {
  /** the faults that took effect, in the plan's order */
  faults: FaultFacts[]
  /** the faults whose effect was as large as configured, and was met by requests */
  confirmed: FaultFacts[]
  /** the fault that the result is about; undefined = none is confirmed, or none of several did any harm */
  main: FaultFacts | undefined
}

/** What the processes of services did. A cluster has none of these facts. */
export interface ProcessFacts {
  /** the processes that ended or closed their port */
  exits: Exit[]
  /** the exits that the lab did not cause */
  deaths: Exit[]
  /** the deaths after which the process did not come back */
  lastingDeaths: Exit[]
  /** the links on which the caller made no further call until the end of the run */
  silences: Extract<ServiceFact, { kind: 'stopped-calling' }>[]
}

export function deriveFacts(model: FactSource): RunFacts {
  const faults = listFaultFacts(model)
  const confirmed = faults.filter(({ result }) => !result.not_shown)
  return { faults, confirmed, main: chooseMain(confirmed), ...deriveProcessFacts(model.report) }
}

export function deriveProcessFacts({ service_facts: groups = [] }: Report): ProcessFacts {
  const all = groups.flatMap(({ facts }) => facts)
  const exits = all.filter((fact) => fact.kind === 'exited')
  const deaths = exits.filter(({ by_lab }) => !by_lab)
  const silences = all.filter((fact) => fact.kind === 'stopped-calling').filter(({ again_ms }) => again_ms === null)
  return { exits, deaths, lastingDeaths: deaths.filter(({ back_ms }) => back_ms === null), silences }
}

/** Counts the requests of the whole run that were bad for the first objective, or that failed if there is none. */
export const countBad = ({ requests, slos }: LoadReport): number => requests.total - (slos?.[0]?.good ?? requests.ok)

/** An answer after this time counts as slow, even if the plan has no time limit. */
export const SLOW_MS = 1_000

/** Returns the response time of the slowest successful request; null = none was slow. */
export function findSlowestMs({ response_ms: times }: LoadReport): number | null {
  const ms = times?.ok.max ?? 0
  return ms >= SLOW_MS ? ms : null
}

/** Returns the only fault, or the one with the most bad requests. Faults with a missed expectation come first. */
function chooseMain(faults: readonly FaultFacts[]): FaultFacts | undefined {
  if (faults.length === 1) return faults[0]
  const missed = faults.filter(({ hasMissedExpectation }) => hasMissedExpectation)
  const candidates = missed.length > 0 ? missed : faults.filter(({ bad }) => sumRequests(bad) > 0)
  return candidates.toSorted((a, b) => sumRequests(b.bad) - sumRequests(a.bad))[0]
}

export const sumRequests = (groups: FaultFacts['bad']): number =>
  (groups ?? []).reduce((sum, { requests }) => sum + requests, 0)
