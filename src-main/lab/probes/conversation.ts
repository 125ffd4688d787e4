/** One connection of a probe, with a deadline; and the measurement of silences on a path. */
import { connect, type Socket } from 'node:net'
import type { ProbeFailure, AddReading, Outcome, Probe } from './prober'

export interface Conversation {
  socket: Socket
  /** when the probe began, on the clock of `performance.now` */
  beganMs: number
  /** ends the connection with this result */
  done(value: number): void
  note: AddReading
}

/** Returns the result if the connection ends before `done` was called. */
export type OnEnd = (failure: ProbeFailure) => Outcome

/**
 * A probe that opens a new connection to a local port each time. It gives up one that is not open when the next is due:
 * the kernel repeats a lost SYN only after a second, and the path may work long before.
 *
 * @param begin called once connected. If it returns nothing, the end of the connection counts as a failure
 */
export function connecting(
  target: string,
  port: number,
  everyMs: number,
  deadlineMs: number,
  begin: (conversation: Conversation) => OnEnd | void,
): Probe {
  const take: Probe['take'] = (signal, note) =>
    new Promise((resolve) => {
      const beganMs = performance.now()
      const socket = connect({ host: '127.0.0.1', port, noDelay: true, allowHalfOpen: true })
      let failure: ProbeFailure = 'closed'
      const settle = (outcome: Outcome): void => {
        clearTimeout(timer)
        clearTimeout(opening)
        signal.removeEventListener('abort', aborted)
        socket.destroy()
        resolve(outcome)
      }
      const timer = setTimeout(() => settle({ failure: 'timeout' }), deadlineMs)
      const giveUp = (): unknown => socket.connecting && settle({ failure: 'timeout' })
      const opening = setTimeout(() => setImmediate(giveUp), everyMs) // a late timer comes before the news of a connection
      const aborted = (): void => settle({ failure: 'closed' })
      signal.addEventListener('abort', aborted)

      let onEnd: OnEnd = (why) => ({ failure: why })
      socket.on('connect', () => {
        onEnd = begin({ socket, beganMs, done: (value) => settle({ value }), note }) ?? onEnd
      })
      socket.on('error', (error) => (failure = failureOf(error)))
      socket.on('end', () => socket.destroy())
      socket.on('close', () => settle(onEnd(failure)))
    })
  return { target, everyMs, take }
}

/**
 * A connection that stays open for one small request after another. It takes any data for an answer, unless
 * `isAnswered` tells more.
 */
export class Line {
  private failure: ProbeFailure = 'closed'
  private sentBytes = 0
  private askedMs = 0
  /** resolves the current request, if there is one */
  private settle: (outcome: Outcome) => void = () => undefined

  constructor(
    readonly socket: Socket,
    private readonly withinMs: number,
    isAnswered: (chunk: Buffer, sentBytes: number) => boolean = () => true,
  ) {
    socket.on('data', (chunk: Buffer) => {
      if (isAnswered(chunk, this.sentBytes)) this.settle({ value: performance.now() - this.askedMs })
    })
    socket.on('error', (error) => (this.failure = failureOf(error)))
    socket.on('close', () => this.settle({ failure: this.failure }))
  }

  /** Sends one request, and resolves with the ms until its answer. Call it again only after the result. */
  ask(request: string | Buffer): Promise<Outcome> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        this.settle({ failure: 'timeout' })
        this.socket.destroy()
      }, this.withinMs)
      this.settle = (outcome) => {
        clearTimeout(timer)
        this.settle = () => undefined
        resolve(outcome)
      }
      this.askedMs = performance.now()
      this.sentBytes += request.length
      this.socket.write(request)
    })
  }
}

function failureOf({ code }: NodeJS.ErrnoException): ProbeFailure {
  if (code === 'ECONNREFUSED') return 'refused'
  return code === 'ECONNRESET' || code === 'EPIPE' ? 'reset' : 'closed'
}

/**
 * A connection sends beats for at most this long. If it still hangs after the path works again, the next one doesn't.
 */
export const BEATING_MS_MAX = 10_000
/** A working path is noted at most this often. */
const NOTE_EVERY_MS = 100

/**
 * Measures how long a path is silent. A probe sends a beat at a fixed interval, if necessary over several connections,
 * and reports when each one arrives. A silence ends with the first arrival after it.
 */
export class Silences {
  private lastMs: number | null = null
  private notedMs = -Infinity

  /** @param silentMs a longer gap between two arrivals is a silence; well above `beatMs` */
  constructor(
    readonly beatMs: number,
    private readonly silentMs: number,
  ) {}

  /**
   * @param atMs ms since the run's origin, never earlier than the previous arrival
   * @param note receives the start of a silence and its length in ms; length 0 = the path works
   */
  arrived(atMs: number, note: AddReading): void {
    const sinceMs = this.lastMs === null ? 0 : atMs - this.lastMs
    if (sinceMs >= this.silentMs) {
      // On average, the last beat before a cut was sent half an interval earlier.
      note(this.lastMs! * 1e6, sinceMs - this.beatMs / 2)
      this.notedMs = atMs
    } else if (atMs - this.notedMs >= NOTE_EVERY_MS) {
      note(atMs * 1e6, 0)
      this.notedMs = atMs
    }
    this.lastMs = atMs
  }
}

/** Sends the same data at a fixed interval until the connection closes. */
export function beat(socket: Socket, everyMs: number, what: string): void {
  const beating = setInterval(() => socket.write(what), everyMs)
  socket.on('close', () => clearInterval(beating))
}
