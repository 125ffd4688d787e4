/**
 * Runs the built command line in a data folder of its own, and finds the processes that it started by their
 * environment.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, afterEach } from 'vitest'
import type * as CommandLine from '../../../src-main/cli/command-line'
import type { UpLine } from '../../../src-main/run/up'
import { pidsWithVariable, platform } from '../../../src-main/lab/platform'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { until } from '../../until'

const CLI = fileURLToPath(new URL('../../../out/main/cli.js', import.meta.url))
const STREAMS = ['stdout', 'stderr'] as const

/** A command that runs in this process has its environment, its folder and its output to itself. */
let isCalling = false

export interface Ended {
  code: number | null
  stdout: string
  stderr: string
}

export interface RunningCommand {
  child: ChildProcess
  pid: number
  /** its output so far */
  stdout: () => string
  stderr: () => string
  ended: Promise<Ended>
}

/** One test's data folder and runtime folder. Because of the latter, runs of other tests don't count as concurrent. */
export class Sandbox {
  readonly dir = mkdtempSync(join(tmpdir(), 'faultline-lab-test-'))
  readonly data = join(this.dir, 'data')
  private readonly going: RunningCommand[] = []

  /** @param cli the command line to run; the one in `out/` by default */
  constructor(private readonly cli = CLI) {
    if (!existsSync(cli)) throw new Error(`${cli} is missing: npm run build`)
  }

  start(words: string[], env: Record<string, string> = {}): RunningCommand {
    return this.launch(process.execPath, [this.cli, ...words], env)
  }

  /** Starts the command line after the shell commands `limit`, such as `ulimit`. */
  startLimited(limit: string, words: string[]): RunningCommand {
    return this.launch('/bin/bash', ['-c', `${limit}; exec "$0" "$@"`, process.execPath, this.cli, ...words])
  }

