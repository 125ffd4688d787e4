/**
 * Searches an order of one key's operations that the register allows and that respects real time.
 *
 * This is Wing & Gong's algorithm (1993) with Lowe's memoization (2017), in the form used by Porcupine (Athalye). Calls
 * and returns form one doubly linked list in order of time. Only a call before the first return can come next in the
 * order.
 * An operation that is added to the order is removed from the list, and put back when the search backtracks. A
 * configuration (operations in the order, resulting state) is entered only once while it is remembered.
 *
 * An operation with an unknown outcome never returns. It can be added at any later point, or never, so the search ends
 * when every answered operation is in the order. If an order exists, there is also one in which each unknown operation
 * changes the state to one that an answer shows, and equal unknown operations come in the order of their calls. The
 * search tries only such orders. Otherwise it would try every subset of the unknown operations.
 */
import type { Operation } from '@shared/run/records/operation'
import { firstIndex } from '@shared/stats/search'
import { isBlind, step, type RegisterValue } from './register'

/** `gave-up`: the search exceeded its time or its number of configurations */
export type SearchResult = 'ok' | 'violated' | 'gave-up'

export interface SearchLimits {
  /** monotonic ms */
  now: () => number
  deadlineMs: number
  /** number of configurations that may be entered */
  configurationsMax: number
  /**
   * Number of configurations that are remembered. Beyond it, all are forgotten, which costs time but doesn't change the
   * result.
   */
  remembered?: number
}

/** One call or return in the list. The list is circular with a sentinel, so neighbours always exist. */
interface Entry {
  /** operation number: answered ones first, in order of their calls, then unknown ones */
  id: number
  isCall: boolean
  operation: Operation
  /** the return of a call; null for an unknown operation */
  end: Entry | null
  /** number of the last equal unknown operation before this one; null if there is none */
  equalBefore: number | null
  previous: Entry
  next: Entry
}

const STEPS_PER_CLOCK_READ = 1_024
/** These take about 200 MB: each is a short string. */
const REMEMBERED = 1_500_000

/**
 * @param operations of one key, without failed ones
 * @param onLonger called with each order that contains more answered operations than any before it
 */
export function searchOrder(
  operations: readonly Operation[],
  limits: SearchLimits,
  onLonger?: (order: Operation[]) => void,
): SearchResult {
  const shown = new ShownValues(operations.some(({ outcome }) => outcome === 'unknown') ? operations : [])
  const { head, answered, unknown } = linkEntries(
    operations.filter((operation) => operation.outcome === 'ok' || shown.canDependOn(operation)),
  )
  const taken = new Taken(answered, unknown)
  const { remembered = REMEMBERED } = limits
  const states = new StateNumbers()
  const seen = new Set<string>()
  let entered = 0
  const path: { entry: Entry; state: RegisterValue; isUnknown: boolean }[] = []
  let state: RegisterValue = null
  let steps = 0
  let longest = 0
  let entry = head.next

  while (taken.answeredCount < answered) {
    if (++steps % STEPS_PER_CLOCK_READ === 0 && limits.now() > limits.deadlineMs) return 'gave-up'
    if (entry !== head && entry.isCall) {
      const isUnknown = entry.id >= answered
      const after = step(state, entry.operation)
      const isOutOfTurn = entry.equalBefore !== null && !taken.has(entry.equalBefore)
      const isOverwritten = path.at(-1)?.isUnknown === true && isBlind(entry.operation)
      if (
        after !== undefined &&
        !isOutOfTurn &&
        !isOverwritten &&
        (!isUnknown || (after !== state && shown.canBeginWith(after)))
      ) {
        taken.add(entry.id)
        if (seen.size >= remembered) {
          seen.clear()
          states.clear()
        }
        // Which operation may come next depends on whether the last one was unknown, so this is part of the
        // configuration.
        const configuration = `${isUnknown ? '?' : ''}${taken.key(states.numberOf(after))}`
        if (!seen.has(configuration)) {
          if (++entered > limits.configurationsMax) return 'gave-up'
          seen.add(configuration)
          path.push({ entry, state, isUnknown })
          state = after
          lift(entry)
          if (onLonger !== undefined && taken.answeredCount > longest) {
            longest = taken.answeredCount
            onLonger(path.map((taking) => taking.entry.operation))
          }
          entry = head.next
          continue
        }
        taken.remove(entry.id)
      }
      entry = entry.next
      continue
    }
    // At a return or the end of the list, no call before it can come next: the last choice was wrong.
    const last = path.pop()
    if (last === undefined) return 'violated'
    state = last.state
    taken.remove(last.entry.id)
    unlift(last.entry)
    entry = last.entry.next
  }
  return 'ok'
}

function lift(call: Entry): void {
  unlink(call)
  if (call.end !== null) unlink(call.end)
}

/** Reverses `lift`. A removed entry keeps its neighbours, so it returns to its place. */
function unlift(call: Entry): void {
  if (call.end !== null) relink(call.end)
  relink(call)
}

function unlink(entry: Entry): void {
  entry.previous.next = entry.next
  entry.next.previous = entry.previous
}

function relink(entry: Entry): void {
  entry.previous.next = entry
  entry.next.previous = entry
}

/**
 * At equal times, calls come before returns. The operations then count as concurrent, which can't cause a false
 * violation.
 */
