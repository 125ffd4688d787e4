/** Watches a connection at the caller's end, and records its calls. This file has what works for any protocol. */
import type { CallFacts, LinkCall } from '@shared/run/records/calls'
import type { Ending } from '../lab/processes/sockets'

/** All data of a connection passes its filter. */
export interface Filter {
  /** whether the caller waits for an answer */
  readonly isWaiting: boolean
  /** a fault on a call keeps everything from the caller, for as long as the connection lasts */
  readonly isSilenced: boolean
  /** a fault does so at least for one of its streams */
  readonly hasSilence: boolean
  /** a driver only watches the server on this connection */
  readonly isMonitoring?: boolean
  /** the id of that fault, where no waiting call may show it: a call without an answer is recorded at once */
  readonly silencedBy?: string | undefined
  /** Returns the calls that wait for an answer. */
  waiting(): WaitingCall[]
  fromCaller(chunk: Buffer): void
  toCaller(chunk: Buffer): void
  callerClosed(ending: Ending): void
  /** @param passOn tells the caller; is called at once, unless a fault on a call holds the close back */
  serviceClosed(passOn: () => void): void
  /** the connection is gone */
  cut(): void
  /** Records the calls that still wait, because the run ends. */
  finish(): void
  /** Is called when the state of its route has changed. */
  follow?(): void
  /**
   * Resets the streams that a fault has left silent. Returns false if only a reset of the connection can end them.
   * @param faults only those of these faults
   */
  resetSilentStreams?(faults?: readonly string[]): boolean
}

export interface FilterOutput {
  toService(chunk: Buffer): void
  toCaller(chunk: Buffer): void
  /** Sends the caller an answer that the filter has made up. @param isLast closes the connection after it */
  answer(chunk: Buffer, isLast: boolean): void
  /** Ends the connection for a fault. @param ending what the caller sees */
  cut(ending: Ending): void
  /** Stops reading from the caller, or goes on. */
  pauseCaller?(this: void, isPaused: boolean): void
}

/** A call whose `atNs` is on CLOCK_MONOTONIC. */
export type FilteredCall = Omit<LinkCall, 'link'>

export type WaitingCall = Pick<FilteredCall, 'atNs' | 'request' | 'fault' | 'isWithheld' | keyof CallFacts>

export const monotonicNs = (): number => Number(process.hrtime.bigint())

/** Returns the ms since a moment, to the microsecond. */
export const msSince = (atNs: number): number => Math.round((monotonicNs() - atNs) / 1e3) / 1e3

/** Other protocols end with a goodbye that gets no answer, as PostgreSQL's does. A busy caller closes some time later. */
export const GOODBYE_WITHIN_MS = 50

/** Records a call as given up if the caller closes the connection while its last data has had no answer. */
export class ByteFilter implements Filter {
  readonly isSilenced = false
  readonly hasSilence = false
  /** when the first data arrived that has had no answer; null = there is none */
  private askedNs: number | null = null

  constructor(
    private readonly output: FilterOutput,
    private readonly record: (call: FilteredCall) => void,
  ) {}

  /** A caller that has half-closed does not count, because its last data may have been a goodbye. */
  get isWaiting(): boolean {
    return this.askedNs !== null
  }

  waiting(): WaitingCall[] {
    return this.askedNs === null ? [] : [{ atNs: this.askedNs }]
  }

  fromCaller(chunk: Buffer): void {
    this.askedNs ??= monotonicNs()
    this.output.toService(chunk)
  }

  toCaller(chunk: Buffer): void {
    this.askedNs = null
    this.output.toCaller(chunk)
  }

  callerClosed(): void {
    if (this.askedNs === null) return
    const tookMs = msSince(this.askedNs)
    if (tookMs >= GOODBYE_WITHIN_MS) this.record({ atNs: this.askedNs, tookMs, ending: 'given-up' })
    this.askedNs = null
  }

  serviceClosed(passOn: () => void): void {
    this.askedNs = null
    passOn()
  }

  cut(): void {
    this.askedNs = null
  }

  finish(): void {} // data without an answer need not be a call
}
