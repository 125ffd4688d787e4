/** Compares the plan's expectations with the measured values. `evidence.ts` derives the verdict from the results. */
import { isOfLifeCycle } from '@shared/plan/expectations/life-cycle'
import type { Expectation, Metric } from '@shared/plan/plan'
import { type ExpectationResult, withoutNegativeTime } from '@shared/run/report'
import type { FaultFinding } from '../faults'
import { isSent, type Request } from '../requests'
import { observe, ofLifeCycle } from './metrics'
import { meetsExpectation, NO_VALUE, type MetricObservation } from './observation'
import { type Findings, faultFindingsOfEntry, type Records, scopeOf } from './scope'

export function judgeExpectations(expectations: readonly Expectation[], findings: Findings): ExpectationResult[] {
  return expectations.map((expectation) => {
    const { observation, held, unsent } = judged(expectation, findings)
    const { metric, slo, check = null, fault, during, phase, op, group, link } = expectation
    return withoutNegativeTime({
      metric,
      ...Object.fromEntries(
        Object.entries({ slo, check, fault, during, phase, op, group, link }).filter(([, value]) => value !== null),
      ),
      expected: expectation.is,
      observed: observation.value,
      ...(held === true && isAboutUnexercised(expectation, findings) ? { held: null, unexercised: true } : { held }),
      ...observation.coverage,
      ...(unsent && { with_unsent: unsent }),
    })
  })
}

interface Judged {
  observation: MetricObservation
  held: boolean | null
  unsent?: ExpectationResult['with_unsent']
}

/** The time in which requests were not sent would count against them in these metrics, so they count as good. */
const BY_TIME: readonly Metric[] = ['unavailability.longest', 'availability.uptime', 'goodput']

/**
 * A request that a failed login has kept from being sent says nothing about its route. So it can't miss a limit by `op`.
 * But such a limit is met only if it also is with these requests as failures.
 */
function judged(expectation: Expectation, findings: Findings): Judged {
  const verdictOf = (observation: MetricObservation): Judged => ({
    observation,
    held: meetsExpectation(observation, expectation),
  })
  const ofUsers = expectation.op === null ? [] : (scopeOf(expectation, findings, true)?.requests ?? [])
  const unsent = ofUsers.filter((request) => !isSent(request) && request.op !== expectation.op)
  if (unsent.length === 0) return verdictOf(observe(expectation, findings))
  const excused = new Set(unsent)
  const lenient = { ...findings, good: (request: Request) => excused.has(request) || findings.good(request) }
  const isByTime = BY_TIME.includes(expectation.metric) && unsent.length < ofUsers.length
  const own = verdictOf(isByTime ? observe(expectation, lenient, true) : observe(expectation, findings))
  const worst = verdictOf(observe(expectation, findings, true))
  const isKnown = own.held === false || (own.held === true && worst.held === true)
  const held = worst.held === true && isAboutUnexercised(expectation, findings) ? null : worst.held
  return {
    ...(isKnown ? own : verdictOf(NO_VALUE)),
    unsent: { requests: unsent.length, login: unsent[0]!.op, observed: worst.observation.value, held },
  }
}

/** Whether no request has met any of the faults that an expectation covers. */
function isAboutUnexercised({ fault, phase }: Expectation, findings: Findings): boolean {
  const faults = fault === null ? findings.faults : faultFindingsOfEntry(fault, findings)
  const isBefore = phase === 'warmup' || phase === 'baseline'
  return !isBefore && faults.length > 0 && faults.every(({ result }) => result.unexercised)
}

/** Returns the faults that have harmed a process or a worker, as a missed expectation of the life cycle shows. */
export const harmfulFaults = (records: Records): FaultFinding[] =>
  records.plan.expect.flatMap((one) =>
    one.fault !== null &&
    isOfLifeCycle(one.metric) &&
    meetsExpectation(ofLifeCycle(one.metric, one, records), one) === false
      ? faultFindingsOfEntry(one.fault, records)
      : [],
  )
