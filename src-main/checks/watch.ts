/**
 * Reads checks while the load runs: each request is looked up when the check's `within` has passed since its answer.
 * A reading after the load would miss work that was late, because a worker that is restarted catches up.
 *
 * An effect that was there can be lost later, so each is read again at the end. That happens before the faults are
 * undone, because an undo can restart a service. A loss is confirmed afterwards, because a fault can fake one.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { CheckReading, Found } from '@shared/run/records/check-reading'
import type { DeclaredCheck } from '@shared/descriptions/checks/check'
import { NamedReader } from '../load/named/reader'
import { Asker, type AskedItem } from './asker'
import { AT_ONCE, type ReadingContext } from './readings'
import type { CheckSubject, RequestCheck, Subjects } from './subjects'

const EVERY_MS = 1_000
const FAILING_MS = 2 * EVERY_MS
/** What is unreadable is tried again for this long. */
const PATIENCE_MS = 60_000
/** No reading begins later than this after the end of the load. */
const LAST_ROUND_MS = 5_000
/** The players wait for their debrief, so each round of second readings ends after this time. */
const REPEAT_MS = 10_000

/** A check that nobody has written adds no requests to a running load. */
export const isWatched = (check: DeclaredCheck): check is RequestCheck =>
  check.kind === 'one-row' || (check.kind === 'effect' && !check.isImplied)

interface Watched {
  check: RequestCheck
  /** by `keyOf` their subject */
  items: Map<string, AskedItem>
}

/** The second readings of the effects that were there at first. */
interface Repeat {
  asker: Asker
  /** by the item of the first reading */
  items: Map<AskedItem, AskedItem>
}

const keyOf = ({ startNs, settledNs }: CheckSubject): string => `${startNs} ${settledNs}`

export class CheckWatch {
  private readonly reader: NamedReader
  private readonly ending = new AbortController()
  private readonly watched: Watched[]
  private readonly watching: Promise<unknown>
  private repeats: Repeat[] = []
  private endedNs = Infinity
  private failedNs = -Infinity

  /** Begins at once. */
  constructor(
    private readonly subjects: Subjects,
    private readonly context: Omit<ReadingContext, 'isHalted'>,
  ) {
    this.reader = new NamedReader(subjects.workload, context.nodes, context.onBroken, context.onCredential)
    const checks = (subjects.workload.checks ?? []).filter(isWatched)
    const keptMs = Math.max(...checks.map(({ withinMs }) => withinMs)) + PATIENCE_MS
    this.watched = checks.map((check) => ({ check, items: new Map() }))
    this.watching = Promise.all(this.watched.map((one) => this.watch(one, keptMs)))
  }

  /** Whether one of the newest readings has failed. */
  get isFailing(): boolean {
    return this.context.now() - this.failedNs < FAILING_MS * 1e6
  }

  /** Reads the effects again that were there. Call it after the load, and before the faults are undone. */
  async readAgain(): Promise<void> {
    const subjects = this.subjects.withForgotten()
    this.repeats = this.watched
      .filter(({ check }) => check.kind === 'effect')
      .map(({ check, items }): Repeat => {
        const pairs = subjects.of(check).flatMap((subject): [AskedItem, AskedItem][] => {
          const first = items.get(keyOf(subject))
          return first?.last?.found === 'holds' ? [[first, { ...first, subject }]] : []
        })
        return { asker: new Asker(check, subjects, this.reader, this.context.data), items: new Map(pairs) }
      })
    await this.repeat('holds')
  }

  /**
   * Reads the requests that are left, and returns the last reading of each. Call it when the last one has settled.
   * @param undone resolves when the faults are gone
   */
  async finish(undone?: Promise<unknown>): Promise<CheckReading[]> {
    this.endedNs = this.context.now()
    this.ending.abort()
    try {
      await this.watching
      const repeated = await this.confirm(undone)
      return this.watched
        .flatMap(({ items }) => [...items.values()])
        .flatMap((item) => repeated.get(item) ?? item.last ?? [])
        .map((reading) => ({ ...reading, isDuringLoad: true }))
    } finally {
      this.reader.close()
    }
  }

  /** Returns the second readings that count, by the item of the first: a failed one only if it fails once more. */
  private async confirm(undone?: Promise<unknown>): Promise<Map<AskedItem, CheckReading>> {
    const all = this.repeats.flatMap(({ items }) => [...items])
    const unconfirmed = new Set(all.flatMap(([, { last }]) => (last!.found === 'fails' ? last : [])))
    if (unconfirmed.size > 0) {
      await undone
      await this.repeat('fails')
    }
    return new Map(
      all
        .filter(([first, { last }]) => last !== first.last && last!.found !== 'unreadable' && !unconfirmed.has(last))
        .map(([first, { last }]) => [first, { ...last!, isRepeated: true }]),
    )
  }

  /** Reads those again whose last reading has found this. */
  private async repeat(found: Found): Promise<void> {
    const untilNs = this.context.now() + REPEAT_MS * 1e6
    await Promise.all(
      this.repeats.map(({ asker, items }) => {
        const open = [...items.values()].filter(({ last }) => last!.found === found)
        return this.read(open, asker, () => untilNs)
      }),
    )
  }

  private async watch({ check, items }: Watched, keptMs: number): Promise<void> {
    const { subjects, context, ending } = this
    const asker = new Asker(check, subjects, this.reader, context.data)
    for (let isLast = false; !isLast;) {
      await delay(EVERY_MS, undefined, { signal: ending.signal }).catch(() => undefined)
      isLast = ending.signal.aborted
      subjects.forget(context.now() - keptMs * 1e6)
      const dueNs = isLast ? Infinity : context.now() - check.withinMs * 1e6
      const open = subjects.of(check).flatMap((subject) => {
        if (subject.settledNs > dueNs) return []
        const key = keyOf(subject)
        const item = items.get(key) ?? { subject, last: null, turn: items.size, isThrottled: false }
        // The request that deleted or replaced its effect may have been in flight during the reading.
        const isExcusable =
          subject.isDeleted !== item.subject!.isDeleted || subject.isReplaced !== item.subject!.isReplaced
        items.set(key, Object.assign(item, { subject }))
        const found = item.last?.found ?? 'unreadable'
        return found === 'unreadable' || (found === 'fails' && isExcusable) ? item : []
      })
      await this.read(open, asker, () => this.endedNs + LAST_ROUND_MS * 1e6)
    }
  }

  /** Those that have waited longest for a reading come first. A system that can't answer gets only a few questions. */
  private async read(open: readonly AskedItem[], asker: Asker, untilNs: () => number): Promise<void> {
    const { now } = this.context
    const left = open.toSorted((a, b) => (b.last?.atNs ?? 0) - (a.last?.atNs ?? 0))
    let unreadable = 0
    const isOver = (): boolean => unreadable >= AT_ONCE || now() > untilNs()
    const work = async (): Promise<void> => {
      for (let item = left.pop(); item && !isOver(); item = left.pop()) {
        const atNs = Math.round(now())
        const { found } = await asker.read(item, atNs, Math.floor((atNs - item.subject!.settledNs) / 1e6))
        if (found === 'fails') this.failedNs = now()
        unreadable = found === 'unreadable' ? unreadable + 1 : 0
      }
    }
    await Promise.all(Array.from({ length: AT_ONCE }, work))
  }
}
