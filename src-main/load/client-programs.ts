/**
 * Runs the copies of a client program, and passes requests to them (`src-shared/descriptions/client/program.ts`). It is the
 * counterpart of `attempt.ts` for systems whose protocol the load generator doesn't speak.
 *
 * A copy that ends, breaks the protocol or stops answering can't be measured any more, so it is reported and not
 * replaced.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { StartableProgram } from '@shared/descriptions/client/client'
import {
  type ProgramAnswer,
  type ProgramRequest,
  readAnswer,
  requestLine,
  type Unanswered,
} from '@shared/descriptions/client/program'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { HELD_BACK } from './api'
import { type ExchangeResult, type AttemptLimits, PendingAttempt } from './attempt'
import { ConnectionPool } from './pool'
import { WORKLOAD_CONFIG_ENV } from './protocol'

/** How much longer than its time limit a request may take before the program counts as hanging. */
const HANGS_AFTER_MS = 5_000
/** Its last output may arrive after its end. */
const LAST_OUTPUT_MS = 200
const OUTPUT_CHARS = 2_000
/** Some languages need seconds before a program reads its first line, and longer on a busy computer. */
const STARTS_WITHIN_MS = 30_000
const LINE_CHARS_MAX = 16 * 2 ** 20

export type ProgramCall = Omit<ProgramRequest, 'id' | 'withinMs'>

export class ClientPrograms {
  private readonly copies: Copy[]
  /** one place for each request that a copy can work on */
  private readonly places: ConnectionPool

  /** @param onBroken is called once with what is wrong, and the end of the program's output */
  constructor(program: StartableProgram, onBroken: (what: Message) => void, secrets = new Secrets()) {
    const { copies, atOnce } = program
    let isBroken = false
    const report = (what: Message): void => {
      if (isBroken) return
      isBroken = true
      onBroken(what)
    }
    this.places = new ConnectionPool(copies * atOnce)
    this.copies = Array.from({ length: copies }, () => new Copy(program, report, secrets))
  }

  /** Passes a request to the copy with the fewest requests. Never rejects. */
  async attempt(
    call: ProgramCall,
    limits: AttemptLimits,
    now: () => number,
    signal?: AbortSignal,
  ): Promise<ExchangeResult> {
    const begunNs = now()
    const limitNs = Math.min(limits.connectByNs, limits.deadlineNs)
    if (!this.places.tryAcquire() && !(await this.places.acquire(Math.max(0, (limitNs - begunNs) / 1e6)))) {
      return {
        kind: 'lost',
        isSent: false,
        isTimedOut: true,
        error: HELD_BACK.program,
        begunNs,
        startNs: begunNs,
        endNs: Math.max(begunNs, limitNs),
      }
    }
    const copy = this.copies.reduce((least, one) => (one.load < least.load ? one : least))
    return new Promise((resolve) => {
      const pending = new PendingAttempt(limits, now, resolve, begunNs)
      const withinMs = Math.max(0, Math.ceil((pending.sending() - now()) / 1e6))
      signal?.addEventListener('abort', () => pending.lose('aborted'), { once: true })
      copy.ask({ ...call, withinMs }, (ofProgram, line) => {
        this.places.release() // a late answer, too, makes room for the next request
        pending.end({ kind: 'answer', status: 0, body: call.input === undefined ? '' : line, ofProgram })
      })
    })
  }

  close(): void {
    for (const copy of this.copies) copy.end()
  }
}

interface Waiting extends Unanswered {
  answered(answer: ProgramAnswer, line: string): void
  hangs: NodeJS.Timeout
}

class Copy {
  private readonly child: ChildProcess
  private readonly waiting = new Map<number, Waiting>()
  private requests = 0
  private line = ''
  private output = ''
  private isEnding = false
  private hasAnswered = false

  constructor(
    { program, args, env, dir }: StartableProgram,
    private readonly report: (what: Message) => void,
    private readonly secrets: Secrets,
  ) {
    const { [WORKLOAD_CONFIG_ENV]: _config, ELECTRON_RUN_AS_NODE: _run, ...inherited } = process.env
    this.child = spawn(program, args, { cwd: dir, detached: true, env: { ...inherited, ...env } })
    this.child.on('error', (error) => this.broken(message.systems.program.cannotStart(error.message)))
    this.child.on('exit', (code, signal) =>
      setTimeout(
        () => this.broken(message.systems.program.ended(signal ?? message.processes.exitCode(code))),
        LAST_OUTPUT_MS,
      ),
    )
    this.child.stdin!.on('error', () => undefined) // its end is reported
    this.child.stdout!.setEncoding('utf8').on('data', (part: string) => this.read(part))
    this.child
      .stderr!.setEncoding('utf8')
      .on('data', (part: string) => (this.output = secrets.scrub(this.output + part).slice(-OUTPUT_CHARS)))
  }

  /** number of requests without an answer */
  get load(): number {
    return this.waiting.size
  }

  ask(request: Omit<ProgramRequest, 'id'>, answered: Waiting['answered']): void {
    const id = ++this.requests
    const { op, withinMs } = request
    const limitMs = this.hasAnswered ? withinMs + HANGS_AFTER_MS : Math.max(withinMs + HANGS_AFTER_MS, STARTS_WITHIN_MS)
    const hangs = setTimeout(
      () => this.broken(message.systems.program.hangs(!this.hasAnswered, limitMs / 1000, withinMs)),
      limitMs,
    )
    this.waiting.set(id, { op, isNamed: request.input !== undefined, answered, hangs })
    this.child.stdin!.write(requestLine({ id, ...request }))
  }

  end(): void {
    this.isEnding = true
    for (const { hangs } of this.waiting.values()) clearTimeout(hangs)
    this.child.kill('SIGKILL')
  }

  private read(part: string): void {
    const lines = (this.line + part).split('\n')
    this.line = lines.pop()!
    if (this.line.length > LINE_CHARS_MAX) return this.broken(message.systems.program.longLine)
    for (const line of lines) {
      if (line.trim() === '') continue
      const read = readAnswer(line, this.waiting, (text) => this.secrets.scrub(text))
      if ('problem' in read) return this.broken(read.problem)
      const { answered, hangs } = this.waiting.get(read.id)!
      this.waiting.delete(read.id)
      this.hasAnswered = true
      clearTimeout(hangs)
      answered(read.answer, line)
    }
  }

  private broken(what: Message): void {
    if (this.isEnding) return
    const output = this.output.trim()
    this.end()
    this.report(output === '' ? what : message.systems.program.withOutput(what, output))
  }
}
