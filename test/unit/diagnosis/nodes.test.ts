// Rules about nodes, each tested just above and just below its threshold.
import { describe, expect, it } from 'vitest'
import { causesOf, findingsOf, isOdd, type Odd, trip, watched } from './watched'
import { diagnose } from '../../../src-main/judge/diagnosis/diagnose'

const refused = (lasts: number, boot = 'a'): Odd => ({
  report: (node, second) =>
    node === 'n2' && isOdd(second, lasts) ? null : node === 'n2' && second > 10 ? { boot } : {},
  probe: (node, second) => (node === 'n2' && isOdd(second, lasts) ? { answeredMs: null, cpuMs: null } : {}),
})

it('finds nothing in a healthy cluster', () => {
  expect(diagnose(watched({ seconds: 40 }))).toEqual({ incidents: [] })
})

describe('crash', () => {
  it('is a node that refuses direct connections in three of five seconds', () => {
    expect(findingsOf(refused(3))).toMatchObject([
      { cause: 'crash', nodes: ['n2'], links: [], fromMs: 10_000, foundMs: 13_000 },
    ])
    expect(causesOf(refused(2))).toEqual([])
  })
  it('is confirmed at once by a new process', () => {
    expect(findingsOf(refused(1, 'b'))).toMatchObject([{ cause: 'crash', nodes: ['n2'], foundMs: 12_000 }])
  })
  it('is not reported for a removed member', () => {
    const members = [{ atMs: 9_000, voters: ['n1', 'n3'], outgoing: [], learners: [] }]
    expect(causesOf({ ...refused(6), rest: { members } })).toEqual([])
  })
  it('heads its incident, although a disk was slow just before', () => {
    const crashed = refused(6)
    const report: Odd['report'] = (node, second) =>
      node === 'n1' && isOdd(second + 3, 4) ? { fsyncMsMax: 40 } : crashed.report!(node, second)
    expect(causesOf({ ...crashed, report })).toEqual(['crash', 'slow-disk'])
  })
})

describe('full or broken disk', () => {
  const stoppedWith = (text: string): Odd => ({
    ...refused(5),
    rest: { lastWords: [{ atMs: 10_100, node: 'n2', text }] },
  })
  it('is recognised from the node’s last log line, and not reported as a crash', () => {
    expect(findingsOf(stoppedWith('writing batch 7 failed: ENOSPC: no space left'))).toMatchObject([
      { cause: 'disk-full', nodes: ['n2'], foundMs: 11_000 },
    ])
    expect(causesOf(stoppedWith('writing batch 7 failed: EIO: i/o error'))).toEqual(['disk-error'])
    expect(causesOf(stoppedWith('an entry was lost'))).toEqual(['crash'])
  })
})

describe('stopped process', () => {
  const late = (answeredMs: number | null, cores = 0): Odd => ({
    report: (node, second) => (node === 'n2' && isOdd(second) && answeredMs === null ? null : {}),
    probe: (node, second) =>
      node === 'n2' && second >= 10
        ? {
            ...(isOdd(second) && { answeredMs, isSilent: answeredMs === null }),
            cpuMs: 450 + (second - 9) * cores * 1_000,
          }
        : {},
  })
  it('accepts a connection but takes more than 500 ms to answer', () => {
    expect(findingsOf(late(null))).toMatchObject([{ cause: 'pause', nodes: ['n2'], foundMs: 13_000 }])
    expect(causesOf(late(501))).toEqual(['pause'])
    expect(causesOf(late(500))).toEqual([])
  })
  it('uses no CPU time', () => {
    expect(causesOf(late(null, 0.1))).toEqual([])
  })
  it('is confirmed at once when the same process resumes after a gap as long as its silence', () => {
    const gap = (loopLagMsMax: number, boot = 'a'): Odd => ({
      report: (node, second) =>
        node === 'n2' && second === 10 ? null : node === 'n2' && second === 11 ? { loopLagMsMax, boot } : {},
      probe: (node, second) =>
        node === 'n2' && second >= 10 ? { cpuMs: 500, ...(second === 10 && { answeredMs: null, isSilent: true }) } : {},
    })
    expect(findingsOf(gap(1_400))).toMatchObject([{ cause: 'pause', nodes: ['n2'], foundMs: 12_000 }])
    expect(causesOf(gap(400))).toEqual([])
    expect(causesOf(gap(1_400, 'b'))).toEqual(['crash'])
  })
})

describe('busy processor', () => {
  const busy = (cores: number, loopLagMsMax: number): Odd => ({
    report: (node, second) => (node === 'n3' && isOdd(second) ? { loopLagMsMax } : {}),
    // With a baseline of 0.3 cores, five times as much would exceed one core.
    probe: (node, second) =>
      node === 'n3' ? { cpuMs: second * 300 + Math.max(0, Math.min(second, 16) - 9) * (cores - 0.3) * 1_000 } : {},
  })
  it('uses 0.9 of a core while the event loop is delayed by 50 ms', () => {
    expect(findingsOf(busy(0.91, 50))).toMatchObject([{ cause: 'cpu', nodes: ['n3'] }])
    expect(causesOf(busy(0.85, 50))).toEqual([])
    expect(causesOf(busy(0.91, 49))).toEqual([])
  })
})

