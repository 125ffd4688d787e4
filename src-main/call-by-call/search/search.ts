/**
 * Says which attempt comes next, from the records so far. The order is: the idle system, the footprint of each request,
 * the idle system again, and the faults, the likeliest first. A suspicion is confirmed as soon as it arises.
 */
import { type FaultOnCall, victimOf } from '@shared/call-by-call/settings'
import type { Plan } from '@shared/plan/plan'
import type { Attempt, AttemptOrder } from '@shared/run/records/attempt'
import { callKey } from './calls'
import type { Footprint } from './footprint'
import { surveyOf } from './survey'

/** Health checks and polls often come once a second. */
const IDLE_MIN_MS = 1_200
/** In this time, a dozen calls could be broken instead. */
const SLOW_KILL_MS = 3_000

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
  const areKillsSlow = attempts.some(
    (one) =>
      one.kind === 'request' && one.faults.some(({ killed }) => killed) && one.tookMs > section.settleMs + SLOW_KILL_MS,
  )
  const [next] = requests
    .flatMap((request) =>
      request.untried.map((faults) => ({ request, faults, turn: turnOf(faults, request.footprint!, areKillsSlow) })),
    )
    .sort((a, b) => a.turn - b.turn)
  if (next === undefined) return null
  // Some background work begins only when there is data.
  if (section.faults === null && attempts.filter(({ kind }) => kind === 'idle').length < 2) return idle
  const { request, faults } = next
  return { kind: 'request', request: request.name, faults, repeat: 'after-error', until: 'quiet' }
}

const TURNS = ['write', 'commit', 'kill', 'read', 'slow kill', 'begin', 'pair', 'housekeeping'] as const

/** Returns the place of a set of faults in `TURNS`. */
function turnOf(faults: readonly FaultOnCall[], { calls, writes }: Footprint, areKillsSlow: boolean): number {
  const call = calls.find((one) => callKey(one) === callKey(faults[0]!))
  if (call?.kind === 'housekeeping') return TURNS.indexOf('housekeeping')
  if (faults.length > 1) return TURNS.indexOf('pair')
  if (faults[0]!.fault === 'restart-broker') return TURNS.indexOf('slow kill')
  if (call === undefined || victimOf(faults[0]!) !== null) return TURNS.indexOf(areKillsSlow ? 'slow kill' : 'kill')
  if (call.kind === 'transaction') return TURNS.indexOf(writes.includes(call) ? 'commit' : 'begin')
  const isRead = (call.kind === 'read' || call.kind === 'opaque') && !writes.includes(call)
  return TURNS.indexOf(isRead ? 'read' : 'write')
}
