/**
 * Real drivers, real servers, and a tap between them. A test has to mock `entryPath`, which leads to the built programs.
 *
 * A program in test/services/drivers reads one order per line, with tabs between its fields. It answers with `ok` and the
 * rows, or with `error`, the type of the driver's error, and its code.
 *
 * - `connect DRIVER PORT` replaces the connection.
 * - SQL: `begin`, `commit`, `rollback`, `plain SQL`; `run SQL VALUE…` prepares a statement once; `batch SQL VALUE…`
 *   executes it for each value.
 * - Redis: `run COMMAND`, `batch COMMAND…`, `transaction COMMAND…`; `hear CHANNEL TEXT` subscribes and publishes.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { createInterface } from 'node:readline'
import { afterAll, beforeAll, type TestContext, vi } from 'vitest'
import type { FaultValues } from '@shared/plan/plan'
import type { Speaks } from '@shared/protocols/protocols'
import { programsOf } from '../../../src-main/applications/loading/located'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { driversFolder } from '../../runner/drivers.mjs'
import { newFolder } from '../../folder'
import { tapped } from '../../unit/tap/tapped'
import { until } from '../../until'
import { withStores } from '../engine/stores'

export type Language = 'node' | 'python' | 'java' | 'go'
export type Order = (...fields: (string | number)[]) => Promise<string>

export const sourceOf = (file: string): string => inRoot('test/services/drivers', file)
export const libsOf = (language: Language): string => join(driversFolder(language), 'libs')

export const COMMANDS: Record<Language, string[]> = {
  node: [process.execPath, sourceOf('drivers.mjs')],
  python: ['env', `PYTHONPATH=${libsOf('python')}`, 'python3', sourceOf('drivers.py')],
  java: ['java', '-XX:TieredStopAtLevel=1', '-cp', join(libsOf('java'), '*'), sourceOf('Drivers.java')],
  go: [join(driversFolder('go'), 'bin', 'drivers')],
}

/** Returns a function that gives a test the program of a language. Each is started once for a file. */
export function programs(
  commands: Partial<typeof COMMANDS> = COMMANDS,
): (language: Language, context: TestContext) => Order {
  const running = new Map<Language, { child: ChildProcessWithoutNullStreams; order: Order }>()
  afterAll(() => running.forEach(({ child }) => child.kill('SIGKILL')))
  return (language, { skip }) => {
    skip(language !== 'node' && !existsSync(driversFolder(language)), `the set-up has no drivers for ${language}`)
    if (!running.has(language)) running.set(language, started(commands[language]!))
    return running.get(language)!.order
  }
}

function started([program, ...args]: string[]) {
  const child = spawn(program!, args)
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
  let complaints = ''
  child.stderr.on('data', (chunk: Buffer) => (complaints += chunk))
  const order: Order = async (...fields) => {
    child.stdin.write(`${fields.join('\t')}\n`)
    const { done, value } = await lines.next()
    if (done) throw new Error(`${program} has exited: ${complaints}`)
    return value.trim()
  }
  return { child, order }
}

/**
 * Runs a part for the tests of this suite. Returns a function that gives a test its port, or skips the test.
 *
 * @param part may be followed by further keys of the service
 * @param build the program to use, and its folder
 */
export function server(part: string, build?: [program: string, folder: string]): (context: TestContext) => number {
  const home = newFolder()
  const text = `system: 1
name: Server
requests: { view: { to: web, http: GET / } }
services: { web: { answers: { GET /: 200 } }, db: { use: ${part} } }
`
  let port: number | null = null
  beforeAll(async () => {
    if (build && !findOnPath(...build)) return
    if (build) vi.stubEnv('PATH', [build[1], '/usr/bin', '/bin'].join(delimiter))
    try {
      if (!isInstalled(part.split(',')[0]!)) return
      const [ready, over] = [Promise.withResolvers<number>(), Promise.withResolvers<void>()]
      const stopped = withStores(home, text, ({ cluster }) => (ready.resolve(cluster.node('db').http), over.promise))
      port = await Promise.race([ready.promise, stopped.then(() => null)])
      return () => (over.resolve(), stopped)
    } finally {
      vi.unstubAllEnvs()
    }
  })
  return ({ skip }) => port ?? skip(`${build?.[0] ?? part} is not installed`)
}

function isInstalled(part: string): boolean {
  try {
    programsOf(part)
    return true
  } catch {
    return false
  }
}

/** Starts a tap in front of a server. */
export async function tapBefore(port: number, speaks: Speaks) {
  const tap = await tapped([port], speaks)
  const hitCalls = () => tap.calls.filter(({ fault }) => fault !== undefined)
  return {
    ...tap,
    /** Hits the next call that fits, in place of the fault before. */
    once: (fault: string, values: FaultValues) =>
      tap.order({
        type: 'hook',
        proxy: 'web-pay1',
        id: 'f',
        hook: { fault, values: { first: 1, ...values }, seed: 1 },
      }),
    /** Resolves with the calls since the last time, as `name`, `name: error`, `name: empty` or `name: cut`. */
    async taken(): Promise<string[]> {
      await tap.order({ type: 'waiting' })
      return tap.calls.splice(0).map(({ request, ending, error, isEmpty }) => {
        const outcome = error ?? (isEmpty ? 'empty' : ending === 'answered' ? undefined : ending)
        return [request, outcome].filter(Boolean).join(': ')
      })
    },
    /** Waits until the fault has left a connection silent, and resets it. */
    async endSilence(): Promise<void> {
      const before = hitCalls().length
      await until('the silence', async () => {
        await tap.order({ type: 'disarm' })
        return hitCalls().length > before
      })
    },
    lostAnswers: () => hitCalls().map(({ lostAnswer }) => lostAnswer),
    unread: () => tap.counts['web-pay1']?.unread ?? 0,
  }
}
