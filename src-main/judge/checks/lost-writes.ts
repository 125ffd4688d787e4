/**
 * The check `lost_writes`: counts acknowledged writes that are provably lost. If answers have no log index, the keys
 * that were read back after the load show them (see `findUnreadWrites`).
 *
 * Otherwise an answer contains its log index (`index`) and the value before it (`prior`), so the order of one key's
 * acknowledged writes is known. An acknowledged write W at index i is lost when
 *
 *   - another acknowledged write, of any key, has the same index. A log holds one entry per index, so the others are
 *     lost.
 *   - the next acknowledged write of the key was answered with a `prior` other than the value that W left.
 *   - a read of the key, answered at index r ≥ i, returned neither the value of the last acknowledged write up to r nor
 *     that of any acknowledged write after r.
 *   - the log was cut before index i after W was acknowledged (see `LogCut`).
 *
 * A write that was not acknowledged (unknown, or even failed) may explain what an answer shows. Then W doesn't count as
 * lost. This finds fewer violations than the linearizability search, but every write it reports is lost.
 */
import { has } from '@shared/plan/capabilities'
import { READ_BACK, type RegisterRecord } from '@shared/run/records/operation'
import { firstIndex } from '@shared/stats/search'
import { hasLeaders } from '../leadership'
import { step, type RegisterValue } from '../../../src-shared/linearizability/register'
import { prefixUntil } from '../../../src-shared/linearizability/shrink'
import type { TimedEvent } from '../timed-run'
import type { Checker } from './checker'

export const lostWrites: Checker<number> = (history) =>
  has(history.plan, 'node-reports') && hasLeaders(history.run.events) ? byLogIndexes(history) : byReadBack(history)

const byLogIndexes: Checker<number> = ({ run, completeUntilNs }) => {
  const lost = new LostWrites(logCuts(run.events))
  return {
    add: (_key, operations) =>
      lost.add(completeUntilNs === Infinity ? operations : prefixUntil(operations, completeUntilNs)),
    finish: () => ({ result: lost.find().size }),
  }
}

const byReadBack: Checker<number> = () => {
  /** null = no key was read back */
  let lost: number | null = null
  let hasUnreadKey = false
  return {
    add(_key, operations) {
      const gone = findUnreadWrites(operations)
      if (gone !== null) lost = (lost ?? 0) + gone.length
      else hasUnreadKey ||= operations.some(({ op, outcome }) => op === 'put' && outcome === 'ok')
    },
    // A key that could not be read back may be the one that was lost.
    finish: () => ({ result: lost === 0 && hasUnreadKey ? null : lost }),
  }
}

/**
 * Finds acknowledged writes that are gone when every key is read back after the load, for systems whose answers have no
 * log index.
 *
 * A key's last value V is known. An acknowledged write that began after the write of V had ended should have replaced
 * V, so it was lost. A write without an answer may have taken effect at any time, so nothing is known about the writes
 * before it.
 *
 * @returns null if no key was read back
 */
export function findUnreadWrites(operations: readonly RegisterRecord[]): RegisterRecord[] | null {
  const last = new Map(
    operations.flatMap(({ client, key, result }) => (client === READ_BACK ? [[key, result ?? null] as const] : [])),
  )
  if (last.size === 0) return null
  const writtenNs = new Map<string, number>()
  for (const { op, key, value, outcome, settled_ns } of operations) {
    if (op === 'put' && last.get(key) === value) writtenNs.set(key, outcome === 'ok' ? settled_ns : Infinity)
  }
  return operations.filter(({ op, key, outcome, start_ns }) => {
    const value = last.get(key)
    return (
      op === 'put' &&
      outcome === 'ok' &&
      value !== undefined &&
      start_ns > (value === null ? -Infinity : (writtenNs.get(key) ?? -Infinity))
    )
  })
}

type Write = RegisterRecord & { index: number }

/**
 * Finds the lost writes of a history that is read one key at a time. It keeps three numbers for each write, and no
 * operation.
 */
export class LostWrites {
  /** number of operations so far; each one is identified by its place among them */
  private count = 0
  private readonly lost = new Set<number>()
  /** every acknowledged write: its place, its log index, and when it was answered */
  private readonly places: number[] = []
  private readonly indexes: number[] = []
  private readonly settledNs: number[] = []

  constructor(private readonly cuts: readonly LogCut[] = []) {}

  /** @param answered all operations of one key */
  add(answered: readonly RegisterRecord[]): void {
    const operations =
      this.cuts.length === 0
        ? answered
        : answered.map((operation) => (this.isGone(operation) ? withoutPlace(operation) : operation))
    const lost = lostOfKey(operations)
    for (const [i, operation] of operations.entries()) {
      const place = this.count + i
      const isCut = operation !== answered[i] && isPlacedWrite(answered[i]!)
      if (isCut || lost.has(operation)) this.lost.add(place)
      if (!isPlacedWrite(operation)) continue
      this.places.push(place)
      this.indexes.push(operation.index)
      this.settledNs.push(operation.settled_ns)
    }
    this.count += operations.length
  }

