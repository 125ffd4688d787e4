/** Reads how many good answers a caller has lost while its dependency was slow but healthy. */
import type { Target } from '@shared/run/records/round'
import type { SlowOutcome } from '@shared/timeouts/advice'
import { slowAnswers } from '@shared/timeouts/slow-answers'
import { unusualCalls, type UsualKeys } from './fallbacks'
import type { Survey } from './survey'
import { ancestorsOf, endOf, endsWithin, keyOf, type Trace } from './traces'

/** Returns null unless each answer time was tried. */
export function measureSlow({ asked, requests }: Survey, target: Target): SlowOutcome | null {
  const traces = asked.filter(
    ({ sending: { question } }) => question!.slow && keyOf(question!.target) === keyOf(target),
  )
  const latencyMs = traces[0]?.sending.question!.slow!.latencyMs
  if (latencyMs === undefined || traces.length < slowAnswers(latencyMs).length) return null
  const lost = traces.filter((trace) => !hasGotAnswer(trace, requests.get(target.request!)!))
  // After a loss, a breaker may leave the call out. Before one, a request without the call shows nothing.
  if (lost[0]?.hits.length === 0) return null
  const shareOf = (some: readonly Trace[]): number =>
    Number(some.reduce((sum, { sending }) => sum + sending.question!.slow!.share, 0).toFixed(4))
  const hidden = target.isLate ? [] : lost.filter(({ sending }) => sending.answer?.outcome === 'ok')
  return { latency_ms: latencyMs, lost: shareOf(lost), hidden: shareOf(hidden), requests: traces.length }
}

/** Whether the last attempt was answered while all that had led to it were still waiting. A fallback doesn't count. */
function hasGotAnswer(trace: Trace, usual: UsualKeys): boolean {
  const last = trace.hits.at(-1)
  if (last?.ending !== 'answered' || unusualCalls(trace, usual).some(({ atMs }) => atMs < endOf(last))) return false
  if (trace.sending.question!.target.isLate) return true
  return ancestorsOf(last).every((one) => one.ending !== 'given-up' && endsWithin(last, one))
}
