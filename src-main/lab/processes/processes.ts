/**
 * Starts child processes, talks to them, and waits for their exit.
 *
 * Each runs in its own process group, so that Ctrl-C reaches only the command line and the engine. Each has the
 * engine's token in its environment, by which the cleanup recognizes it.
 */
import { ChildProcess, spawn } from 'node:child_process'
import { type EventEmitter, once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type Text, unpacked } from '@shared/languages/text'
import type { NodeExit } from '@shared/run/records/event'
import { TOKEN_ENV } from '../janitor/identity'
import { platform } from '../platform'
import { withoutNodeSwitches } from '../../setup/environment.mjs'
import { type EntryFile, entryPath } from './paths'

export interface LaunchOptions {
  /** name for messages: n1, generator, janitor, toxiproxy */
  name: string
  token: string
  /** standard output and error go here */
  logFile: string
  env?: Record<string, string>
  /** working directory; default: the engine's */
  cwd?: string
  /** the user that it runs as; default: the engine's */
  user?: { uid: number; gid: number } | null
  /** is inherited by all its descendants; see janitor/marks.ts */
  mark?: string
  /** V8 flags, for entries that run under Node */
  v8Flags?: readonly string[]
}

/** Starts one of the project's own entries under Node, with an IPC channel. */
export function launchEntry(entry: EntryFile, options: LaunchOptions): ChildProcess {
  const { command, env } = nodeRuntime()
  return launch(
    command,
    [...(options.v8Flags ?? []), entryPath(entry)],
    { ...options, env: { ...env, ...options.env } },
    true,
  )
}

/** Starts another program, i.e. Toxiproxy. */
export function launchProgram(path: string, args: string[], options: LaunchOptions): ChildProcess {
  return launch(path, args, options, false)
}

function launch(command: string, args: string[], options: LaunchOptions, ipc: boolean): ChildProcess {
  const [first, ...rest] = options.mark ? platform.marked(options.mark, [command, ...args]) : [command, ...args]
  const log = openSync(options.logFile, 'a')
  try {
    const child = spawn(first, rest, {
      detached: true,
      cwd: options.cwd,
      ...options.user,
      stdio: ipc ? ['ignore', log, log, 'ipc'] : ['ignore', log, log],
      env: { ...withoutNodeSwitches(process.env), ...options.env, [TOKEN_ENV]: options.token },
    })
    child.on('error', () => undefined) // a failed start also shows as an undefined `pid`, which is handled below
    if (child.pid === undefined)
      throw new FaultlineError('missing', message.processes.cannotStart(options.name, command))
    return child
  } finally {
    closeSync(log)
  }
}

/** Returns the Node for child processes: FAULTLINE_NODE_PATH, the current Node, or Electron in Node mode. */
export function nodeRuntime(): { command: string; env: Record<string, string> } {
  const explicit = process.env.FAULTLINE_NODE_PATH
  if (explicit) return { command: explicit, env: {} }
  return { command: process.execPath, env: process.versions.electron ? { ELECTRON_RUN_AS_NODE: '1' } : {} }
}

/** Sends a message over the IPC channel. Does nothing if the child is exiting. */
export function tell(child: Running, message: object): void {
  if (!(child instanceof ChildProcess) || !child.connected) return
  child.send(message, (error) => {
    if (error && child.connected) child.disconnect()
  })
}

/** A child process, several that count as one, or a container. It emits `exit` with the code and the signal. */
export interface Running extends EventEmitter, Pick<ChildProcess, 'pid' | 'exitCode' | 'signalCode' | 'kill'> {
  /** the short id of a container. It has no pid, begins to run only later, and then emits `start` with that time */
  readonly container?: string
  /** how a container has ended; its engine reports that only later */
  readonly exit?: { atNs: number; wasSignalled: boolean; isOutOfMemory: boolean } | null
}

export const hasExited = ({ exitCode, signalCode }: Running): boolean => exitCode !== null || signalCode !== null

/** Says in a few words how a process or a container has ended, such as "exit code 3". */
export const endingOf = (end: Pick<NodeExit, 'code' | 'signal' | 'isOutOfMemory'>): Text =>
  end.isOutOfMemory ? message.containerNodes.noMemory : (end.signal ?? message.processes.exitCode(end.code))

/** Resolves with true when the child has exited, or with false after the deadline. */
export async function exited(child: Running, withinMs: number): Promise<boolean> {
  return (
    hasExited(child) ||
    once(child, 'exit', { signal: AbortSignal.timeout(withinMs) }).then(
      () => true,
      () => false,
    )
  )
}

const KILLED_WITHIN_MS = 2_000

/**
 * Waits for a child that was asked to end, and kills it if that takes too long. Resolves with whether it has exited.
 */
export async function ended(child: Running, withinMs: number, killedWithinMs = KILLED_WITHIN_MS): Promise<boolean> {
  if (await exited(child, withinMs)) return true
  child.kill('SIGKILL')
  return exited(child, killedWithinMs)
}

/** Resolves with the first message that is meant; null if the child exits before it, or after the deadline. */
export function firstMessage<T>(child: Running, isMeant: (message: T) => boolean, withinMs: number): Promise<T | null> {
  return new Promise((resolve) => {
    const settle = (message: T | null): void => {
      clearTimeout(timer)
      child.off('message', read).off('exit', exit)
      resolve(message)
    }
    const read = (message: unknown): void => {
      if (isMeant(message as T)) settle(message as T)
    }
    const exit = (): void => settle(null)
    const timer = setTimeout(exit, withinMs)
    child.on('message', read).on('exit', exit)
  })
}

const CONFIRMED_WITHIN_MS = 2_000
let orders = 0

/**
 * Sends an order, which the child has to confirm by its number.
 *
 * @param what names the order in error messages
 * @throws FaultlineError `instrument` if the order is refused or not answered in time, or the process exits
 */
export async function order(child: Running, request: object, what: Text): Promise<void> {
  const number = ++orders
  const answered = firstMessage<{ order?: number; failure: Text | null }>(
    child,
    (answer) => answer.order === number,
    CONFIRMED_WITHIN_MS,
  )
  tell(child, { ...request, order: number })
  const answer = await answered
  const failure = answer
    ? unpacked(answer.failure)
    : hasExited(child)
      ? message.processes.exited
      : message.processes.noAnswerInSeconds(CONFIRMED_WITHIN_MS / 1000)
  if (failure !== null) throw new FaultlineError('instrument', message.grammar.labelled(what, failure))
}
