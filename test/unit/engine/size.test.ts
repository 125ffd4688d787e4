/** Which measured sizes mark a fault as weaker than configured. */
import { expect, it } from 'vitest'
import type { NodeSample } from '@shared/run/records/event'
import { observerOf } from '../../../src-main/faults'
import { medianSizeOf, type FaultObservation, sizeOf } from '../../../src-main/faults/fault'

const many = (value: number): number[] => Array.from({ length: 40 }, (_, index) => value + (index % 2) / 10)

it.each([
  ['half of a delay', medianSizeOf('delay', 50, many(25), 'ms', 0), true],
  ['a delay that is a little short', medianSizeOf('delay', 50, many(48), 'ms', 0), false],
  ['a longer delay', medianSizeOf('delay', 50, many(90), 'ms', 0), false],
  ['a delay of a few ms, within the error of a round trip', medianSizeOf('delay', 5, many(2), 'ms', 0), false],
  ['half of a delay, in a single reading', medianSizeOf('delay', 5_000, [2_400], 'ms', 0), true],
  ['a link that lets through twice as much', sizeOf('throughput', 100, many(200), 'KB/s', Infinity), true],
  ['a link that lets through less', sizeOf('throughput', 100, many(50), 'KB/s', Infinity), false],
  ['a clock that is set back by half as much', sizeOf('offset', -5_000, many(-2_500), 'ms', 0), true],
  ['timers that are slowed less', sizeOf('rate', 0.5, many(0.8), 'x', 1), true],
  ['a size that can’t tell', sizeOf('bytes per read', 64, many(20), 'B'), false],
])('%s', (_, size, isWeaker) => {
  expect(size!.isWeaker === true).toBe(isWeaker)
})

it.each([
  ['2 of 60, which can be chance', 2, 60, false],
  ['50 of 1,000', 50, 1_000, true],
])('a loss of 10 %% that lost %s', (_, gaps, frames, isWeaker) => {
  const reportOf = (atNs: number, lost: number, sent: number) =>
    ({
      atNs,
      boot: 'a',
      links: [{ peer: 'n1', received: sent - lost, duplicates: 0, gaps: lost }],
    }) as unknown as NodeSample
  const node = { state: 'running', history: [reportOf(1, 0, 0), reportOf(2, gaps, frames)] }
  const observation = {
    cluster: { node: () => node },
    drawn: { links: [{ from: 'n1', to: 'n2' }] },
    values: { share: 0.1 },
    acknowledgedNs: 0,
  } as unknown as FaultObservation
  expect(observerOf('loss').size!(observation)!.isWeaker === true).toBe(isWeaker)
})
