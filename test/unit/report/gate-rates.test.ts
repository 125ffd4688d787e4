/** How often a gate is wrong, from recorded runs of one plan beside a busy core. The handbook states these rates. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { drawnGates } from '../../bench/gate/draw'

const { unchanged, slower } = JSON.parse(
  readFileSync(new URL('../../bench/gate/runs.json', import.meta.url), 'utf8'),
) as Record<'unchanged' | 'slower', Report[]>
const GATES = 1_000
const size = { baseline: 20, gate: 5 }

it('at most one gate in 100 fails an unchanged plan, and few have no answer', () => {
  const { failed, open } = drawnGates(unchanged, unchanged, GATES, size)
  expect(failed).toBeLessThanOrEqual(GATES / 100)
  expect(open).toBeLessThanOrEqual(GATES / 20)
})

it('at least 19 gates in 20 fail a plan whose failover takes twice as long, although it meets its limits', () => {
  expect(slower.flatMap(({ expectations }) => expectations).filter(({ held }) => !held).length).toBeLessThan(
    slower.length / 10,
  )
  expect(drawnGates(unchanged, slower, GATES, size).failed).toBeGreaterThanOrEqual(0.95 * GATES)
})
