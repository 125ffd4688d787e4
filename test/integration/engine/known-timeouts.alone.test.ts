/**
 * Holds `faultline timeouts` against real clients whose timeouts and retries are known from their source, and against
 * the traps and mistakes beside them. Counts and flags must be exact. A tapped time may be late, but not early.
 */
import { existsSync } from 'node:fs'
import { describe, it, type TestContext, vi } from 'vitest'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { driversFolder } from '../../runner/drivers.mjs'
import { compareFigures, compareFlags, descriptionOf, portsOf, SYSTEMS, tabulate } from '../../services/timeouts/truth'
import { until } from '../../until'
import { isInstalled, type RunningCommand, Sandbox } from './command-line'

/** A busy computer delays a client's timer, and the tap's note of it. */
const LATE_MS = 400
const EARLY_CONNECT_MS = 150

const hasRedis = isInstalled('valkey-server') || isInstalled('redis-server')
const hasLibraries = (language: 'node' | 'python' | 'java'): boolean => existsSync(driversFolder(language))
const NEEDS: Record<string, boolean[]> = {
  node: [hasLibraries('node'), hasRedis, isInstalled('postgres')],
  python: [hasLibraries('python'), hasRedis],
  'go-java': [isInstalled('go'), hasLibraries('java'), isInstalled('postgres')],
  nginx: [isInstalled('nginx')],
  traps: [hasLibraries('node'), hasRedis],
  deadlines: [hasLibraries('node')],
}

// Most of the time they wait, so four run side by side.
vi.setConfig({ maxConcurrency: 4 })

const SLOW = ['node', 'traps', 'mistakes', 'lookalikes']
/** These take minutes, so only the bench runs them. unit/judge/recorded-timeouts.test.ts judges records of them. */
const BENCH_ONLY = ['grpc', 'deadlines-go-python', 'amqp', 'mongodb']
const GROUPS = { slow: SLOW, quick: SYSTEMS.filter((system) => ![...SLOW, ...BENCH_ONLY].includes(system)) }

describe.each(Object.entries(GROUPS))('the %s systems', (_group, systems) => {
  it.concurrent.for(systems)('measures the known timeouts of %s', { timeout: 300_000 }, measure)
})

/** Each starts when the one before it is up. Several starts at once stall the lab on two cores, which makes a run invalid. */
let lastStart: Promise<unknown> = Promise.resolve()

function startInTurn(sandbox: Sandbox, words: string[], env: Record<string, string>): Promise<RunningCommand> {
  const started = lastStart.then(async () => {
    const going = sandbox.start(words, env)
    await until(
      'the system is up',
      () => going.stderr().includes('Phase faults begins') || going.child.exitCode !== null,
      120_000,
    )
    return going
  })
  lastStart = started.catch(() => undefined)
  return started
}

async function measure(system: string, context: TestContext): Promise<void> {
  context.skip(NEEDS[system]?.includes(false) ?? false, 'a server or a library of this system is not installed')
  const sandbox = new Sandbox()
  context.onTestFinished(() => sandbox.close())

  const words = ['timeouts', descriptionOf(system), '--longest', '4s', '--trust', '--json', '--verbose']
  const { code, stdout, stderr } = await (
    await startInTurn(sandbox, words, {
      FAULTLINE_PORTS: portsOf(
        system,
        Object.values(GROUPS).find((group) => group.includes(system))!,
      ),
    })
  ).ended

  context.expect(code, stderr).toBe(0)
  const result = JSON.parse(stdout) as Timeouts
  const figures = [
    ...compareFigures(system, result.links, {
      longestMs: result.longest_ms,
      lateMs: LATE_MS,
      earlyConnectMs: EARLY_CONNECT_MS,
    }),
    ...compareFlags(system, result),
  ]
  const wrong = figures.filter(({ isRight }) => !isRight)
  context.expect(wrong.length, tabulate(wrong)).toBe(0)
}