  launch(command: string, args: string[], env: Record<string, string> = {}, cwd?: string): RunningCommand {
    const child = spawn(command, args, {
      cwd,
      env: { ...process.env, FAULTLINE_DATA: this.data, XDG_RUNTIME_DIR: this.dir, ...env },
      stdio: ['pipe', 'pipe', 'pipe'],
      detached: true,
    })
    let stdout = ''
    let stderr = ''
    child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()))
    child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()))
    const ended = new Promise<Ended>((resolve) => child.on('close', (code) => resolve({ code, stdout, stderr })))
    const going = { child, pid: child.pid!, stdout: () => stdout, stderr: () => stderr, ended }
    this.going.push(going)
    return going
  }

  run(...words: string[]): Promise<Ended> {
    return this.start(words).ended
  }

  /**
   * Runs the built command line in the test's own process, in the folder of the sandbox. That saves its start, which
   * takes most of the time of a short command. Use `run` for a command that starts processes, reads standard input,
   * gets a signal or sets `--lang`, and for two commands at a time. Use it also to test what a process has only once:
   * the guard of its output, and its list of inputs, which here keeps the files of earlier calls.
   */
  async call(...words: string[]): Promise<Ended> {
    if (isCalling) throw new Error('Another call has not ended. Use `run` for two commands at a time.')
    if (words.some((word) => word.startsWith('--lang'))) throw new Error('A process has one language. Use `run`.')
    // `require` loads the built files as Node does; vitest would transform an import.
    const built = createRequire(import.meta.url)(join(dirname(this.cli), 'command-line.js')) as typeof CommandLine
    const before = {
      env: { ...process.env },
      cwd: process.cwd(),
      stdout: process.stdout.write,
      stderr: process.stderr.write,
    }
    const output = { stdout: '', stderr: '' }
    process.chdir(this.dir)
    for (const stream of STREAMS) process[stream].write = (text: string) => Boolean((output[stream] += text))
    Object.assign(process.env, { FAULTLINE_DATA: this.data, XDG_RUNTIME_DIR: this.dir })
    isCalling = true
    try {
      return { code: await built.runCommandLine(words), ...output }
    } finally {
      isCalling = false
      process.chdir(before.cwd)
      for (const name of Object.keys(process.env)) if (!(name in before.env)) delete process.env[name]
      Object.assign(process.env, before.env)
      for (const stream of STREAMS) process[stream].write = before[stream]
    }
  }

  file(name: string, text: string): string {
    const path = join(this.dir, name)
    writeFileSync(path, text)
    return path
  }

  /** Runs `faultline up`, and resolves when the cluster is ready. */
  async up(...words: string[]): Promise<{ going: RunningCommand; line: UpLine }> {
    const going = this.start(['up', ...words])
    await until('up prints its line', () => going.stdout().includes('\n') || going.child.exitCode !== null)
    if (going.child.exitCode !== null) throw new Error(`up ended with ${going.child.exitCode}: ${going.stderr()}`)
    return { going, line: JSON.parse(going.stdout()) as UpLine }
  }

  /** Returns the pids of all processes of this sandbox, including the command line. */
  processes(): number[] {
    return [...platform.statesOf(pidsWithVariable('FAULTLINE_DATA', this.data)).keys()].filter(
      (pid) => pid !== process.pid,
    )
  }

  /** Returns the pids of the processes whose command contains `entry`, such as `node.js` or `toxiproxy-server`. */
  byEntry(entry: string): number[] {
    return this.processes().filter((pid) => commandOf(pid).includes(entry))
  }

  labFolders(): string[] {
    return existsSync(join(this.data, 'labs')) ? readdirSync(join(this.data, 'labs')) : []
  }

  /** Returns the ports on which processes of this sandbox listen. */
  async ports(): Promise<number[]> {
    const sockets = await platform.socketsOf(this.processes(), 'tcp')
    return sockets.flatMap(({ port, remotePort }) => (remotePort === 0 ? [port] : []))
  }

  /** Returns what the lab left behind; both lists are empty if the cleanup was complete. */
  leftovers(): { processes: string[]; labs: string[] } {
    return { processes: this.processes().map((pid) => `${pid} ${commandOf(pid)}`), labs: this.labFolders() }
  }

  /** Ends all processes and removes all files. */
  async empty(): Promise<void> {
    for (const pid of this.processes()) kill(pid, 'SIGKILL')
    await Promise.all(this.going.splice(0).map((going) => going.ended))
    for (const name of readdirSync(this.dir))
      rmSync(join(this.dir, name), { recursive: true, force: true, maxRetries: 5 })
  }

  async close(): Promise<void> {
    await this.empty()
    rmdirSync(this.dir)
  }
}

/** Returns a sandbox that each test of a file finds empty. */
export function emptySandbox(): Sandbox {
  const sandbox = new Sandbox()
  afterEach(() => sandbox.empty())
  afterAll(() => sandbox.close())
  return sandbox
}

/** Resolves when the command has logged the text. If it never does, the error has its last lines. */
export async function untilLogged({ child, stderr }: RunningCommand, text: string): Promise<void> {
  await until(text, () => stderr().includes(text) || child.stderr!.closed).catch(() => undefined)
  if (!stderr().includes(text))
    throw new Error(`not logged: ${text}; ${stderr().trim().split('\n').slice(-12).join(' | ')}`)
}

export const isInstalled = (program: string): boolean =>
  findOnPath(program, [process.env['PATH'], '/usr/sbin'].join(delimiter)) !== null

export function kill(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}

const commandOf = (pid: number): string => platform.commandOf(pid) ?? ''

/** Returns whether anything answers at this URL. */
export async function isServed(url: string): Promise<boolean> {
  try {
    await fetch(url, { signal: AbortSignal.timeout(60_000) })
    return true
  } catch {
    return false
  }
}

export interface Answer {
  status: number
  body: Record<string, unknown>
}

export async function request(
  method: string,
  url: string,
  body?: string,
  headers: Record<string, string> = {},
): Promise<Answer> {
  const response = await fetch(url, {
    method,
    headers,
    ...(body === undefined ? {} : { body }),
    signal: AbortSignal.timeout(60_000),
  })
  const text = await response.text()
  return { status: response.status, body: text.startsWith('{') ? (JSON.parse(text) as Record<string, unknown>) : {} }
}
