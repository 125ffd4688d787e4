/**
 * Checks whether a history of client operations is linearizable.
 *
 * Linearizability is local (Herlihy & Wing 1990, theorem 1): a history is linearizable if the operations of each key
 * are.
 * So each key is checked separately. Most keys need no search, because the order of the log explains them.
 */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { CheckVerdict } from '@shared/workload/plan-check'
import { type BlindSpot, blindSpotsField, type WithBlindSpots } from '@shared/run/blind-spots'
import { type HistoryError, readHistory, sortByStart } from '@shared/run/records/history'
import { groupedByKey, type Operation, type OperationsByKey } from '@shared/run/records/operation'
import type { Violation } from '../run/figures/data-checks'
import { step, type RegisterValue } from './register'
import { type SearchLimits, searchOrder } from './search'
import { prefixUntil, shrinkViolation } from './shrink'

export interface LinearizabilityResult {
  verdict: CheckVerdict
  operations: number
  keys: number
  /** number of keys that the order of the log explains; they needed no search */
  keys_by_index: number
  seconds: number
  violation?: Violation
  /** why the verdict is unknown */
  reason?: Text
}

export interface CheckOptions {
  budgetMs: number
  /** monotonic ms */
  now: () => number
  /** tries the order of the log first; true by default */
  usesIndex?: boolean
}

/** Each key may first use this share of the time. The keys that need more share the rest. */
const FIRST_LOOK_SHARE = 0.1
const SHRINK_BUDGET_MS = 2_000
/** Shrinking does many searches and skips the hard ones. */
const SHRINK_CONFIGURATIONS_MAX = 200_000

export function checkLinearizable(history: readonly Operation[], options: CheckOptions): LinearizabilityResult {
  return checkKeys(groupedByKey(history), options)
}

export function checkKeys(keys: OperationsByKey<Operation>, options: CheckOptions): LinearizabilityResult {
  const check = new LinearizabilityCheck(options)
  for (const [key, operations] of keys) check.add(key, operations)
  return check.search(keys)
}

/**
 * Looks at each key once, and then searches those that the order of the log doesn't explain. It keeps no operations.
 */
export class LinearizabilityCheck {
  private readonly startMs: number
  private operations = 0
  private keys = 0
  private isAnswered = false
  private readonly unexplained: string[] = []

  constructor(private readonly options: CheckOptions) {
    this.startMs = options.now()
  }

  /** @param operations all operations of the key */
  add(key: string, operations: readonly Operation[]): void {
    this.operations += operations.length
    this.keys++
    this.isAnswered ||= operations.some(({ outcome }) => outcome === 'ok')
    if (this.options.usesIndex === false || !isLogOrderLinearization(operations.filter(hasMeaning)))
      this.unexplained.push(key)
  }

  /** @param keys the same operations as before. The time limit applies from now on. */
  search(keys: Pick<OperationsByKey<Operation>, 'get'>): LinearizabilityResult {
    const { budgetMs, now } = this.options
    const startMs = now()
    const operationsOf = (key: string): Operation[] => keys.get(key)!.filter(hasMeaning)
    const limitsFor = (shareMs: number): SearchLimits => ({
      now,
      deadlineMs: Math.min(now() + shareMs, startMs + budgetMs),
      configurationsMax: Infinity,
    })
    const shrinkLimits = (): SearchLimits => ({
      now,
      deadlineMs: now() + SHRINK_BUDGET_MS,
      configurationsMax: SHRINK_CONFIGURATIONS_MAX,
    })

    if (!this.isAnswered) {
      return this.result('unknown', {
        reason: this.keys === 0 ? message.judging.history.empty : message.judging.history.unanswered,
      })
    }
    for (const key of this.unexplained) {
      const operations = operationsOf(key)
      const answer = findUnwritten(operations)
      if (answer)
        return this.result('violated', { violation: unwrittenViolation(key, operations, answer, shrinkLimits()) })
    }

    let open = this.unexplained
    const looks = [budgetMs * FIRST_LOOK_SHARE, budgetMs]
    for (const [look, lookMs] of looks.entries()) {
      const undecided: string[] = []
      for (const [index, key] of open.entries()) {
        const leftMs = startMs + budgetMs - now()
        const shareMs = look === 0 ? lookMs : leftMs / (open.length - index)
        const operations = leftMs <= 0 ? [] : operationsOf(key)
        const found = leftMs <= 0 ? 'gave-up' : searchOrder(operations, limitsFor(shareMs))
        if (found === 'gave-up') undecided.push(key)
        if (found === 'violated') {
          return this.result('violated', { violation: shrinkViolation(key, operations, shrinkLimits()) })
        }
      }
      open = undecided
    }
    if (open.length === 0) return this.result('ok')
    return this.result('unknown', {
      reason: message.judging.history.outOfTime(budgetMs / 1e3, open.length, this.keys, open[0]!),
    })
  }

