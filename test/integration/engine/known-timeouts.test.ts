/**
 * Holds `faultline timeouts` against real clients whose timeouts and retries are known from their source, and against
 * the traps and mistakes beside them. Counts and flags must be exact. A tapped time may be late, but not early.
 */
import { existsSync } from 'node:fs'
import { it } from 'vitest'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { driversFolder } from '../../runner/drivers.mjs'
import { compareFigures, compareFlags, descriptionOf, portsOf, SYSTEMS, tabulate } from '../../services/timeouts/truth'
import { isInstalled, Sandbox } from './command-line'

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
}

it.concurrent.for(SYSTEMS)('measures the known timeouts of %s', { timeout: 300_000 }, async (system, context) => {
  context.skip(NEEDS[system]?.includes(false) ?? false, 'a server or a library of this system is not installed')
  const sandbox = new Sandbox()
  context.onTestFinished(() => sandbox.close())

  const words = ['timeouts', descriptionOf(system), '--longest', '4s', '--trust', '--json']
  const { code, stdout, stderr } = await sandbox.start(words, { FAULTLINE_PORTS: portsOf(system) }).ended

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
})
