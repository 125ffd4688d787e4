/**
 * Reads checks while the load runs: each request is looked up when the check's `within` has passed since its answer.
 * A reading after the load would miss work that was late, because a worker that is restarted catches up.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { DeclaredCheck } from '@shared/descriptions/checks/check'
import { NamedReader } from '../load/named/reader'
import { Asker, type AskedItem } from './asker'
import { AT_ONCE, type ReadingContext } from './readings'
import type { RequestCheck, Subjects } from './subjects'

const EVERY_MS = 1_000
const FAILING_MS = 2 * EVERY_MS
/** What is unreadable is tried again for this long. */
const PATIENCE_MS = 60_000
/** No reading begins later than this after the end of the load. */
const LAST_ROUND_MS = 5_000

/** A check that nobody has written adds no requests to a running load. */
export const isWatched = (check: DeclaredCheck): check is RequestCheck =>
  check.kind === 'one-row' || (check.kind === 'effect' && !check.isImplied)

export class CheckWatch {
  private readonly reader: NamedReader
  private readonly ending = new AbortController()
  private readonly watching: Promise<CheckReading[][]>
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
    this.watching = Promise.all(checks.map((check) => this.watch(check, keptMs)))
  }

  /** Whether one of the newest readings has failed. */
  get isFailing(): boolean {
    return this.context.now() - this.failedNs < FAILING_MS * 1e6
  }

  /** Reads the requests that are left, and returns the last reading of each. Call it when the last one has settled. */
  async finish(): Promise<CheckReading[]> {
    this.endedNs = this.context.now()
    this.ending.abort()
    return (await this.watching.finally(() => this.reader.close())).flat()
  }

  private async watch(check: RequestCheck, keptMs: number): Promise<CheckReading[]> {
    const { subjects, context, ending } = this
    const asker = new Asker(check, subjects, this.reader, context.data)
    const items = new Map<string, AskedItem>()
    for (let isLast = false; !isLast;) {
      await delay(EVERY_MS, undefined, { signal: ending.signal }).catch(() => undefined)
      isLast = ending.signal.aborted
      subjects.forget(context.now() - keptMs * 1e6)
      const dueNs = isLast ? Infinity : context.now() - check.withinMs * 1e6
      const open = subjects.of(check).flatMap((subject) => {
        if (subject.settledNs > dueNs) return []
        const key = `${subject.startNs} ${subject.settledNs}`
        const item = items.get(key) ?? { subject, last: null, turn: items.size, isThrottled: false }
        // The request that deleted or replaced its effect may have been in flight during the reading.
        const isExcusable =
          subject.isDeleted !== item.subject!.isDeleted || subject.isReplaced !== item.subject!.isReplaced
        items.set(key, Object.assign(item, { subject }))
        const found = item.last?.found ?? 'unreadable'
        return found === 'unreadable' || (found === 'fails' && isExcusable) ? item : []
      })
      await this.read(open, asker)
    }
    return [...items.values()].flatMap(({ last }) => (last ? { ...last, isDuringLoad: true as const } : []))
  }

  /** Those that have waited longest for a reading come first. A system that can't answer gets only a few questions. */
  private async read(open: readonly AskedItem[], asker: Asker): Promise<void> {
    const { now } = this.context
    const left = open.toSorted((a, b) => (b.last?.atNs ?? 0) - (a.last?.atNs ?? 0))
    let unreadable = 0
    const isOver = (): boolean => unreadable >= AT_ONCE || now() > this.endedNs + LAST_ROUND_MS * 1e6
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
