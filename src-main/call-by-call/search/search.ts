/**
 * Says which attempt comes next, from the records so far. The order is: the idle system, the footprint of each request,
 * the idle system again, lost calls and answers, kills, and pairs. A suspicion is confirmed as soon as it arises.
 */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import type { Plan } from '@shared/plan/plan'
import type { Attempt, AttemptOrder } from '@shared/run/records/attempt'
import { surveyOf } from './survey'

/** Health checks and polls often come once a second. */
const IDLE_MIN_MS = 1_200

/** Returns null if nothing is left to try. The engine keeps to the budget, so the cheapest faults come first. */
export function nextAttempt(plan: Plan, attempts: readonly Attempt[]): AttemptOrder | null {
  const section = plan.callByCall!
  const idle: AttemptOrder = { kind: 'idle', forMs: Math.max(IDLE_MIN_MS, section.settleMs) }
  if (attempts.length === 0) return idle
  const { requests } = surveyOf(plan, attempts)
  for (const { name: request, learning } of requests)
    if (learning.state === 'learning')
      return { kind: 'request', request, faults: [], repeat: 'never', until: learning.until }
  for (const { name: request, trials } of requests)
    for (const trial of trials) if (trial.state === 'open') return { kind: 'request', request, ...trial.next }
  const [next] = requests
    .flatMap((request) => request.untried.map((faults) => ({ request, faults })))
    .sort((a, b) => costOf(a.faults) - costOf(b.faults))
  if (next === undefined) return null
  // Some background work begins only when there is data.
  if (section.faults === null && attempts.filter(({ kind }) => kind === 'idle').length < 2) return idle
  const { request, faults } = next
  return { kind: 'request', request: request.name, faults, repeat: 'after-error', until: 'quiet' }
}

const costOf = (faults: readonly FaultOnCall[]): number =>
  2 * faults.length + Number(faults.some(({ fault }) => fault === 'kill-caller'))
