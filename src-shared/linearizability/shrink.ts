/**
 * Reduces a violation to a few operations that a person can read. It finds the shortest prefix of one key's operations
 * that has no legal order, and then removes operations as long as no legal order exists.
 */
import type { Operation } from '@shared/run/records/operation'
import type { Violation } from '../run/figures/data-checks'
import type { RegisterValue } from './register'
import { type SearchLimits, searchOrder } from './search'

/**
 * If the time runs out, the result contains more operations than necessary.
 *
 * @param operations of one key, known to be a violation
 */
export function shrinkViolation(key: string, operations: readonly Operation[], limits: SearchLimits): Violation {
  const { prefix, untilNs } = shortestBadPrefix(operations, limits)
  const few = fewest(prefix, limits).sort((a, b) => a.start_ns - b.start_ns)
  let longest: Operation[] = []
  searchOrder(few, limits, (order) => (longest = order))
  return {
    key,
    operations: few,
    longest_order: longest.map((operation) => few.indexOf(operation)),
    prefix: { operations: prefix.length, until_ns: untilNs },
  }
}

/**
 * Finds the shortest prefix by binary search. This works because every prefix of a linearizable history is
 * linearizable.
 * Operations that had not returned by the end of the prefix count as unknown.
 */
function shortestBadPrefix(
  operations: readonly Operation[],
  limits: SearchLimits,
): { prefix: Operation[]; untilNs: number } {
  const ends = operations
    .filter((operation) => operation.outcome === 'ok')
    .map((operation) => operation.end_ns ?? Infinity)
    .sort((a, b) => a - b)
  let [good, bad] = [-1, ends.length - 1]
  while (bad - good > 1) {
    const middle = (good + bad) >> 1
    const found = searchOrder(prefixUntil(operations, ends[middle]!), limits)
    if (found === 'gave-up') break
    if (found === 'violated') bad = middle
    else good = middle
  }
  const untilNs = ends[bad]!
  return { prefix: prefixUntil(operations, untilNs), untilNs }
}

/** Repeats all weakenings until none applies, because each one can make another possible. */
function fewest(operations: readonly Operation[], limits: SearchLimits): Operation[] {
  let kept = [...operations]
  for (;;) {
    const before = kept
    for (const weakening of WEAKENINGS) kept = weaken(kept, weakening, limits)
    if (kept === before) return kept
  }
}

/** Delta debugging (Zeller & Hildebrandt 2002): tries large parts first, then smaller ones. */
function weaken(operations: Operation[], { candidates, apply }: Weakening, limits: SearchLimits): Operation[] {
  let kept = operations
  for (let size = candidates(kept).length; size >= 1; size >>= 1) {
    const open = candidates(kept)
    for (let from = 0; from < open.length; from += size) {
      if (limits.now() > limits.deadlineMs) return kept
      const weaker = apply(kept, new Set(open.slice(from, from + size)))
      if (weaker !== null && searchOrder(weaker, limits) === 'violated') kept = weaker
    }
  }
  return kept
}

/**
 * A way to remove information from a history that can't create a violation: if the history has a legal order, so does
 * the rest. So if the rest has no legal order, it proves the violation by itself.
 */
export interface Weakening {
  /** Returns the operations to which it could be applied. */
  candidates(operations: readonly Operation[]): Operation[]
  /** Returns the weaker history, or null if the chosen operations can't be weakened. */
  apply(operations: readonly Operation[], chosen: ReadonlySet<Operation>): Operation[] | null
}

/** Removes operations that changed nothing. They only constrain the order. */
const withoutReads: Weakening = {
  candidates: (operations) => operations.filter(({ op, swapped }) => op === 'get' || swapped === false),
  apply: without,
}

/** Removes `prior` from answers. A cas that did not swap keeps it: without it, no write could be removed. */
const withoutPriors: Weakening = {
  candidates: (operations) => operations.filter(({ prior, swapped }) => prior !== undefined && swapped !== false),
  apply: (operations, chosen) =>
    operations.map((operation) => {
      if (!chosen.has(operation)) return operation
      const { prior: _prior, ...rest } = operation
      return rest
    }),
}

/**
 * Removes writes whose value no remaining answer contains, with appends not even as a part. Nothing is removed if a cas
 * without `prior` did not swap, because any write may have caused that.
 */
const withoutUnseenWrites: Weakening = {
  candidates: (operations) => operations.filter(({ op }) => op !== 'get'),
  apply(operations, chosen) {
    const rest = without(operations, chosen)
    if (
      rest.some(
        ({ op, outcome, swapped, prior }) =>
          op === 'cas' && outcome === 'ok' && swapped !== true && prior === undefined,
      )
    )
      return null
    const shown = new Set(
      rest.flatMap(({ result, prior, expect }) => [result, prior, expect]).filter((value) => value !== undefined),
    )
    const hasAppend = operations.some(({ op }) => op === 'append')
    return [...chosen].some((write) => isShown(leftBy(write), shown, hasAppend)) ? null : rest
  },
}

export const WEAKENINGS: readonly Weakening[] = [withoutReads, withoutPriors, withoutUnseenWrites]

function without(operations: readonly Operation[], chosen: ReadonlySet<Operation>): Operation[] {
  return operations.filter((operation) => !chosen.has(operation))
}

function leftBy({ op, value }: Operation): RegisterValue {
  return op === 'delete' ? null : (value ?? '')
}

/** An append after a delete leaves only its own value. So with appends, a delete may always have been observed. */
function isShown(left: RegisterValue, shown: ReadonlySet<RegisterValue>, hasAppend: boolean): boolean {
  if (!hasAppend) return shown.has(left)
  return left === null || [...shown].some((value) => value !== null && value.includes(left))
}

/**
 * Returns the history as it was known at `atNs`: the operations that had begun by then. An operation that was answered
 * later counts as unknown, and a read without an answer is left out. Every such prefix of a linearizable history is
 * linearizable.
 */
export function prefixUntil<O extends Operation>(operations: readonly O[], atNs: number): O[] {
  return operations.flatMap((operation) => {
    if (operation.start_ns > atNs) return []
    if (operation.outcome !== 'ok' || (operation.end_ns ?? Infinity) <= atNs) return [operation]
    return operation.op === 'get' ? [] : [withoutAnswer(operation)]
  })
}

function withoutAnswer<O extends Operation>(operation: O): O {
  const unanswered: O = { ...operation, outcome: 'unknown', end_ns: null }
  delete unanswered.prior
  delete unanswered.swapped
  delete unanswered.index
  return unanswered
}
