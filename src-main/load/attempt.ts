/**
 * One exchange with one node, and its exact result. `http-attempt.ts`, `text-attempt.ts` and `client-programs.ts` make
 * them.
 */
import type { ConnectionOptions } from 'node:tls'
import type { ProgramAnswer, ProgramRequest } from '@shared/descriptions/client/program'
import type { HttpHead } from './http-parser'

export interface Exchange {
  method: string
  path: string
  headers: Readonly<Record<string, string | number>>
  body: string | null
  /** for HTTPS. Exchanges share connections if they have the same object */
  tls?: ConnectionOptions | undefined
  /** If set, the answer is returned as `raw`, and its body may be cut after this many bytes. */
  keptBytes?: number
  /** instead of HTTP: a text over TCP */
  text?: TextExchange
  /** instead of HTTP: a request that a client program makes */
  program?: Pick<ProgramRequest, 'op' | 'key' | 'value' | 'input'>
  /** aborts the exchange when its answer is no longer needed */
  signal?: AbortSignal | undefined
  /** HTTP only: is asked at the read timeout whether the connection stays open. The attempt times out in any case. */
  linger?: (timedOut: ExchangeResult) => Lingering | null
}

/** An exchange that goes on after its attempt has timed out, until it ends or is aborted. */
export interface Lingering {
  signal: AbortSignal
  onEnd(made: ExchangeResult): void
}

export interface TextExchange {
  send: string
  /** whether the text that has arrived is a whole answer */
  isWhole(text: string): boolean
}

export interface HostAndPort {
  host: string
  port: number
}

export interface AttemptLimits {
  /** latest time for the connection to be open */
  connectByNs: number
  /** longest time from the first byte sent to the complete answer */
  readTimeoutMs: number
  /** end of the operation's time, if earlier attempts have used some of it */
  deadlineNs: number
}

/** The result of an exchange. Times are ns on the given clock. */
export type ExchangeResult = {
  /** passed to the network: the connection attempt, or the first byte on a pooled connection */
  begunNs: number
  /** first byte sent; `begunNs` if none was sent */
  startNs: number
  /** the answer was complete, the connection was lost, or a time limit expired */
  endNs: number
} & (
  | { kind: 'answer'; status: number; body: string; raw?: { head: HttpHead; bytes: Buffer }; ofProgram?: ProgramAnswer }
  | { kind: 'lost'; isSent: boolean; isTimedOut: boolean; error: string }
)

type Ending =
  | Pick<Extract<ExchangeResult, { kind: 'answer' }>, 'kind' | 'status' | 'body' | 'raw' | 'ofProgram'>
  | { kind: 'lost'; isTimedOut: boolean; error: string }

/**
 * A timer for one time limit after the other. Setting and clearing a timer for each request is expensive, and a limit
 * is seldom reached. So the timer keeps running while the limit moves on, and is set again when it fires too early.
 */
export class Alarm {
  private timer: NodeJS.Timeout | undefined
  private firesNs = Infinity
  private limitNs = Infinity
  private onLimit: (() => void) | null = null

  constructor(private readonly now: () => number) {}

  set(limitNs: number, onLimit: () => void): void {
    this.limitNs = limitNs
    this.onLimit = onLimit
    if (limitNs < this.firesNs) this.start()
  }

  /** Nothing happens at the limit any more. */
  mute(): void {
    this.onLimit = null
  }

  stop(): void {
    clearTimeout(this.timer)
    this.firesNs = Infinity
  }

  private start(): void {
    clearTimeout(this.timer)
    this.firesNs = this.limitNs
    this.timer = setTimeout(() => this.fire(), Math.max(0, Math.ceil((this.limitNs - this.now()) / 1e6)))
  }

  private fire(): void {
    const hasMoved = this.limitNs > this.firesNs
    this.firesNs = Infinity
    if (hasMoved && this.onLimit) this.start()
    else this.onLimit?.()
  }
}

/** An attempt in progress: its moments and time limits. It ends once. */
export class PendingAttempt {
  isOver = false
  private sentNs: number | null = null
  private readonly alarm: Alarm

  /** @param shared the alarm of a connection, which its owner stops */
  constructor(
    private readonly limits: AttemptLimits,
    private readonly now: () => number,
    private readonly onEnd: (attempt: ExchangeResult) => void,
    private readonly begunNs = now(),
    private readonly shared?: Alarm,
  ) {
    this.alarm = shared ?? new Alarm(now)
  }

  connecting(): void {
    this.loseBy(Math.min(this.limits.connectByNs, this.limits.deadlineNs), 'connect timeout')
  }

  /** The first byte is about to be sent. @returns the latest time of the answer */
  sending(): number {
    this.sentNs = this.now()
    return this.loseBy(Math.min(this.sentNs + this.limits.readTimeoutMs * 1e6, this.limits.deadlineNs), 'timeout')
  }

  lose(error: string): void {
    this.end({ kind: 'lost', isTimedOut: false, error })
  }

  end(ending: Ending, endNs = this.now()): void {
    if (this.isOver) return
    this.isOver = true
    if (this.shared) this.alarm.mute()
    else this.alarm.stop()
    const { begunNs, sentNs } = this
    const startNs = sentNs ?? begunNs
    const attempt = ending as ExchangeResult // completed in place, since a copy for each request is expensive
    attempt.begunNs = begunNs
    attempt.startNs = startNs
    attempt.endNs = Math.max(startNs, endNs) // a stalled computer can send after the time limit
    if (attempt.kind === 'lost') attempt.isSent = sentNs !== null
    this.onEnd(attempt)
  }

  /** A timer fires up to a millisecond early or late, so the exact limit is recorded. */
  private loseBy(limitNs: number, error: string): number {
    this.alarm.set(limitNs, () => this.end({ kind: 'lost', isTimedOut: true, error }, limitNs))
    return limitNs
  }
}

/** A value has at most 1 MiB, and JSON may need six bytes for a control character. */
export const ANSWER_CHARS_MAX = 16 * 2 ** 20

export function codeOf(error: Error): string {
  return 'code' in error && typeof error.code === 'string' ? error.code : error.message
}