function linkEntries(operations: readonly Operation[]): { head: Entry; answered: number; unknown: number } {
  const byCall = [...operations].sort((a, b) => a.start_ns - b.start_ns)
  const done = byCall.filter((operation) => operation.outcome === 'ok')
  const open = byCall.filter((operation) => operation.outcome === 'unknown')

  const head = { id: -1, isCall: false, end: null } as unknown as Entry
  const lastEqual = new Map<string, number>()
  head.previous = head
  head.next = head
  const timed: { atNs: number; entry: Entry }[] = []
  ;[...done, ...open].forEach((operation, id) => {
    const isAnswered = operation.outcome === 'ok'
    const request = isAnswered ? null : JSON.stringify([operation.op, operation.value, operation.expect])
    const equalBefore = request === null ? null : (lastEqual.get(request) ?? null)
    if (request !== null) lastEqual.set(request, id)
    const unlinked = { id, operation, equalBefore, previous: head, next: head }
    const end: Entry | null = isAnswered ? { ...unlinked, isCall: false, end: null } : null
    timed.push({ atNs: operation.start_ns, entry: { ...unlinked, isCall: true, end } })
    if (end !== null) timed.push({ atNs: operation.end_ns ?? Infinity, entry: end })
  })
  timed.sort((a, b) => (a.atNs === b.atNs ? Number(b.entry.isCall) - Number(a.entry.isCall) : a.atNs - b.atNs))
  for (const { entry } of timed) {
    entry.previous = head.previous
    entry.next = head
    head.previous.next = entry
    head.previous = entry
  }
  return { head, answered: done.length, unknown: open.length }
}

/**
 * The values that answers show. An unknown operation matters only if one of them begins with the value that it leaves.
 * Otherwise a legal history stays legal without it.
 */
class ShownValues {
  private readonly sorted: string[]
  /** all values in one text, to find parts that were appended */
  private readonly together: string
  /** An answer shows an absent key, or an append may have started with one. */
  private readonly isAbsentShown: boolean
  /** A cas that did not swap and has no `prior` may have found any other value. */
  private readonly isAnyPossible: boolean

  constructor(operations: readonly Operation[]) {
    const shown = new Set(operations.flatMap(({ result, prior, expect }) => [result, prior, expect]))
    this.sorted = [...shown].filter((value) => typeof value === 'string').sort()
    this.together = this.sorted.join('\0')
    this.isAbsentShown = shown.has(null) || operations.some(({ op }) => op === 'append')
    this.isAnyPossible = operations.some(
      ({ op, outcome, swapped, prior }) => op === 'cas' && outcome === 'ok' && swapped !== true && prior === undefined,
    )
  }

  /** Returns whether an answer can depend on this operation, whatever the value before it. */
  canDependOn({ op, value = '' }: Operation): boolean {
    if (op === 'get' || this.isAnyPossible) return op !== 'get'
    if (op === 'delete') return this.isAbsentShown
    return op === 'append' ? this.together.includes(value) : this.canBeginWith(value)
  }

  canBeginWith(value: RegisterValue): boolean {
    if (value === null || this.isAnyPossible) return true
    return this.sorted[firstIndex(this.sorted.length, (i) => this.sorted[i]! >= value)]?.startsWith(value) ?? false
  }
}

/** Assigns a small number to each state, so that a remembered configuration doesn't contain the value itself. */
class StateNumbers {
  private readonly numbers = new Map<RegisterValue, number>()

  clear(): void {
    this.numbers.clear()
  }

  numberOf(state: RegisterValue): number {
    let number = this.numbers.get(state)
    if (number === undefined) {
      number = this.numbers.size
      this.numbers.set(state, number)
    }
    return number
  }
}

/**
 * The set of operations in the order so far, with a short key for it.
 *
 * Answered operations are added nearly in the order of their calls: all up to some number, and a few beyond it. The key
 * contains only those few, so it stays short for any history. A bitset of 100,000 operations would take 12 KB.
 */
export class Taken {
  answeredCount = 0
  private readonly answered: Uint8Array
  private readonly unknown: Uint8Array
  /** the lowest number of an answered operation that is not in the set */
  private firstOpen = 0

  constructor(answeredOperations: number, unknownOperations: number) {
    this.answered = new Uint8Array(answeredOperations)
    this.unknown = new Uint8Array(unknownOperations)
  }

  add(id: number): void {
    if (id >= this.answered.length) {
      this.unknown[id - this.answered.length] = 1
      return
    }
    this.answered[id] = 1
    this.answeredCount++
    while (this.answered[this.firstOpen] === 1) this.firstOpen++
  }

  /** @param id of an unknown operation */
  has(id: number): boolean {
    return this.unknown[id - this.answered.length] === 1
  }

  remove(id: number): void {
    if (id >= this.answered.length) {
      this.unknown[id - this.answered.length] = 0
      return
    }
    this.answered[id] = 0
    this.answeredCount--
    this.firstOpen = Math.min(this.firstOpen, id)
  }

  /** Returns a text that identifies this set together with a state. */
  key(state: number): string {
    const beyond = spell(this.answered, this.firstOpen, this.answeredCount - this.firstOpen)
    return `${state},${this.firstOpen},${beyond},${this.unknown.length === 0 ? '' : spell(this.unknown, 0, Infinity)}`
  }
}

const BITS_PER_CHARACTER = 15

/** Encodes the bits from `from` on as characters, up to the last of `count` set bits. */
function spell(bits: Uint8Array, from: number, count: number): string {
  let text = ''
  for (let at = from, left = count; left > 0 && at < bits.length; at += BITS_PER_CHARACTER) {
    let word = 0
    for (let bit = 0; bit < BITS_PER_CHARACTER && at + bit < bits.length; bit++) {
      if (bits[at + bit] === 1) {
        word |= 1 << bit
        left--
      }
    }
    text += String.fromCharCode(word)
  }
  return text
}
