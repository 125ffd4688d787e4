/** Reads the deadline that a call states, and compares it with what is left of the deadline of its outer call. */
import { traitsOf } from '@shared/protocols/protocols'
import type { Target } from '@shared/run/records/round'
import type { Deadline, OuterDeadline } from '@shared/timeouts/timeouts'
import type { Survey } from './survey'
import { keyOf, type TracedCall } from './traces'

/** A deadline that is passed on grows by the way to the service, and by rounding: gRPC's C core keeps three digits. */
const [SAME_WITHIN_MS, SAME_WITHIN_SHARE] = [30, 0.01]

/** Returns null if the call states none and its protocol has no way to, or if it was not seen. */
export function measureDeadline({ requests, asked }: Survey, target: Target): Deadline | null {
  // A proof changes the deadlines, and a retry has only what the attempts before it have left.
  const questions = asked.filter(({ sending }) => sending.question!.kind !== 'proof')
  const traces = [...(requests.get(target.request!)?.traces ?? []), ...questions]
  const seen = traces.flatMap(({ sending, calls }) =>
    sending.request === target.request
      ? (calls.find((call) => keyOf(call) === keyOf(target) && !call.polled) ?? [])
      : [],
  )
  const statedMs = seen.flatMap(({ deadlineMs }) => deadlineMs ?? [])
  if (seen.length === 0 || (statedMs.length === 0 && !traitsOf(target.protocol).statesDeadlines)) return null
  const outer = target.isLate ? null : compareWithOuter(seen)
  return { ms: statedMs.length > 0 ? Math.round(Math.max(...statedMs)) : null, ...(outer && { outer }) }
}

/** A busy computer only adds to a deadline that is passed on, so the call with the least excess decides. */
function compareWithOuter(calls: readonly TracedCall[]): OuterDeadline | null {
  const pairs = calls.flatMap(({ parent, atMs, deadlineMs = Infinity }) => {
    const leftMs = (parent?.deadlineMs ?? -Infinity) - (atMs - (parent?.atMs ?? 0))
    return leftMs > 0 ? { link: parent!.link, leftMs, excessMs: deadlineMs - leftMs } : []
  })
  const [least] = pairs.toSorted((a, b) => a.excessMs - b.excessMs || 0)
  if (!least) return null
  const { link, leftMs, excessMs } = least
  const isSame = Math.abs(excessMs) <= SAME_WITHIN_MS + SAME_WITHIN_SHARE * leftMs
  return { link, left_ms: Math.round(leftMs), inner: isSame ? 'same' : excessMs < 0 ? 'shorter' : 'longer' }
}