  private result(
    verdict: CheckVerdict,
    more: Pick<LinearizabilityResult, 'violation' | 'reason'> = {},
  ): LinearizabilityResult {
    return {
      verdict,
      operations: this.operations,
      keys: this.keys,
      keys_by_index: this.keys - this.unexplained.length,
      seconds: Math.round(this.options.now() - this.startMs) / 1e3,
      ...more,
    }
  }
}

/** Failed operations had no effect, and unanswered reads say nothing. */
const hasMeaning = ({ outcome, op }: Operation): boolean => outcome === 'ok' || (outcome === 'unknown' && op !== 'get')

/**
 * Reports a value that was never written. An earlier violation explains more, so it is reported instead if a short
 * search finds one.
 */
function unwrittenViolation(
  key: string,
  operations: readonly Operation[],
  answer: Operation,
  limits: SearchLimits,
): Violation {
  const untilNs = answer.end_ns ?? Infinity
  const before = prefixUntil(operations, untilNs - 1)
  if (searchOrder(before, limits) === 'violated') return shrinkViolation(key, before, limits)
  return {
    ...shrinkViolation(key, [answer], limits),
    prefix: { operations: prefixUntil(operations, untilNs).length, until_ns: untilNs },
  }
}

export type HistoryCheck = (LinearizabilityResult & WithBlindSpots) | { error: HistoryError }

/**
 * Checks the text of a `history.jsonl` file, for `faultline check`.
 *
 * @param text the file's text, in pieces if it is long
 * @param now the clock that the budget counts on, in milliseconds
 * @returns the result, or the position of the first malformed line
 */
export function checkHistory(text: Iterable<string>, budgetMs: number, now: () => number): HistoryCheck {
  const all: Operation[] = []
  const error = readHistory(text, (operation) => all.push(operation))
  if (error) return { error }
  const byKey = groupedByKey(all)
  for (const operations of byKey.values()) sortByStart(operations)
  return { ...checkKeys(byKey, { budgetMs, now }), ...blindSpotsField(unreadKeys(byKey)) }
}

const KEYS_NAMED_MAX = 10

/** Any order explains the writes of a key if no answer shows its value. */
function unreadKeys(keys: OperationsByKey<Operation>): BlindSpot[] {
  const showsValue = ({ op, prior }: Operation): boolean => op === 'get' || op === 'cas' || prior !== undefined
  const unread = [...keys].flatMap(([key, operations]) => {
    const answered = operations.filter(({ outcome }) => outcome === 'ok')
    return answered.length > 0 && !answered.some(showsValue) ? key : []
  })
  if (unread.length === 0) return []
  const sentence = message.blindSpots.unreadKeys(unread.length, unread[0]!)
  return [{ kind: 'unchecked-writes', names: unread.slice(0, KEYS_NAMED_MAX), sentence }]
}

/**
 * Returns whether the order of the log is a linearization. Then no search is needed.
 *
 * Every answer contains its log index. A read comes after the write with the same index. A write with an unknown
 * outcome has no index: it is inserted where the next answer needs it, and otherwise taken as never executed.
 *
 * False doesn't prove a violation, because a faulty cluster can also report wrong indices. It is also the result if an
 * answer has no index.
 *
 * @param operations of one key, without failed ones
 */
