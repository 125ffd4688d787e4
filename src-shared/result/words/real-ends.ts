/** Says how requests ended that were allowed to wait beyond the read timeout. Results and check-ups use it. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { RequestImpact } from '../../run/figures/impact'

const say = message.impact.hung

/** Returns a sentence for each way in which they ended, with the longest wait first; none if no request waited on. */
export function realEndSentences(requests: readonly RequestImpact[]): Message[] {
  const ends = requests.flatMap(({ name, real_ends: own = [] }) => own.map((end) => ({ name, ...end })))
  const alike = Map.groupBy(
    ends.toSorted((a, b) => b.ms - a.ms),
    ({ ending, error, ms }) => `${ending} ${error} ${ending === 'waiting' || Math.round(ms / 1_000)}`,
  )
  return [...alike.values()].map((same) => {
    const [names, { ending, error, ms }] = [same.map(({ name }) => name), same.at(-1)!]
    return ending === 'failed' ? say.failed(names, ms, error!) : say[ending](names, ms)
  })
}
