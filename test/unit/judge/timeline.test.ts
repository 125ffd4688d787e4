import { describe, expect, it } from 'vitest'
import { logLines } from '@shared/result/words/events'
import type { RunEvent } from '@shared/run/records/event'
import { judge } from '../../../src-main/judge/judge'
import { REFUSED, TOTAL_MS, atNs, crash, fault, load, plan, records, role } from './run'

const timeline = (parts: Parameters<typeof records>[0], more: Parameters<typeof plan>[0] = {}) =>
  judge(records(parts), plan(more)).timeline
/** those after five started nodes */
const texts = (events: RunEvent[]) =>
  logLines(timeline({ events }).log)
    .map(({ text }) => text)
    .slice(5)

it('starts and ends with the load, and has the planned phases', () => {
  expect(timeline({})).toMatchObject({
    fromMs: 0,
    toMs: 50_000,
    phases: [
      { phase: 'warmup', fromMs: 0, toMs: 5_000 },
      { phase: 'baseline', fromMs: 5_000, toMs: 15_000 },
      { phase: 'faults', fromMs: 15_000, toMs: 35_000 },
      { phase: 'recovery', fromMs: 35_000, toMs: 50_000 },
    ],
  })
})

it('a fault that is undone after the load ended is shown until then', () => {
  const events = fault('a', { requested: 17_000, acknowledged: 17_010, observed: 17_030, undone: TOTAL_MS + 400 })
  expect(timeline({ events }, { timeline: [crash('a', 2_000)] }).faults[0]!.effective).toEqual([17_010, TOTAL_MS])
})

it('a fault has a planned and an effective interval', () => {
  const events = fault('a', { requested: 17_000, acknowledged: 17_010, observed: 17_030, undone: 22_100 })
  const built = timeline({ events }, { timeline: [crash('a', 2_000), crash('b', 10_000, null)] })
  expect(built.faults).toEqual([
    {
      id: 'a',
      fault: 'crash',
      family: 'process',
      targets: ['n1'],
      planned: [17_000, 22_000],
      effective: [17_010, 22_100],
    },
    { id: 'b', fault: 'crash', family: 'process', targets: ['leader'], planned: [25_000, 35_000], effective: null },
  ])
})

describe('bins', () => {
  it('add up to all requests, each in the bin in which it was due', () => {
    const { bins } = timeline({ operations: load((_, ms) => (ms >= 20_000 && ms < 20_050 ? REFUSED : {})) })
    const sum = (counts: number[]) => counts.reduce((a, b) => a + b, 0)
    // 50 s in at most 600 bins: 100 ms
    expect([bins.widthMs, bins.startMs.length]).toEqual([100, 500])
    expect([sum(bins.ok), sum(bins.fail), sum(bins.unknown)]).toEqual([4_995, 5, 0])
    expect([bins.startMs[200], bins.ok[200], bins.fail[200]]).toEqual([20_000, 5, 5])
  })

  it('availability covers the window before the end of the bin', () => {
    const built = timeline({ operations: load((_, ms) => (ms >= 20_000 && ms < 20_050 ? REFUSED : {})) })
    expect(built.availabilityWindowMs).toBe(1_000)
    // 5 bad of the 100 in [19 100, 20 100) … [20 000, 21 000)
    expect([199, 200, 209, 210].map((bin) => built.bins.availability[bin])).toEqual([1, 0.95, 0.95, 1])
  })

  it('there is no value without requests, not zero', () => {
    const { bins } = timeline({ operations: load((_, ms) => (ms >= 20_000 && ms < 22_000 ? null : {})) })
    expect([bins.ok[215], bins.p50[215], bins.max[215]]).toEqual([0, null, null])
    expect([bins.availability[205], bins.availability[215]]).toEqual([1, null])
  })

  it('a P99 never exceeds the maximum of the same bin, because both cover the same window', () => {
    // 20 of the 100 requests a second are slow, all of them in one bin
    const { bins } = timeline({
      operations: load((operation, ms) => (ms % 1_000 < 200 ? { settled_ns: operation.intended_ns + 31e6 } : {})),
    })
    const beyond = bins.startMs.filter(
      (_, bin) => (bins.p99[bin] ?? 0) > (bins.max[bin] ?? 0) || (bins.p50[bin] ?? 0) > (bins.p99[bin] ?? Infinity),
    )
    expect(beyond).toEqual([])
    expect(bins.p99[250]).toBe(31)
  })

  it('are never more than 600', () => {
    const phases = { warmupMs: 0, baselineMs: 600_000, faultsMs: 0, recoveryMs: 0 }
    const { bins } = timeline(
      { operations: load(() => ({}), 600_000), closing: { endedNs: atNs(601_000) } },
      { phases },
    )
    expect([bins.widthMs, bins.startMs.length]).toEqual([1_000, 600])
  })
})

