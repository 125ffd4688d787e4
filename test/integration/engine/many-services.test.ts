/** The largest system that a description can have. `bench/many-services.mjs` measures it, also as containers. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { TrialStep } from '@shared/descriptions/trial'
import { writeSystem } from '../../services/many/system.mjs'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

const tried = (count: number, ...more: string[]) =>
  sandbox.run('system', 'try', writeSystem(join(sandbox.dir, `${count}`), count, 'processes'), '--trust', ...more)

it('30 services start, and a request uses all their 45 links', { timeout: 180_000 }, async () => {
  const { code, stdout } = await tried(30, '--json')
  const { steps } = JSON.parse(stdout) as { steps: TrialStep[] }
  const passed = (kind: string): number => steps.filter(({ step, ok }) => step === kind && ok).length
  expect([code, passed('ready'), passed('link')]).toEqual([0, 30, 45])
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})

it('31 services are refused with the limit', async () => {
  const { code, stderr } = await tried(31)
  expect(code).not.toBe(0)
  expect(stderr.match(/error: .*/g)).toEqual(['error: services: a description can have at most 30 services'])
})