export function isLogOrderLinearization(operations: readonly Operation[]): boolean {
  const answered = operations.filter(({ outcome }) => outcome === 'ok')
  if (answered.some(({ index }) => index === undefined)) return false
  answered.sort(
    (a, b) => a.index! - b.index! || Number(a.op === 'get') - Number(b.op === 'get') || a.start_ns - b.start_ns,
  )
  const open = operations.filter(({ outcome, op }) => outcome === 'unknown' && op !== 'get')

  let state: RegisterValue = null
  let latestStartNs = -Infinity
  for (const operation of answered) {
    let after = step(state, operation)
    if (after === undefined) {
      const missing = takeMissing(open, state, operation)
      if (missing === null) return false
      latestStartNs = Math.max(latestStartNs, missing.start_ns)
      after = step(step(state, missing)!, operation)!
    }
    latestStartNs = Math.max(latestStartNs, operation.start_ns)
    // An operation earlier in this order started after this one was answered.
    if ((operation.end_ns ?? Infinity) < latestStartNs) return false
    state = after
  }
  return true
}

/** Removes from `open` a write that explains the answer of `next`, and returns it; null when there is none. */
function takeMissing(open: Operation[], state: RegisterValue, next: Operation): Operation | null {
  const at = open.findIndex((write) => {
    const between = step(state, write)
    return between !== undefined && step(between, next) !== undefined
  })
  return at < 0 ? null : open.splice(at, 1)[0]!
}

/**
 * Returns the earliest answer with a value that no write, finished or not, can have left by then; null when there is
 * none. Such an answer proves a violation without a search, however many operations have an unknown outcome.
 *
 * @param operations of one key, without failed ones
 */
function findUnwritten(operations: readonly Operation[]): Operation | null {
  const writes = new Writes(operations)
  const answers = operations.filter(({ outcome }) => outcome === 'ok').sort((a, b) => endOf(a) - endOf(b))
  return answers.find((answer) => shownBy(answer).some((value) => !writes.canHaveLeft(value, endOf(answer)))) ?? null
}

const endOf = ({ end_ns }: Operation): number => end_ns ?? Infinity

/**
 * Returns the values that the register held according to the answer. An absent key is left out, since it needs no
 * write.
 */
function shownBy({ op, result, prior, expect, swapped }: Operation): string[] {
  const values = [op === 'get' ? result : prior, swapped === true ? expect : undefined]
  return values.filter((value) => typeof value === 'string')
}

class Writes {
  /** values of puts and cas, each with the earliest time at which it was sent */
  private readonly whole = new SentValues()
  private readonly appended = new SentValues()

  constructor(operations: readonly Operation[]) {
    for (const { op, value, swapped, start_ns } of operations) {
      if (op === 'append') this.appended.add(value ?? '', start_ns)
      else if (op === 'put' || (op === 'cas' && swapped !== false)) this.whole.add(value ?? '', start_ns)
    }
  }

  /**
   * Returns whether `value` is a whole value (or nothing) followed by any number of appended ones, all sent by `byNs`.
   */
  canHaveLeft(value: string, byNs: number): boolean {
    if (this.whole.has(value, byNs) || this.appended.has(value, byNs)) return true
    const open = [value.length]
    const seen = new Set(open)
    for (let end = open.pop(); end !== undefined; end = open.pop()) {
      for (const length of this.appended.lengths) {
        const begin = end - length
        if (length === 0 || begin < 0 || seen.has(begin) || !this.appended.has(value.slice(begin, end), byNs)) continue
        if (begin === 0 || (this.whole.lengths.has(begin) && this.whole.has(value.slice(0, begin), byNs))) return true
        seen.add(begin)
        open.push(begin)
      }
    }
    return false
  }
}

class SentValues {
  /** the lengths of all values, to skip comparisons that can't match */
  readonly lengths = new Set<number>()
  private readonly firstNs = new Map<string, number>()

  add(value: string, sentNs: number): void {
    this.lengths.add(value.length)
    this.firstNs.set(value, Math.min(sentNs, this.firstNs.get(value) ?? Infinity))
  }

  has(value: string, byNs: number): boolean {
    return (this.firstNs.get(value) ?? Infinity) <= byNs
  }
}
