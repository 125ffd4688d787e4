/** The arithmetic of the benchmark that compares runs with and without the lab. */
import { describe, expect, it } from 'vitest'
import { agree, figuresOf } from '../../bench/control/figures.mjs'
import { rowsOf, withRows } from '../../bench/control/table.mjs'

const put = (dueMs: number, outcome: string, tookMs = 1) => ({
  op: 'put',
  outcome,
  intended_ns: dueMs * 1e6,
  end_ns: outcome === 'unknown' ? null : (dueMs + tookMs) * 1e6,
})

it('an outage lasts until the last bad request before the restart, and errors count until the next kill', () => {
  const faults = [
    { requested_ms: 1_000, undone_ms: 3_000 },
    { requested_ms: 5_000, undone_ms: 7_000 },
  ]
  const history = [
    put(200, 'fail'),
    put(995, 'unknown'),
    put(1_200, 'fail'),
    put(1_400, 'ok', 900),
    put(3_100, 'fail'),
    put(5_100, 'ok'),
  ]
  expect(figuresOf({ faults, lost_writes: 4 }, history)).toEqual({ outageMs: [400, 0], errors: [3, 0], lost: [4] })
})

describe('two sets of figures', () => {
  const without = [180, 200, 210, 250, 270, 300]
  it('agree if they differ as the runs without the lab do', () => {
    expect(agree([190, 220, 240, 260, 280, 330], without, 20)).toBe(true)
  })
  it('disagree if the lab invents losses', () => {
    expect(agree([293, 280, 301], [0, 0, 0], 0)).toBe(false)
  })
  it('disagree if most runs in the lab are distorted, although some are not', () => {
    expect(agree([200, 230, 3_050, 3_070, 3_070, 3_100], without, 20)).toBe(false)
  })
  it('disagree if only one of them was measured', () => {
    expect(agree([], [0], 0)).toBe(false)
  })
})

it('new rows replace those of their system, keep the others, and name what differs', () => {
  const side = (errors: number) => ({ outageMs: [1_200, 1_000, 1_100], errors: [errors], lost: [] })
  const rows = (system: string, errors: number) => rowsOf(system, { withLab: side(errors), without: side(0) })
  const first = withRows(
    'a\n<!-- begin control -->\n<!-- end control -->\nz',
    [...rows('x', 0), ...rows('y', 0)],
    ['x', 'y'],
  )
  const lines = withRows(first, rows('x', 160), ['x', 'y']).split('\n')
  expect(lines[4]).toContain('| x | with | 3 | 1,100 (1,000 to 1,200) | 160 | not checked | **no**: errors |')
  expect(lines.slice(6)).toEqual(first.split('\n').slice(6))
})