  /** Returns the places of the lost writes among all operations, in the order in which they were added. */
  find(): ReadonlySet<number> {
    const sorted = Float64Array.from(this.indexes).sort()
    const shared = new Set(sorted.filter((index, i) => index === sorted[i - 1]))
    if (shared.size === 0) return this.lost
    const lost = new Set(this.lost)
    // Of several writes with the same index, only the one that was answered last is left.
    const holders = new Map<number, number>()
    for (const [i, index] of this.indexes.entries()) {
      if (!shared.has(index)) continue
      const holder = holders.get(index)
      const isLater = holder === undefined || this.settledNs[i]! >= this.settledNs[holder]!
      const replaced = isLater ? holder : i
      if (replaced !== undefined) lost.add(this.places[replaced]!)
      if (isLater) holders.set(index, i)
    }
    return lost
  }

  private isGone(operation: RegisterRecord): boolean {
    return this.cuts.some((cut) => isCutOff(operation, cut))
  }
}

/** Returns whether the operation's log entry was cut off. Its index is then used again and says nothing about order. */
function isCutOff({ settled_ns, index }: RegisterRecord, { atMs, lastIndex }: LogCut): boolean {
  return index !== undefined && settled_ns / 1e6 < atMs && index > lastIndex
}

const withoutPlace = ({ index: _index, ...operation }: RegisterRecord): RegisterRecord => operation

function lostOfKey(operations: readonly RegisterRecord[]): Set<RegisterRecord> {
  const lost = new Set<RegisterRecord>()
  const placed = operations.filter(isPlacedWrite).sort((a, b) => a.index - b.index)
  if (placed.length === 0) return lost
  const couldBeUnplaced = unplacedEffects(operations)
  const lastIndexLeaving = new Map<RegisterValue, number>()
  let unclearFrom = -1
  for (const write of placed) {
    const left = leaves(write)
    if (left === undefined) unclearFrom = write.index
    else lastIndexLeaving.set(left, write.index)
  }
  for (const operation of operations) {
    if (operation.outcome !== 'ok' || operation.index === undefined) continue
    const isRead = operation.op === 'get'
    const shown = isRead ? operation.result : operation.prior
    if (shown === undefined || couldBeUnplaced(shown)) continue
    // A write's `prior` is the state just before its own entry. A read returns the state at its index or a later one.
    const upTo = isRead ? operation.index : operation.index - 1
    const last = lastUpTo(placed, upTo)
    if (last === undefined) continue
    const left = leaves(last)
    if (left === undefined || left === shown) continue
    const couldBeNewer = isRead && (unclearFrom > upTo || (lastIndexLeaving.get(shown) ?? -1) > upTo)
    if (!couldBeNewer) lost.add(last)
  }
  return lost
}

/** Returns whether this is an acknowledged write that took effect, with a known log index. */
function isPlacedWrite(operation: RegisterRecord): operation is Write {
  if (operation.outcome !== 'ok' || operation.index === undefined || operation.op === 'get') return false
  return operation.op !== 'cas' || operation.swapped === true
}

/** Returns the value after the write; undefined for an append whose answer lacks `prior`. */
function leaves(write: Write): RegisterValue | undefined {
  if (write.op === 'append' && write.prior === undefined) return undefined
  const before = write.op === 'cas' ? (write.expect ?? null) : (write.prior ?? null)
  const { prior: _prior, ...rest } = write
  return step(before, rest)
}

/** Returns a function that tells whether a write without a known log index could have left a value. */
function unplacedEffects(operations: readonly RegisterRecord[]): (value: RegisterValue) => boolean {
  const writes = operations.filter(
    (operation) =>
      operation.op !== 'get' &&
      !isPlacedWrite(operation) &&
      !(operation.outcome === 'ok' && operation.swapped === false),
  )
  const whole = new Set<RegisterValue>(writes.map(({ op, value }) => (op === 'delete' ? null : (value ?? ''))))
  const tails = writes.filter(({ op }) => op === 'append').map(({ value }) => value ?? '')
  return (shown) => whole.has(shown) || (shown !== null && tails.some((tail) => shown.endsWith(tail)))
}

/** Returns the write with the highest index up to `upTo`. */
const lastUpTo = (placed: readonly Write[], upTo: number): Write | undefined =>
  placed[firstIndex(placed.length, (i) => placed[i]!.index > upTo) - 1]

/**
 * A loss of log entries that an operator caused by forcing a new set of voters. The first of the remaining nodes that
 * leads afterwards determines the log: it ends where that node's log ended when the voters were forced.
 */
export interface LogCut {
  /** since load start */
  atMs: number
  /** the last entry that was kept */
  lastIndex: number
}

export function logCuts(events: readonly TimedEvent[]): LogCut[] {
  const cuts: LogCut[] = []
  const forced = new Map<string, LogCut>()
  for (const event of events) {
    if (event.kind === 'membership' && event.stage === 'forced') {
      if (!forced.has(event.node)) forced.set(event.node, { atMs: event.atMs, lastIndex: event.index })
    } else if (event.kind === 'role' && event.role === 'leader') {
      const cut = forced.get(event.node)
      if (cut === undefined) continue
      cuts.push(cut)
      forced.clear()
    }
  }
  return cuts
}
