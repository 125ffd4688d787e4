/**
 * Two faults of one kind in the same node: each is measured without the other. The tests write the reports of the node
 * by hand.
 */
import { describe, expect, it } from 'vitest'
import type { FaultKind } from '@shared/plan/faults'
import type { InnerSample } from '@shared/run/records/event'
import type { Failpoint } from '@shared/plan/faults/failpoint'
import { freshNode, remember } from '../../../src-main/cluster/node-process'
import { observerOf } from '../../../src-main/faults'
import type { FaultObservation } from '../../../src-main/faults/fault'

const REPORT_NS = 200e6
const MIB = 1024 * 1024

interface Timed {
  id: string
  failpoint: Failpoint
  fromS: number
  toS: number
}

/** Returns what the observer reports at the end of a fault, whose node reported `sampleAt` until then. */
function observe(
  kind: FaultKind,
  values: object,
  own: Timed,
  other: Timed,
  sampleAt: (atS: number) => Partial<InnerSample>,
) {
  const node = freshNode('n1', { http: 1, peer: 2, client: 3 }, true)
  node.failpointTimes = [other, own].map(({ id, failpoint, fromS, toS }) => ({
    fault: id,
    failpoint,
    setNs: fromS * 1e9,
    endedNs: toS * 1e9,
  }))
  for (let atNs = REPORT_NS; atNs < own.toS * 1e9; atNs += REPORT_NS)
    remember(node, { atNs, boot: 'a', commit: 1, ...sampleAt(atNs / 1e9) } as InnerSample)
  const observation = {
    id: own.id,
    cluster: { node: () => node, clock: { startedWallMs: 0 } },
    drawn: { nodes: ['n1'], links: [], clients: [], groups: [], roles: {} },
    values,
    requestedNs: own.fromS * 1e9,
    acknowledgedNs: own.fromS * 1e9,
    untilNs: own.toS * 1e9,
  } as unknown as FaultObservation
  const { isThere, size } = observerOf(kind)
  return { there: isThere(observation), size: size!(observation) }
}

const isDuring = ({ fromS, toS }: Timed, atS: number): boolean => atS > fromS && atS <= toS

describe('a slow fsync', () => {
  const slow = (id: string, delayMs: number, fromS: number, toS: number): Timed => ({
    id,
    failpoint: { kind: 'fsync-slow', delayMs, growMsPerS: 0 },
    fromS,
    toS,
  })

  /** One fsync per report, which takes 2 ms without a fault. */
  const observeBeside = (own: Timed, other: Timed) => {
    let fsyncMsSum = 0
    const delayMs = ({ failpoint }: Timed): number => ('delayMs' in failpoint ? failpoint.delayMs : 0)
    return observe('fsync-slow', { delay: delayMs(own), grow: 0 }, own, other, (atS) => {
      fsyncMsSum += 2 + [own, other].reduce((sum, fault) => sum + (isDuring(fault, atS) ? delayMs(fault) : 0), 0)
      return { fsyncs: Math.round(atS * 5), fsyncMsSum, fsyncPendingMs: 0 }
    })
  }

  it.each([
    ['that follows a longer one', slow('b', 50, 6, 10), slow('a', 400, 1, 6)],
    ['that begins during another', slow('b', 80, 4, 10), slow('a', 100, 1, 7)],
    ['during which another begins', slow('a', 100, 1, 7), slow('b', 80, 4, 10)],
  ])('%s has its own size', (_, own, other) => {
    const { there, size } = observeBeside(own, other)
    expect(there).not.toBeNull()
    expect(size!.seen).toBeCloseTo(size!.asked)
  })
})

it('memory that is allocated while other memory is released has its own size', () => {
  const memory = (id: string, mib: number, fromS: number, toS: number): Timed => ({
    id,
    failpoint: { kind: 'memory', bytes: mib * MIB },
    fromS,
    toS,
  })
  const [own, other] = [memory('b', 100, 5, 12), memory('a', 300, 1, 7)]
  const { there, size } = observe('memory', { size: 100 * MIB }, own, other, (atS) => ({
    rssBytes: (80 + (isDuring(own, atS) ? 100 : 0) + (isDuring(other, atS) ? 300 : 0)) * MIB,
  }))
  expect(there).toBe('n1 uses 100 MiB more than before')
  expect(size).toMatchObject({ asked: 100, seen: 100 })
})

it('a clock that two faults set in opposite directions has both sizes', () => {
  const step = (id: string, stepMs: number, fromS: number, toS: number): Timed => ({
    id,
    failpoint: { kind: 'clock-step', stepMs },
    fromS,
    toS,
  })
  const [ahead, behind] = [step('a', 5_000, 0.9, 9), step('b', -3_000, 2.9, 8)]
  const wallAt = (atS: number) => ({
    wallMs: atS * 1_000 + (isDuring(ahead, atS) ? 5_000 : 0) - (isDuring(behind, atS) ? 3_000 : 0),
  })
  for (const [own, other, stepMs] of [
    [ahead, behind, 5_000],
    [behind, ahead, -3_000],
  ] as const) {
    const { size } = observe('clock-step', { step: stepMs }, own, other, wallAt)
    expect(size!.seen).toBeCloseTo(stepMs)
    expect(size).not.toHaveProperty('isWeaker')
  }
})
