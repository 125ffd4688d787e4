/**
 * One HTTP exchange with one node, and its exact result. Nothing is sent twice here.
 *
 * Whether a lost request counts as "fail" or "unknown" depends on whether any byte may have left. On a new connection
 * none has before `connect`. A pooled connection is written to at once, so a byte has left even if the connection turns
 * out to be dead.
 */
import { request, type Agent, type OutgoingHttpHeaders } from 'node:http'
import type { ProgramAnswer, ProgramRequest } from '@shared/system/program'
import type { Pace } from './pace'

export interface Exchange {
  method: string
  path: string
  headers: OutgoingHttpHeaders
  body: string | null
  /** instead of HTTP: a text over TCP */
  text?: TextExchange
  /** instead of HTTP: a request that a client program makes */
  program?: Pick<ProgramRequest, 'op' | 'key' | 'value'>
  /** aborts the exchange when its answer is no longer needed */
  signal?: AbortSignal | undefined
}

export interface TextExchange {
  send: string
  /** whether the text that has arrived is a whole answer */
  isWhole(text: string): boolean
}

export interface Address {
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
export type Attempt = {
  /** passed to the network: the connection attempt, or the first byte on a pooled connection */
  begunNs: number
  /** first byte sent; `begunNs` if none was sent */
  startNs: number
  /** the answer was complete, the connection was lost, or a time limit expired */
  endNs: number
} & (
  | { kind: 'answer'; status: number; body: string; ofProgram?: ProgramAnswer }
  | { kind: 'lost'; isSent: boolean; isTimedOut: boolean; error: string }
)

type Ending =
  | Pick<Extract<Attempt, { kind: 'answer' }>, 'kind' | 'status' | 'body' | 'ofProgram'>
  | { kind: 'lost'; isTimedOut: boolean; error: string }

/** The course of one exchange: its moments and time limits. It ends once. */
export class Course {
  isOver = false
  private sentNs: number | null = null
  private timer: NodeJS.Timeout | undefined

  constructor(
    private readonly limits: AttemptLimits,
    private readonly now: () => number,
    private readonly onEnd: (attempt: Attempt) => void,
    public begunNs = now(),
  ) {}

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
    clearTimeout(this.timer)
    const { begunNs, sentNs } = this
    const startNs = sentNs ?? begunNs
    const moments = { begunNs, startNs, endNs: Math.max(startNs, endNs) } // a stalled computer can send after the time limit
    this.onEnd(
      ending.kind === 'answer' ? { ...moments, ...ending } : { ...moments, ...ending, isSent: sentNs !== null },
    )
  }

  /** A timer fires up to a millisecond early or late, so the exact limit is recorded. */
  private loseBy(limitNs: number, error: string): number {
    clearTimeout(this.timer)
    this.timer = setTimeout(
      () => this.end({ kind: 'lost', isTimedOut: true, error }, limitNs),
      Math.max(0, Math.ceil((limitNs - this.now()) / 1e6)),
    )
    return limitNs
  }
}

/** A value has at most 1 MiB, and JSON may need six bytes for a control character. */
export const ANSWER_CHARS_MAX = 16 * 2 ** 20

export function attempt(
  agent: Agent,
  { host, port }: Address,
  exchange: Exchange,
  limits: AttemptLimits,
  now: () => number,
  pace: Pace,
): Promise<Attempt> {
  return new Promise((resolve) => {
    let isWhole = false
    const course = new Course(limits, now, (ended) => {
      if (ended.kind === 'lost') req.destroy()
      resolve(ended)
    })
    const { method, path, headers, body, signal } = exchange
    const req = request({ agent, host, port, method, path, headers, signal })
    req.on('socket', (socket) => {
      course.begunNs = now()
      if (!socket.connecting) return void course.sending()
      course.connecting()
      socket.once('connect', () => course.sending())
    })
    req.on('response', (response) => {
      let text = ''
      let taken = Promise.resolve()
      response.setEncoding('utf8')
      response.on('data', (chunk: string) => {
        text += chunk
        taken = pace.read(response, chunk, () => course.isOver)
        if (text.length > ANSWER_CHARS_MAX) course.lose('answer too long')
      })
      response.on('end', () => {
        isWhole = true
        // A slow client must first read the part that arrived before the end.
        void taken.then(() => course.end({ kind: 'answer', status: response.statusCode ?? 0, body: text }))
      })
      response.on('error', (error) => course.lose(codeOf(error)))
    })
    req.on('error', (error) => course.lose(codeOf(error)))
    req.on('close', () => isWhole || course.lose('closed'))
    void pace.send(req, body)
  })
}

export function codeOf(error: Error): string {
  return 'code' in error && typeof error.code === 'string' ? error.code : error.message
}