describe('the log', () => {
  it('describes each event in a sentence', () => {
    expect(
      texts([
        role(-500, 'n1', 'leader', 1, 'n1'),
        { kind: 'load-start', atNs: atNs(0) },
        { kind: 'phase', atNs: atNs(0), phase: 'warmup' },
        ...fault('crash-1', { acknowledged: 17_000 }),
        { kind: 'node-exited', atNs: atNs(17_001), node: 'n1', pid: 9, code: null, signal: 'SIGKILL', expected: true },
        { kind: 'campaign', atNs: atNs(17_200), node: 'n2', term: 2, pre: true },
        role(17_300, 'n3', 'follower', 2, 'n2'),
        { kind: 'truncated', atNs: atNs(18_000), node: 'n1', fromIndex: 7, toIndex: 9, term: 2 },
        { kind: 'guard', atNs: atNs(19_000), when: 'availability < 20% for 20s', observed: 0.125 },
        { kind: 'cleanup', atNs: atNs(51_000), what: 'toxics removed', ok: false, detail: 'Toxiproxy hangs.' },
      ]),
    ).toEqual([
      'n1 is elected leader of term 1.',
      'Load begins.',
      'Phase warmup begins.',
      'The crash of n1 took effect.',
      'n1 was killed (SIGKILL).',
      'n2 checks whether it could win term 2 (PreVote).',
      'n3 follows n2 in term 2.',
      'n1 replaces its uncommitted entries 7 to 9 with the log of term 2.',
      'Guard "availability < 20% for 20s" stops the run (observed 12.50 %).',
      'Clean-up FAILED, expected "toxics removed" (Toxiproxy hangs).',
    ])
  })

  it('has the effect of a fault at its own time, however late it was confirmed', () => {
    const events = [
      ...fault('a', { requested: 17_000, acknowledged: 17_010, observed: 18_500, undone: 20_000 }),
      role(17_300, 'n2', 'leader', 2, 'n2'),
    ]
    const log = logLines(timeline({ events }, { timeline: [crash('a', 2_000)] }).log).filter(
      ({ atMs }) => atMs > 17_000,
    )
    expect(log.map(({ atMs, text }) => [atMs, text])).toEqual([
      [17_010, 'The crash of n1 took effect (confirmed after 1.49 s).'],
      [17_300, 'n2 is elected leader of term 2.'],
      [20_000, 'The crash of n1 has ended.'],
    ])
  })

  it('describes the events of the consensus cores', () => {
    const sets = { voters: ['n1', 'n2', 'n3'], outgoing: [], learners: ['n4'] }
    const changed = { ...sets, voters: ['n1', 'n2', 'n3', 'n4'], outgoing: sets.voters, learners: [] }
    expect(
      texts([
        { kind: 'suspected', atNs: atNs(1), node: 'n2', term: 1, leader: 'n1', silentMs: 160.4 },
        { kind: 'checked', atNs: atNs(2), node: 'n2', term: 1, leader: 'n1', isGone: true, silentMs: 165 },
        {
          kind: 'timeout-changed',
          atNs: atNs(3),
          node: 'n2',
          fromMs: 150,
          toMs: 406.2,
          reason: 'link to n1: 8.9 ± 7.9 ms',
        },
        { kind: 'transfer', atNs: atNs(4), node: 'n1', term: 1, to: 'n2', stage: 'given-up' },
        { kind: 'membership', atNs: atNs(5), node: 'n3', term: 1, index: 7, stage: 'learner', ...sets },
        { kind: 'membership', atNs: atNs(6), node: 'n3', term: 1, index: 9, stage: 'joint', ...changed },
        { kind: 'disk-stalled', atNs: atNs(7), node: 'n1', term: 1, silentMs: 300, wasLeader: true },
        { kind: 'snapshot', atNs: atNs(8), node: 'n1', index: 50, what: 'changes' },
        { kind: 'snapshot', atNs: atNs(9), node: 'n4', index: 50, what: 'installed' },
      ]),
    ).toEqual([
      'n2 suspects leader n1, which has been silent for 160 ms.',
      'n2 asked the other nodes about leader n1: a majority has lost contact too.',
      'n2 raises its minimum election timeout from 150 ms to 406 ms (link to n1: 8.9 ± 7.9 ms).',
      'n1 has given up the transfer of leadership to n2, which did not take over in time.',
      'n3 adds a learner from entry 7 on (voters: n1, n2 and n3; learners: n4).',
      'n3 begins a membership change at entry 9: decisions need a majority of n1, n2 and n3 and one of n1, n2, n3 and n4.',
      'n1 steps down until its disk responds: a write has taken 300 ms so far.',
      'n1 wrote a snapshot up to entry 50 (changes since the last one).',
      "n4 installed its leader's snapshot up to entry 50.",
    ])
  })

  it('is limited, and leaves out repetitive events of nodes first', () => {
    const chatter = Array.from({ length: 3_000 }, (_, i) => role(10_000 + i, 'n2', i % 2 ? 'candidate' : 'follower', i))
    const restless = chatter.map((_, i): RunEvent => ({
      kind: 'timeout-changed',
      atNs: atNs(10_000 + i),
      node: 'n3',
      fromMs: 150,
      toMs: 300,
      reason: 'link to n1',
    }))
    const events = [...chatter, ...restless].toSorted((x, y) => x.atNs - y.atNs)
    const built = timeline({ events: [...events, ...fault('a', { requested: 17_000, observed: 17_001 })] })
    expect(built.log).toHaveLength(1_000)
    expect(logLines(built.log).filter(({ source }) => source === 'a')).toHaveLength(2)
    expect(built.log.map(({ atMs }) => atMs)).toEqual(built.log.map(({ atMs }) => atMs).toSorted((a, b) => a - b))
  })
})