describe('slow machine', () => {
  /** the event loops of these nodes are delayed by 7 ms (baseline 2 ms), and fsyncs are slow on all nodes */
  const late = (nodes: readonly string[], loopLagMsMax = 7): Odd => ({
    report: (node, second) =>
      isOdd(second) ? { fsyncMsMax: 12, loopLagMsMax: nodes.includes(node) ? loopLagMsMax : 2 } : {},
  })
  it('delays most event loops at the same time, and explains slow fsyncs', () => {
    expect(findingsOf(late(['n1', 'n2']))).toMatchObject([
      { cause: 'machine', nodes: [], links: [], evidence: [{ value: 7, usual: 2 }, {}] },
    ])
    expect(causesOf(late(['n1', 'n2'], 6.9))).toEqual(['slow-disk'])
    expect(causesOf(late(['n1']))).toEqual(['slow-disk'])
  })
  it('is not reported if the load has grown', () => {
    const { requests } = watched({})
    const asked = (times: number): Odd => ({
      ...late(['n1', 'n2', 'n3']),
      rest: {
        requests: [...requests].flatMap((one) =>
          isOdd(Math.floor(one.dueMs / 1_000)) ? Array.from({ length: times }, () => one) : [one],
        ),
      },
    })
    expect(causesOf(asked(2))).toEqual(['slow-disk'])
    expect(causesOf(asked(1))).toEqual(['machine'])
  })
  it('replaces a finding of slow disks from just before most event loops were delayed', () => {
    const slows: Odd = {
      report: (_node, second) => (isOdd(second, 9) ? { fsyncMsMax: 12, loopLagMsMax: second < 13 ? 2 : 7 } : {}),
    }
    expect(causesOf(slows)).toEqual(['machine'])
  })
  it('doesn’t hide a partition', () => {
    const cut: Odd = {
      ...late(['n1', 'n2', 'n3']),
      link: (node, peer, second) =>
        isOdd(second) && node === 'n3' && peer === 'n1' ? { silentMs: 800, readings: null } : {},
    }
    expect(causesOf(cut)).toEqual(['machine', 'partition'])
  })
})

describe('slow disk', () => {
  const slow = (fsyncMsMax: number, loopLagMsMax = 2): Odd => ({
    report: (node, second) => (node === 'n1' && isOdd(second) ? { fsyncMsMax, loopLagMsMax } : {}),
  })
  it('takes ten times its baseline for an fsync, and at least 10 ms', () => {
    expect(findingsOf(slow(10))).toMatchObject([
      { cause: 'slow-disk', nodes: ['n1'], evidence: [{ value: 10, usual: 1, unit: 'ms' }, {}] },
    ])
    expect(causesOf(slow(9.9))).toEqual([])
  })
  it('is compared with its own baseline', () => {
    const usually2 = (fsyncMsMax: number): Odd => ({
      report: (node, second) => ({ fsyncMsMax: node === 'n1' && isOdd(second) ? fsyncMsMax : 4 }),
    })
    expect(causesOf(usually2(20))).toEqual(['slow-disk'])
    expect(causesOf(usually2(19.9))).toEqual([])
  })
  it('has a higher mean too: a single slow fsync among many is normal on a busy machine', () => {
    const oneOf = (meanMs: number): Odd => ({
      report: (node, second) => ({
        fsyncs: 10 * second,
        fsyncMsSum: 10 * (second + (node === 'n1' ? (meanMs - 1) * Math.max(0, second - 9) : 0)),
        ...(node === 'n1' && isOdd(second, 9) && { fsyncMsMax: 40 }),
      }),
    })
    expect(causesOf(oneOf(3))).toEqual(['slow-disk'])
    expect(causesOf(oneOf(2.9))).toEqual([])
  })
  it('is not reported if the event loop is delayed', () => {
    expect(causesOf(slow(30, 50))).toEqual([])
  })
  it('doesn’t explain delays on its node’s links', () => {
    const both: Odd = {
      ...slow(30),
      link: (node, peer, second) => (isOdd(second) && [node, peer].includes('n1') ? { readings: trip(40) } : {}),
    }
    expect(causesOf(both).toSorted()).toEqual(['latency', 'slow-disk'])
  })
  it('can be one whose fsync never completes', () => {
    expect(
      causesOf({
        report: (node, second) => (node === 'n1' && isOdd(second) ? { fsyncPendingMs: 400, fsyncMsMax: 0 } : {}),
      }),
    ).toEqual(['slow-disk'])
  })
})
