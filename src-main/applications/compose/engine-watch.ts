/**
 * Watches the container engine during a run: whether it still answers, what it reports of the lab's containers, and how
 * its clock relates to the run's. The engine may run in a virtual machine, whose clock is another one and can jump.
 */
import { setMaxListeners } from 'node:events'
import type { Readable } from 'node:stream'
import { setTimeout as delay } from 'node:timers/promises'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { z } from 'zod'
import { type Engine, EngineError } from '../../lab/containers/engine'
import { jsonLinesOf } from '../../lab/containers/streams'
import type { ClusterContext } from '../../cluster/system'
import { withoutSecrets } from '../../lab/processes/logs'

const say = message.containerNodes.engine

const PING_EVERY_MS = 2_000
const REOPEN_AFTER_MS = 1_000
const PING_WITHIN_MS = 15_000
/** The clocks are compared by the events of this time before the newest one. */
const COMPARED_FOR_MS = 5_000

const reported = z
  .object({
    Action: z.string(),
    Actor: z.object({ ID: z.string(), Attributes: z.record(z.string(), z.string()).nullish() }),
    timeNano: z.number(),
  })
  .transform(({ Action, Actor, timeNano }) => ({
    container: Actor.ID,
    action: Action,
    signal: Actor.Attributes?.['signal'] ?? null,
    /** on the engine's clock, since 1970 */
    engineMs: timeNano / 1e6,
  }))

export type ContainerEvent = z.infer<typeof reported>

export class EngineWatch {
  private readonly ending = new AbortController()
  /** ends all calls and streams, when the engine has failed or the lab is closed */
  readonly signal = this.ending.signal
  /** says that the engine is gone; null = it answers */
  failure: Message | null = null
  private readonly listeners = new Map<string, (event: ContainerEvent) => void>()
  private arrivals: { engineMs: number; atNs: number }[] = []

  constructor(
    private readonly cluster: Pick<ClusterContext, 'clock' | 'broken'>,
    readonly engine: Engine,
  ) {
    setMaxListeners(0, this.signal)
  }

  /** Podman can be set up without events. Its states are enough, though the times are then less exact. */
  async start(labels: Record<string, string>): Promise<void> {
    this.ping().catch((error: unknown) => this.failed(error))
    const filters = { type: ['container'], label: Object.entries(labels).map((label) => label.join('=')) }
    const open = (): Promise<Readable> =>
      this.engine.stream('GET', '/events', { query: { filters }, signal: this.signal })
    const [events] = await Promise.all([open().catch(() => null), this.readClock().catch(() => null)])
    if (events) this.followAll(events, open).catch(() => undefined) // it ends with the signal
  }

  /** Replaces the listener to the events of a container. */
  listen(container: string, listener: (event: ContainerEvent) => void): void {
    this.listeners.set(container, listener)
  }

  /**
   * Converts a recent time of the engine to the run's clock. The event that arrived soonest after its own time gives the
   * offset, so the result is late by that event's way, about a millisecond.
   *
   * @param earliestNs the result is between this time and now, whatever the engine's clock has done
   */
  toRunNs(engineMs: number, earliestNs: number): number {
    const nowNs = this.cluster.clock.nowNs()
    const known = this.arrivals.length > 0 ? this.arrivals : [{ engineMs: Date.now(), atNs: nowNs }]
    const atNs = known.reduce((least, one) => Math.min(least, one.atNs + (engineMs - one.engineMs) * 1e6), nowNs)
    return Math.round(Math.max(earliestNs, atNs))
  }

  /**
   * Breaks the run.
   * @param refusal says what the engine has refused, if it has answered at all
   * @returns why; null = the watch had ended before
   */
  failed(error: unknown, refusal?: (reason: Text) => Text): Text | null {
    if (this.signal.aborted) return null
    const reason =
      error instanceof EngineError
        ? withoutSecrets(error.reason)
        : ((error as NodeJS.ErrnoException).code ?? errorText(error))
    const why = refusal && isRefusal(error) ? refusal(reason) : (this.failure = say.gone(this.engine.name, reason))
    if (this.failure) this.close()
    this.cluster.broken(why)
    return why
  }

  close(): void {
    this.ending.abort()
  }

  private async ping(): Promise<never> {
    for (const { signal } = this; ;) {
      await delay(PING_EVERY_MS, null, { signal })
      await this.engine.call('GET', '/_ping', { withinMs: PING_WITHIN_MS, signal })
    }
  }

  /** Compares the clocks before the first event, and for an engine that has none. */
  private async readClock(): Promise<void> {
    const schema = z.object({ SystemTime: z.string().transform(Date.parse).pipe(z.number()) })
    this.arrived((await this.engine.call('GET', '/info', { schema, signal: this.signal })).SystemTime)
  }

  /** A proxy in front of the engine may end a stream that is idle. `ping` notices if the engine itself is gone. */
  private async followAll(first: Readable, open: () => Promise<Readable>): Promise<never> {
    for (let events: Readable | null = first; ; events = await open().catch(() => null)) {
      if (events) await this.follow(jsonLinesOf(events, reported)).catch(() => undefined)
      await delay(REOPEN_AFTER_MS, null, { signal: this.signal })
    }
  }

  private async follow(events: AsyncIterable<ContainerEvent>): Promise<void> {
    for await (const event of events) {
      this.arrived(event.engineMs)
      this.listeners.get(event.container)?.(event)
    }
  }

  private arrived(engineMs: number): void {
    this.arrivals = this.arrivals.filter((one) => Math.abs(engineMs - one.engineMs) < COMPARED_FOR_MS)
    this.arrivals.push({ engineMs, atNs: this.cluster.clock.nowNs() })
  }
}

/** Whether the engine has answered, with an error. */
export const isRefusal = (error: unknown): error is EngineError => error instanceof EngineError && error.status !== null
