/**
 * Starts the engine process, sends requests to it, and reports its live frames and its end. The shell never kills the
 * engine. An engine that is asked to stop, or loses its connection to the shell, cleans up and exits.
 */
import { fork, type ChildProcess } from 'node:child_process'
import { closeSync, mkdirSync, openSync, rmSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import {
  type Channel,
  contract,
  type EngineStatus,
  type ChannelSpec,
  type ProcessMessage,
  type ProcessRequest,
  type RequestOf,
  type ResponseOf,
  type Result,
} from '@shared/api/contract'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { type Text, unpacked } from '@shared/languages/text'
import { readLogEnds } from '../lab/janitor/log-limit'
import { logError } from '../lab/processes/error-log'
import { exited } from '../lab/processes/processes'
import { OLDEST_NODE } from '../setup/environment.mjs'
import type { Runtime } from './runtime'

const LOG_BYTES_MAX = 4 * 1024 * 1024
const TAIL_BYTES = 4096
const TAIL_LINES = 12
/** longest time for most responses; stopping a run includes its cleanup */
const ANSWER_MS_MAX = 60_000
const WAITING_MAX = 256
const NO_NODE = texts.shell.engine.noNode(OLDEST_NODE)

export interface EngineLinkOptions {
  entry: string
  runtime: Runtime | null
  /** working folder of the engine; must exist */
  workDir: string
  logPath: string
  onLive?: (frame: unknown) => void
  onStudy?: (progress: unknown) => void
  onStatus?: (status: EngineStatus) => void
}

interface Waiting {
  timer: NodeJS.Timeout
  settle: (result: Result<unknown>) => void
}

export class EngineLink {
  #child: ChildProcess | null = null
  #status: EngineStatus
  #nextId = 1
  readonly #waiting = new Map<number, Waiting>()
  readonly #options: EngineLinkOptions

  constructor(options: EngineLinkOptions) {
    this.#options = options
    this.#status = { state: 'gone', pid: null, code: null, signal: null, lastLines: [], logPath: options.logPath }
  }

  get status(): EngineStatus {
    return this.#status
  }

  /** Starts an engine unless one is running. */
  start(): EngineStatus {
    if (this.#child) return this.#status
    const { entry, runtime, workDir, logPath } = this.#options
    if (!runtime) return this.#became({ state: 'gone', lastLines: [NO_NODE] })
    // Writes to the log file directly, without a pipe: the engine may outlive the shell and must be able to write while
    // it cleans up.
    const log = openLog(logPath)
    try {
      const child = fork(entry, [], {
        execPath: runtime.execPath,
        env: runtime.env,
        cwd: workDir,
        execArgv: [],
        detached: true, // in its own process group, so that Ctrl-C reaches only the shell
        stdio: ['ignore', log, log, 'ipc'],
        serialization: 'json',
      })
      this.#child = child
      child.on('message', (message) => this.#receive(unpacked(message as ProcessMessage)))
      child.once('error', (error) => this.#ended(child, null, null, error.message))
      child.once('exit', (code, signal) => this.#ended(child, code, signal, null))
      return this.#became({ state: 'running', pid: child.pid ?? null, code: null, signal: null, lastLines: [] })
    } finally {
      closeSync(log)
    }
  }

  /** Sends a request to the engine. Always resolves, with an error if there is no response within the time limit. */
  call<C extends Channel>(
    channel: C,
    request: RequestOf<C>,
    withinMs = (contract[channel] as ChannelSpec).withinMs ?? ANSWER_MS_MAX,
  ): Promise<Result<ResponseOf<C>>> {
    const child = this.#child
    if (!child?.connected) return Promise.resolve(engineGone())
    if (this.#waiting.size >= WAITING_MAX) {
      return Promise.resolve(
        failed('overloaded', message.shell.engine.overloaded(WAITING_MAX), message.shell.engine.tryAgain),
      )
    }
    const id = this.#nextId++
    const answer = new Promise<Result<unknown>>((resolve) => {
      const settle = (result: Result<unknown>): void => {
        clearTimeout(this.#waiting.get(id)?.timer)
        this.#waiting.delete(id)
        resolve(result)
      }
      const what = message.shell.engine.late(child.pid!, channel, withinMs / 1000)
      const late = failed('timeout', what, message.shell.engine.seeLog(this.#options.logPath))
      this.#waiting.set(id, { settle, timer: setTimeout(() => settle(late), withinMs) })
      child.send({ id, channel, request } satisfies ProcessRequest, (error) => {
        if (error) settle(engineGone())
      })
    })
    return answer.then((result) => this.#parseAnswer(channel, result))
  }

  /** Asks the engine to end its run, clean up and exit. Resolves when it has exited, or after `boundMs`. */
  async shutdown(boundMs: number): Promise<void> {
    const child = this.#child
    if (!child) return
    this.#became({ state: 'stopping' })
    void this.call('engine:shutdown', {}, boundMs)
    await exited(child, boundMs)
    if (child.connected) child.disconnect() // a late engine continues its cleanup without the shell
  }

  #receive(message: ProcessMessage): void {
    if ('live' in message) this.#options.onLive?.(message.live)
    else if ('study' in message) this.#options.onStudy?.(message.study)
    else this.#waiting.get(message.id)?.settle(message.result)
  }

  #parseAnswer<C extends Channel>(channel: C, result: Result<unknown>): Result<ResponseOf<C>> {
    if (!result.ok) return result
    const parsed = contract[channel].response.safeParse(result.value)
    if (parsed.success) return { ok: true, value: parsed.data as ResponseOf<C> }
    const what = message.shell.engine.badAnswer(channel, parsed.error.message)
    return failed('bad-answer', what, message.shell.engine.otherVersion)
  }

  #ended(child: ChildProcess, code: number | null, signal: string | null, problem: string | null): void {
    if (this.#child !== child) return
    this.#child = null
    if (code !== 0)
      logError(
        'engine',
        message.grammar.sentences([message.shell.engine.gone, signal ?? problem ?? '']),
        this.#options.workDir,
      )
    for (const waiting of [...this.#waiting.values()]) waiting.settle(engineGone())
    const lastLines = [...lastLinesOf(this.#options.logPath), ...(problem ? [problem] : [])]
    this.#became({ state: 'gone', code, signal, lastLines })
  }

  #became(change: Partial<EngineStatus>): EngineStatus {
    this.#status = { ...this.#status, ...change }
    this.#options.onStatus?.(this.#status)
    return this.#status
  }
}

function failed(code: string, text: Text, remedy: Text | null): Result<never> {
  return { ok: false, error: { code, message: text, remedy } }
}

function engineGone(): Result<never> {
  return failed('engine-gone', message.shell.engine.gone, message.shell.engine.startAgain)
}

/** Opens the engine's log for appending. A log over 4 MB is deleted first. */
function openLog(path: string): number {
  mkdirSync(dirname(path), { recursive: true })
  if ((statSync(path, { throwIfNoEntry: false })?.size ?? 0) > LOG_BYTES_MAX) rmSync(path)
  return openSync(path, 'a', 0o600)
}

const lastLinesOf = (path: string): string[] =>
  readLogEnds(path)
    .subarray(-TAIL_BYTES)
    .toString('utf8')
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(-TAIL_LINES)
