/**
 * Reads the declared checks after the load. What is missing is read again until the check's `within` has passed since
 * the end of the load, and once more then. So the last reading of a violation always begins after that time.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { Message } from '@shared/languages/text'
import { EXPIRY_MARGIN_MS } from '@shared/workload/plan-check'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { DeclaredCheck } from '@shared/descriptions/checks/check'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import type { ClientNode } from '../load/client'
import { NamedReader } from '../load/named/reader'
import type { Data } from '../cluster/data'
import { Asker, type AskedItem, type ReadCheck } from './asker'
import type { Subjects } from './subjects'

export const AT_ONCE = 8
const PAUSE_MS = 250
const THROTTLED_PAUSE_MS = 1_000
/** A service may still be starting, so what is unreadable is tried for this much longer. */
const PATIENCE_MS = 2_000
/** After that, so many unreadable answers in a row end a check. */
const UNREADABLE_MAX = 16
/** No reading begins later than this after `within`. */
const READING_MS_MAX = 30_000
/** how long a check that nobody has written may wait to tell a loss from an expiry */
const AGEING_MS_MAX = 15_000

export interface ReadingContext {
  /** where the requests of checks go */
  nodes: readonly ClientNode[]
  /** absent = the system runs elsewhere, or has no services */
  data?: Data | undefined
  /** ns since load start */
  now(): number
  isHalted(): boolean
  onBroken(what: Message): void
  onCredential?: Secrets['onHide']
}

/** All checks are read at the same time, so that none waits for the `within` of another. Calls need no reading. */
export async function takeCheckReadings(
  subjects: Subjects,
  context: ReadingContext,
  checks: readonly DeclaredCheck[] = subjects.workload.checks ?? [],
): Promise<CheckReading[]> {
  const endNs = context.now()
  const reader = new NamedReader(subjects.workload, context.nodes, context.onBroken, context.onCredential)
  try {
    const readers = checks.flatMap((check) =>
      check.kind === 'one-call' ? [] : new CheckReader(check, subjects, reader, context, endNs),
    )
    return (await Promise.all(readers.map((one) => one.readAll()))).flat()
  } finally {
    reader.close()
  }
}

class CheckReader {
  private readonly asker: Asker
  private readonly items: AskedItem[]
  /** Nobody has asked for an implied check, so it gives up sooner, and at the first 429. */
  private readonly isImplied: boolean
  /** until when, after the load, what is unreadable is tried again */
  private readonly patienceMs: number
  private unreadableInRow = 0
  private wasThrottled = false

  constructor(
    private readonly check: ReadCheck,
    subjects: Subjects,
    reader: NamedReader,
    private readonly context: ReadingContext,
    private readonly endNs: number,
  ) {
    this.asker = new Asker(check, subjects, reader, context.data)
    this.items = (check.kind === 'finally' ? [null] : subjects.of(check)).map((subject, turn) => ({
      subject,
      last: null,
      turn,
      isThrottled: false,
    }))
    this.isImplied = check.kind === 'effect' && check.isImplied === true
    this.patienceMs = (this.isImplied ? 0 : check.withinMs) + PATIENCE_MS
  }

  async readAll(): Promise<CheckReading[]> {
    const { check, items } = this
    // A second row may come late, so there is no point in looking earlier.
    if (check.kind === 'one-row' && items.length > 0) await this.until(check.withinMs)
    for (let open = items; open.length > 0 && !this.isOver();) {
      const beganMs = this.waitedMs()
      const left = open.toReversed()
      const work = async (): Promise<void> => {
        for (let item = left.pop(); item && !this.isOver(); item = left.pop()) await this.read(item)
      }
      await Promise.all(Array.from({ length: AT_ONCE }, work))
      open = open.filter((item) => !this.isSettled(item))
      // The system gets at least half of the time for the work that is missing.
      const nextMs = this.waitedMs() + Math.max(PAUSE_MS, this.waitedMs() - beganMs)
      if (open.length > 0) await this.until(beganMs < check.withinMs ? Math.min(nextMs, check.withinMs) : nextMs)
    }
    if (this.isImplied && !this.wasThrottled) await this.age()
    return items.flatMap(({ last }) => last ?? [])
  }

  private isSettled({ last, isThrottled }: AskedItem): boolean {
    if (isThrottled) return false
    if (last?.found === 'fails') return last.waitedMs >= this.check.withinMs
    return last !== null && (last.found !== 'unreadable' || last.waitedMs >= this.patienceMs)
  }

  private isOver(): boolean {
    const lateMs = this.waitedMs() - this.check.withinMs
    const isUnreadable = this.waitedMs() > this.patienceMs && this.unreadableInRow >= UNREADABLE_MAX
    return this.context.isHalted() || lateMs > READING_MS_MAX || isUnreadable || (this.isImplied && this.wasThrottled)
  }

  private async read(item: AskedItem): Promise<void> {
    const { found } = await this.asker.read(item, Math.round(this.context.now()), this.waitedMs())
    this.wasThrottled ||= item.isThrottled
    if (item.isThrottled) await delay(THROTTLED_PAUSE_MS)
    else this.unreadableInRow = found === 'unreadable' ? this.unreadableInRow + 1 : 0
  }

  /**
   * If only the oldest things are gone, they may have expired. So the oldest one that is left is read again when it has
   * the age of the youngest one that is gone.
   */
  private async age(): Promise<void> {
    const gone = this.items.find(({ last }) => last?.found === 'fails')
    const left = this.items.findLast(({ last }) => last?.found === 'holds')
    if (!gone || !left) return
    const ageNs = gone.last!.missedNs! - gone.subject!.settledNs + EXPIRY_MARGIN_MS * 1e6
    const dueNs = left.subject!.settledNs + ageNs
    if (dueNs <= left.last!.atNs || dueNs - this.context.now() > AGEING_MS_MAX * 1e6) return
    await this.until((dueNs - this.endNs) / 1e6 + 1)
    if (!this.context.isHalted()) await this.read(left)
  }

  private waitedMs(): number {
    return Math.floor((this.context.now() - this.endNs) / 1e6)
  }

  /** @param ms since the end of the load */
  private async until(ms: number): Promise<void> {
    while (this.waitedMs() < ms && !this.context.isHalted()) await delay(Math.min(PAUSE_MS, ms - this.waitedMs()))
  }
}
