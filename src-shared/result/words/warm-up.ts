/** Says how a warm-up went that lasted until steady. The log, the verdict and the check-up use the same sentences. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { badShareOf, totalPerS, type Trouble, type WarmUp } from '../../run/records/warm-up'

const say = message.warming

export function troubleText(trouble: Trouble): Message {
  const { request, late, within_ms: withinMs, error } = trouble
  const share = badShareOf(trouble)
  if (error === null) return say.trouble.late(share, request, withinMs!)
  return late === 0 ? say.trouble.failed(share, request, error) : say.trouble.both(share, request, withinMs!, error)
}

export function endOfWarmUp(warmUp: WarmUp): Message {
  if (warmUp.end !== 'bad') return say.ended[warmUp.end](warmUp.ms)
  const { trouble, ms } = warmUp
  return say.ended.bad(trouble.service, ms, trouble.rate_per_s, troubleText(trouble))
}

/** Returns to which rate the load was lowered, and why; empty if it wasn't. */
export function loweredLoad(warmUp: WarmUp | undefined): Message[] {
  if (!warmUp?.overload) return []
  const { overload, rates } = warmUp
  return [say.lowered(overload.rate_per_s, totalPerS(rates), overload.answered_per_s, troubleText(overload))]
}
