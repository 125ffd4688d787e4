/** Follows for how long a connection is idle, and which side closes it then. */
import type { Side } from '@shared/run/records/calls'

/** Data and a close that follow each other within this time are one act, such as a goodbye with its reply. */
const ONE_ACT_WITHIN_MS = 100

export class IdleWatch {
  private lastDataMs = performance.now()
  /** who has ended the last silence with data that is no call, and after what time; null = nobody has */
  private goodbye: { by: Side; idleMs: number; atMs: number } | null = null
  /** the end of the last call, if that had a stream. Pings and heartbeats between such calls are no use of the connection */
  private lastStreamMs: number | null = null
  private isClosed = false
  /** the lab has made up the last answer, so neither side knows what the other one would do with the connection */
  private isMadeUp = false

  /** @param isBusy whether a call waits on the connection, a fault has silenced it, or it serves a driver's monitor */
  constructor(private readonly isBusy: () => boolean) {}

  get isFree(): boolean {
    return !this.isClosed && !this.isBusy()
  }

  /** null = it is not free, or its idle time says nothing */
  get idleMs(): number | null {
    return !this.isFree || this.isMadeUp ? null : performance.now() - (this.lastStreamMs ?? this.lastDataMs)
  }

  /** Is called before the filter gets the data. */
  data(from: Side): void {
    const atMs = performance.now()
    const idleMs = atMs - this.lastDataMs > ONE_ACT_WITHIN_MS ? this.idleMs : null
    if (idleMs !== null) this.goodbye = { by: from, idleMs, atMs }
    this.lastDataMs = atMs
    if (from === 'server') this.isMadeUp = false
  }

  answeredByLab(): void {
    this.isMadeUp = true
  }

  /** The data since the last silence was a call. */
  used(hasStream: boolean): void {
    this.lastStreamMs = hasStream ? performance.now() : null
    this.goodbye = null
  }

  /**
   * Returns who has closed the connection after what idle time; null = it was in use, or closed already. A side that
   * says goodbye has closed it, even if the other one is quicker with its FIN.
   */
  close(from: Side): { by: Side; idleMs: number } | null {
    const { goodbye, idleMs, isClosed } = this
    this.isClosed = true
    if (!isClosed && goodbye && performance.now() - goodbye.atMs <= ONE_ACT_WITHIN_MS) return goodbye
    return idleMs === null ? null : { by: from, idleMs }
  }
}
