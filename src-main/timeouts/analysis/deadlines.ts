/** Reads the deadline that a call states, and compares it with what is left of the deadline of its outer call. */
import { traitsOf } from '@shared/protocols/protocols'
import type { Target } from '@shared/run/records/round'
import type { Deadline, OuterDeadline } from '@shared/timeouts/timeouts'
import type { Survey } from './survey'
import { keyOf, type Trace, type TracedCall } from './traces'
import { TOLERANCE } from './waits'

/** A deadline that is passed on grows by the way to the service, and by rounding: gRPC's C core keeps three digits. */
const [SAME_WITHIN_MS, SAME_WITHIN_SHARE] = [30, 0.01]

/** Returns null if the call states none and its protocol has no way to, or if it was not seen. */
export function measureDeadline({ requests, asked }: Survey, target: Target): Deadline | null {
  // A proof changes the deadlines, and a retry has only what the attempts before it have left.
  const questions = asked.filter(({ sending }) => sending.question!.kind !== 'proof')
  const traces = [...(requests.get(target.request!)?.traces ?? []), ...questions]
  const firstIn = ({ calls }: Trace) => calls.find((call) => keyOf(call) === keyOf(target) && !call.polled) ?? []
  const seen = traces.filter(({ sending }) => sending.request === target.request).flatMap(firstIn)
  const statedMs = seen.flatMap(({ deadlineMs }) => deadlineMs ?? [])
  if (seen.length === 0 || (statedMs.length === 0 && !traitsOf(target.protocol).statesDeadlines)) return null
  const own = target.isLate ? undefined : leastExcess(seen)
  const others = [...requests.values()].flatMap((usual) => leastExcess(usual.traces.flatMap(firstIn)) ?? [])
  const outer = own && compareWithOuter(own, others)
  return { ms: statedMs.length > 0 ? Math.round(Math.max(...statedMs)) : null, ...(outer && { outer }) }
}

interface Pair {
  link: string
  leftMs: number
  excessMs: number
}

/** A busy computer only adds to a deadline that is passed on, so the call with the least excess decides. */
function leastExcess(calls: readonly TracedCall[]): Pair | undefined {
  const pairs = calls.flatMap(({ parent, atMs, deadlineMs = Infinity }) => {
    const leftMs = (parent?.deadlineMs ?? -Infinity) - (atMs - (parent?.atMs ?? 0))
    return leftMs > 0 ? { link: parent!.link, leftMs, excessMs: deadlineMs - leftMs } : []
  })
  return pairs.toSorted((a, b) => a.excessMs - b.excessMs || 0)[0]
}

/** @param others the same call in each request */
function compareWithOuter({ link, leftMs, excessMs }: Pair, others: readonly Pair[]): OuterDeadline {
  const sameMs = SAME_WITHIN_MS + SAME_WITHIN_SHARE * leftMs
  // One outer deadline can't tell a wide margin from a constant. A second one can.
  const follows =
    others.some((other) => Math.abs(other.leftMs - leftMs) > 2 * sameMs) &&
    others.every((other) => Math.abs(other.excessMs - excessMs) <= sameMs)
  const hasMargin = follows || -excessMs <= SAME_WITHIN_MS + TOLERANCE * leftMs
  const inner = excessMs > sameMs ? 'longer' : excessMs >= -sameMs ? 'same' : hasMargin ? 'margin' : 'shorter'
  return { link, left_ms: Math.round(leftMs), inner }
}
