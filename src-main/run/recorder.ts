/**
 * Records a run in the database. Records are collected in memory and written every 200 ms. An event that must be
 * durable before the run continues, such as the request of a fault, is written at once.
 */
import { splitOperations } from '@shared/protocols/call-name'
import { CALL_NAME_CHARS_MAX, type LinkCall } from '@shared/run/records/calls'
import type { RunEvent } from '@shared/run/records/event'
import { traitsOf } from '@shared/protocols/protocols'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import type { Appended } from '../store/records'
import type { Store } from '../store/store'
import { withoutSecrets } from '../lab/processes/logs'

const FLUSH_EVERY_MS = 200
/** for each link. A program that builds its statements can have any number of shapes */
const SHAPES_MAX = 5_000
/** the same for operations of GraphQL and JSON-RPC */
const OPERATIONS_MAX = 200
/** During a login, a service may pass its new token on in a path. The lab learns the token only from the answer. */
const LOGIN_WITHIN_MS = 10_000

export class Recorder {
  private readonly waiting: Appended = {
    events: [],
    acks: [],
    nodeSamples: [],
    labSamples: [],
    probes: [],
    intervals: [],
    operations: [],
    calls: [],
    traffic: [],
    readings: [],
    traces: [],
    logs: [],
    attempts: [],
    rounds: [],
  }
  /** calls whose paths may still have secrets, oldest first */
  private readonly held: { calls: LinkCall[]; credentials: Secrets; dueMs: number }[] = []
  /** by link: the names of its statements so far */
  private readonly shapes = new Map<string, Set<string>>()
  private readonly timer: NodeJS.Timeout
  /**
   * error of the first failed write; no further writes are tried, because each would block until the database times out
   */
  private failure: unknown = null

  /** @param originNs when the run began on the clock of its system. Its stored times count from then */
  constructor(
    private readonly store: Store,
    private readonly run: string,
    private readonly onError: (error: unknown) => void,
    private readonly originNs = 0,
  ) {
    this.timer = setInterval(() => this.tryFlush(), FLUSH_EVERY_MS)
  }

  add<K extends keyof Appended>(kind: K, records: Appended[K]): void {
    const waiting: unknown[] = this.waiting[kind]
    const isShifted = this.originNs !== 0 && !SINCE_LOAD_START.includes(kind)
    for (const record of records) waiting.push(isShifted ? sinceOrigin(record, this.originNs) : record)
  }

  /** Adds calls without the secrets in their paths. @param mayLearnMore answers may still add to the credentials */
  addCalls(calls: LinkCall[], credentials: Secrets, mayLearnMore: boolean): void {
    this.held.push({ calls, credentials, dueMs: performance.now() + (mayLearnMore ? LOGIN_WITHIN_MS : 0) })
  }

  /** Writes the event to disk before it returns. @throws when this fails; nothing more is then written until `close` */
  eventNow(event: RunEvent): void {
    this.add('events', [event])
    this.tryFlush()
    if (this.failure !== null) throw this.failure
  }

  /** Writes all remaining records, including those that could not be written before. @throws when this fails */
  close(): void {
    clearInterval(this.timer)
    this.release(Infinity)
    this.flush()
  }

  private tryFlush(): void {
    if (this.failure !== null) return
    try {
      this.release(performance.now())
      this.flush()
    } catch (error) {
      this.failure = error
      clearInterval(this.timer)
      this.onError(error)
    }
  }

  private release(nowMs: number): void {
    while (this.held.length > 0 && this.held[0]!.dueMs <= nowMs) {
      const { calls, credentials } = this.held.shift()!
      // A path is shortened only afterwards, because half a secret would not be recognized.
      const stored = (request: string): string =>
        withoutSecrets(credentials.scrub(request)).slice(0, CALL_NAME_CHARS_MAX)
      const nameOf = (call: LinkCall): string =>
        traitsOf(call.protocol).namedBy === 'statement' ? this.shapeOf(call) : stored(this.routeOf(call))
      this.add(
        'calls',
        calls.map((call) => (call.request ? { ...call, request: nameOf(call) } : call)),
      )
    }
  }

  /** Returns the name of a statement, or only its first word once its link has too many different ones. */
  private shapeOf({ link, request = '' }: LinkCall): string {
    return this.admits(link, request, SHAPES_MAX) ? request : `${/^[A-Z]*/.exec(request)![0]} …`
  }

  /** Returns the name of an HTTP call, without its operations once its link has too many different ones. */
  private routeOf({ link, request = '' }: LinkCall): string {
    const { route, operations } = splitOperations(request)
    return operations.length === 0 || this.admits(link, operations.join(), OPERATIONS_MAX) ? request : route
  }

  private admits(link: string, name: string, most: number): boolean {
    const known = this.shapes.get(link) ?? this.shapes.set(link, new Set()).get(link)!
    if (known.size < most) known.add(name)
    return known.has(name)
  }

  /** A batch that can't be written stays. */
  private flush(): void {
    for (const kind of Object.keys(this.waiting) as (keyof Appended)[]) {
      if (this.waiting[kind].length === 0) continue
      this.store.append(this.run, kind, this.waiting[kind])
      this.waiting[kind].length = 0
    }
  }
}

const SINCE_LOAD_START: readonly (keyof Appended)[] = ['operations', 'intervals', 'readings']
/** The fields of the other records that are times on the clock of the system. */
const TIMES = ['atNs', 'sentNs', 'monotonicNs', 'timersNs', 'lastReceivedNs', 'readNs']

/** Returns a copy of a record whose times count from another origin, also those of a node's links. */
function sinceOrigin(record: object, originNs: number): object {
  const copy: Record<string, unknown> = { ...record }
  for (const field of TIMES) if (typeof copy[field] === 'number') copy[field] -= originNs
  if (Array.isArray(copy['links'])) copy['links'] = copy['links'].map((link: object) => sinceOrigin(link, originNs))
  return copy
}
