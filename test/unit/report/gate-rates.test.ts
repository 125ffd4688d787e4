/**
 * How often a gate is wrong, from recorded runs. The handbook states the rates that
 * `FAULTLINE_GATES=10000 npm run test:unit gate-rates` prints.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import type { Tolerance } from '@shared/run/studies/gate'
import { drawnGates } from '../../bench/gate/draw'

const recorded = <Name extends string>(file: string): Record<Name, Report[]> =>
  JSON.parse(readFileSync(new URL(`../../bench/gate/${file}`, import.meta.url), 'utf8')) as Record<Name, Report[]>
const { unchanged, slower } = recorded<'unchanged' | 'slower'>('runs.json')
const requests = recorded<'first' | 'second' | 'third' | 'slower'>('requests.json')
const sessions = [...requests.first, ...requests.second, ...requests.third]

const WANTED = process.env['FAULTLINE_GATES']
const GATES = Number(WANTED ?? 1_000)

function drawn(before: Report[], now: Report[], tolerance?: Partial<Tolerance>): ReturnType<typeof drawnGates> {
  const found = drawnGates(before, now, GATES, { baseline: 20, gate: 5 }, tolerance)
  if (WANTED) process.stdout.write(`${expect.getState().currentTestName}: ${JSON.stringify({ tolerance, ...found })}\n`)
  return found
}

it('at most one gate in 100 fails an unchanged plan, and few have no answer', () => {
  const { failed, open } = drawn(unchanged, unchanged)
  expect(failed).toBeLessThanOrEqual(GATES / 100)
  expect(open).toBeLessThanOrEqual(GATES / 20)
})

it('at least 19 gates in 20 fail a plan whose failover takes twice as long, although it meets its limits', () => {
  expect(slower.flatMap(({ expectations }) => expectations).filter(({ held }) => !held).length).toBeLessThan(
    slower.length / 10,
  )
  expect(drawn(unchanged, slower).failed).toBeGreaterThanOrEqual(0.95 * GATES)
})

it('at most one gate in 50 fails fast requests that are unchanged', () => {
  expect(drawn(sessions, sessions).failed).toBeLessThanOrEqual(GATES / 50)
})

it('at least 19 gates in 20 fail fast requests on a network that is 5 ms slower', () => {
  expect(drawn(sessions, requests.slower).failed).toBeGreaterThanOrEqual(0.95 * GATES)
})

it('a busier computer looks like slower requests, unless the least difference allows for it', () => {
  const tolerance = { least: { 'latency.p50': 15, 'latency.p99': 100 } }
  expect(drawn(requests.first, requests.second).failed).toBeGreaterThan(GATES / 2)
  expect(drawn(requests.first, requests.second, tolerance).failed).toBeLessThanOrEqual(GATES / 100)
  expect(drawn(requests.first, requests.slower, tolerance).failed).toBeGreaterThanOrEqual(0.95 * GATES)
})
