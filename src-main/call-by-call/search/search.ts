/**
 * Says which attempt comes next, from the records so far. The order is: the idle system, the footprint of each request,
 * the idle system again, and the faults, the likeliest first. A suspicion is confirmed as soon as it arises.
 */
import { type FaultOnCall, victimOf } from '@shared/call-by-call/settings'
import type { Plan } from '@shared/plan/plan'
import type { Attempt, AttemptOrder } from '@shared/run/records/attempt'
import { callKey, obscurityOf } from './calls'
import type { Footprint } from './footprint'
import { surveyOf } from './survey'

/** Health checks and polls often come once a second. */
const IDLE_MIN_MS = 1_200

/** Returns null if nothing is left to try. The engine keeps to the budget, so the likeliest faults come first. */
export function nextAttempt(plan: Plan, attempts: readonly Attempt[]): AttemptOrder | null {
  const section = plan.callByCall!
  const idle: AttemptOrder = { kind: 'idle', forMs: Math.max(IDLE_MIN_MS, section.settleMs) }
  if (attempts.length === 0) return idle
  const { requests } = surveyOf(plan, attempts)
  for (const { name: request, learning } of requests)
    if (learning.state === 'learning') {
      const { state: _state, ...how } = learning
      return { kind: 'request', request, faults: [], repeat: 'never', ...how }
    }
  for (const { name: request, trials } of requests)
    for (const trial of trials) if (trial.state === 'open') return { kind: 'request', request, ...trial.next }
  const [next] = requests
    .flatMap((request) =>
      request.untried.map((faults) => ({ request, faults, turn: turnOf(faults, request.footprint!) })),
    )
    .sort((a, b) => a.turn - b.turn)
  if (next === undefined) return null
  // Some background work begins only when there is data.
  if (section.faults === null && attempts.filter(({ kind }) => kind === 'idle').length < 2) return idle
  const { request, faults } = next
  return { kind: 'request', request: request.name, faults, repeat: 'after-error', until: 'quiet' }
}

/** Faults on writes come first, then kills, which cost a restart, faults on reads, pairs, and faults on housekeeping. */
function turnOf(faults: readonly FaultOnCall[], { calls, writes }: Footprint): number {
  const call = calls.find((one) => callKey(one) === callKey(faults[0]!))
  const isPair = faults.length > 1
  if (call?.kind === 'housekeeping') return isPair ? 7 : 6
  if (isPair) return 5
  if (call === undefined || victimOf(faults[0]!) !== null) return 2
  const obscurity = obscurityOf(call)
  if (obscurity <= 1) return obscurity
  return writes.includes(call) && call.kind === 'read' ? 0 : obscurity + 1
}
