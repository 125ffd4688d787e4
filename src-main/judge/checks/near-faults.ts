/** Relates the violations of a declared check to the faults of the run. Nearness is all that is seen, not the cause. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { faultInSentence } from '@shared/result/words/fault-name'
import type { CheckViolation, DeclaredResult, NearFault } from '@shared/run/figures/declared-checks'
import type { Injection } from '../faults'
import { roundToUs } from '../intervals'

const say = message.declaredChecks.result

const EXAMPLES_OF_GROUP = 50
const EXAMPLES_MAX = 500
const GROUPS_TOLD = 3
/** Faults that are about as near as the nearest one are named too, since nothing tells which was the cause. */
const AS_NEAR_MS = 250
const FAULTS_NAMED_MAX = 8

/** A request or a call that violates a check. It lasted from `fromMs` to `atMs`. */
export interface ViolatingRequest extends Pick<CheckViolation, 'request' | 'outcome' | 'found'> {
  fromMs: number
  atMs: number
}

/**
 * @param tell words the times of a group: how many, the first and the last, and the fault around them
 * @returns the figures of the violations, and a sentence for each of the largest groups
 */
export function placed(
  violations: readonly ViolatingRequest[],
  spans: readonly Injection[],
  tell: (count: number, firstMs: number, lastMs: number, place: Message) => Message,
): Pick<DeclaredResult, 'violations' | 'around' | 'examples'> & { where: Message[] } {
  const all = violations
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ fromMs, atMs, ...seen }): CheckViolation => ({
      ...seen,
      at_ms: roundToUs(atMs),
      ...nearest(fromMs, atMs, spans),
    }))
  const groups = [...Map.groupBy(all, ({ faults, when }) => `${when} ${faults.join()}`).values()]
  const around = groups.map((group) => {
    const { faults, when, at_ms } = group[0]!
    return { faults, when, violations: group.length, first_ms: at_ms, last_ms: group.at(-1)!.at_ms }
  })
  const largest = around.toSorted((a, b) => b.violations - a.violations).slice(0, GROUPS_TOLD)
  const placeOf = ({ faults, when, first_ms, last_ms }: (typeof around)[number]): Message => {
    const span = spans.find(({ id }) => id === faults[0])
    if (!span) return say.withoutFault
    const named = message.grammar.and(faults.map((id) => faultInSentence(id, spans)))
    if (when === 'during') return say.during(named)
    return when === 'before' ? say.before(named, span.fromMs - first_ms) : say.after(named, last_ms - span.toMs)
  }
  return {
    violations: all.length,
    around,
    examples: groups
      .flatMap((group) => group.slice(0, EXAMPLES_OF_GROUP))
      .slice(0, EXAMPLES_MAX)
      .sort((a, b) => a.at_ms - b.at_ms),
    where: around
      .filter((group) => largest.includes(group))
      .map((group) => tell(group.violations, group.first_ms, group.last_ms, placeOf(group))),
  }
}

function nearest(fromMs: number, toMs: number, spans: readonly Injection[]): NearFault {
  const gapMs = (span: Injection): number => Math.max(0, span.fromMs - toMs, fromMs - span.toMs)
  const leastMs = Math.min(...spans.map(gapMs))
  const first = spans.find((span) => gapMs(span) === leastMs)
  if (!first) return { faults: [], when: null }
  const others = spans.filter((span) => span !== first && gapMs(span) <= leastMs + AS_NEAR_MS)
  const faults = [first, ...others].slice(0, FAULTS_NAMED_MAX).map(({ id }) => id)
  return { faults, when: leastMs === 0 ? 'during' : toMs < first.fromMs ? 'before' : 'after' }
}
