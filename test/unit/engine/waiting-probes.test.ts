/** Effects that take nearly as long as their fault, or longer, show in unfinished probes. */
import { afterEach, describe, expect, it } from 'vitest'
import type { FaultObservation } from '../../../src-main/faults/fault'
import { ownDelays, probesOf, waitsOn } from '../../../src-main/faults/probed'
import { type Outcome, type Probe, Prober } from '../../../src-main/lab/probes/prober'

/** A probe without a response. It ends when it is aborted. */
const unanswered: Probe = {
  target: 'client-n1',
  everyMs: 1,
  take: (signal) =>
    new Promise<Outcome>((resolve) => signal.addEventListener('abort', () => resolve({ failure: 'closed' }))),
}

describe('a slow probe', () => {
  let nowMs = 0
  const prober = new Prober(() => nowMs * 1e6)
  afterEach(() => prober.stop())

  it.each([
    [0, 1],
    [4, 5],
    [5_000, 20],
  ])('starts again before it ends, up to a limit: %i ms, %i at a time', async (takesMs, atOnce) => {
    nowMs = 10
    const context = {
      cluster: { node: () => ({ client: 1 }), system: { clients: {} } },
      drawn: { links: [], clients: ['n1'] },
      values: {},
    } as unknown as FaultObservation
    prober.start('late', probesOf(context, { onLink: () => unanswered, onClientPath: () => unanswered }, takesMs))
    await expect.poll(() => prober.waitingMs('late', 'client-n1', 0).length).toBe(atOnce)
    nowMs = 60
    expect(prober.waitingMs('late', 'client-n1', 0)).toEqual(Array.from({ length: atOnce }, () => 50))
    expect(prober.waitingMs('late', 'client-n1', 20e6)).toEqual([])
  })
})

describe('unfinished probes', () => {
  const seen = (takesMs: number, waitingMs: number[], state = 'running'): string | null =>
    waitsOn('client-n1', takesMs, {
      cluster: { node: () => ({ state }) },
      drawn: { clients: ['n1'] },
      acknowledgedNs: 0,
      untilNs: 9e9,
      waitingMs: () => waitingMs,
    } as unknown as FaultObservation)

  it.each([
    ['a delay of 5 s in a fault of 9 s', 5_000, [3_100, 3_050]],
    ['a delay that is longer than the fault', 60_000, [5_600, 5_500]],
  ])('show %s', (_, takesMs, waitingMs) => {
    expect(seen(takesMs, waitingMs)).toMatch(/^client-n1: no response for \d+ ms$/)
  })

  it.each([
    ['one of them alone', 5_000, [3_100, 200], 'running'],
    ['less than a busy machine makes them wait', 50, [200, 190], 'running'],
    ['a node that is stopped', 5_000, [3_100, 3_050], 'paused'],
  ])('show nothing with %s', (_, takesMs, waitingMs, state) => {
    expect(seen(takesMs, waitingMs, state)).toBeNull()
  })
})

it('the delay of a fault excludes other delays, and is unknown while these change', () => {
  const reading = (atNs: number) => ({ target: 'n1->n2', atNs, value: 150, failure: null })
  const besideMs = (_: string, fromNs: number): number | null => (fromNs < 5 ? 100 : null)
  expect(ownDelays([reading(1), reading(9)], { besideMs })).toEqual([{ ...reading(1), value: 50 }])
})
