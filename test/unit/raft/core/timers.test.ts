/** Adaptive timers, and what a node reports about a silent leader. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { events } from '@shared/languages/en/events'
import { adaptiveRange } from '../../../../src-main/raft/core/timers'
import { ofType, Solo } from './solo'

describe('a leader that falls silent', () => {
  const preVote = { raft: { preVote: true } }
  const silent = (): Solo => {
    const n1 = new Solo(preVote)
    n1.append({ from: 'n2', term: 1 })
    n1.settle()
    n1.pass(150)
    return n1
  }

  it('is remembered through rounds without replies', () => {
    const n1 = silent()
    n1.pass(150)
    n1.voteReply({ from: 'n3', pre: true, term: 2 })
    const { events } = n1.settle()
    expect(events.filter(({ kind }) => kind === 'suspected').length).toBe(1)
    expect(events).toContainEqual({ kind: 'checked', term: 1, leader: 'n2', isGone: true, silentMs: 300 })
  })
})

describe('adaptive timeouts', () => {
  const timers = { kind: 'adaptive', floorMs: 100, ceilingMs: 2000 } as const

  it('are ten times SRTT + 4·RTTVAR, at least the floor and three heartbeats, at most the ceiling, and up to twice as long', () => {
    expect(adaptiveRange(timers, 20, 20, 5)).toEqual([400, 800])
    expect(adaptiveRange(timers, 20, 1, 0.1)).toEqual([100, 200])
    expect(adaptiveRange(timers, 50, 1, 0.1)).toEqual([150, 300])
    expect(adaptiveRange(timers, 20, 500, 100)).toEqual([1000, 2000])
    const ms = fc.double({ min: 0, max: 10_000, noNaN: true })
    fc.assert(
      fc.property(ms, ms, (smoothed, variance) => {
        const [shortest, longest] = adaptiveRange(timers, 20, smoothed, variance)
        expect(shortest >= 100 && longest <= 2000 && longest === 2 * shortest).toBe(true)
      }),
    )
  })

  it('follow the link to the leader, and every change is reported with its reason', () => {
    const n1 = new Solo({ raft: { timers } })
    n1.append({ from: 'n2', term: 1 })
    n1.settle()
    n1.raft.observeRtt('n3', 80, 10, n1.nowMs)
    expect(n1.settle().events).toEqual([])
    n1.raft.observeRtt('n2', 80, 10, n1.nowMs)
    const reason = { peer: 'n2', smoothedMs: 80, varianceMs: 10 }
    expect(n1.settle().events).toEqual([{ kind: 'timeoutChanged', fromMs: 150, toMs: 1000, reason }])
    n1.raft.observeRtt('n2', 80, 9.9, n1.nowMs)
    expect(n1.settle().events).toEqual([])
    n1.append({ from: 'n2', term: 1 })
    expect(n1.raft.nextTickMs()).toBe(n1.nowMs + 1000)
  })

  it('do not affect a running timer, and return to the configured ones when the leader is silent', () => {
    const n1 = new Solo({ raft: { timers } })
    n1.append({ from: 'n2', term: 1 })
    n1.raft.observeRtt('n2', 80, 10, n1.nowMs)
    expect(n1.raft.nextTickMs()).toBe(n1.nowMs + 150)
    n1.settle()
    n1.pass(150)
    expect(n1.settle().events).toContainEqual({
      kind: 'timeoutChanged',
      fromMs: 1000,
      toMs: 150,
      reason: null,
    })
    expect(n1.raft.nextTickMs()).toBe(n1.nowMs + 150)
  })

  it('grow at once, and shrink after two seconds of shorter measurements, to the longest of these', () => {
    const n1 = new Solo({ raft: { timers } })
    const reported = (smoothedMs: number): string[] => {
      n1.append({ from: 'n2', term: 1 })
      n1.raft.observeRtt('n2', smoothedMs, 0, n1.nowMs)
      return n1
        .settle()
        .events.flatMap((event) =>
          event.kind === 'timeoutChanged'
            ? [`${event.fromMs} ${event.toMs} ${events.timeoutReason(event.reason)}`]
            : [],
        )
    }
    expect(reported(40)).toEqual(['150 400 link to n2: 40.0 ± 0.0 ms'])
    const wanted = [20, 25, 39, 20, ...Array.from({ length: 14 }, (_, i) => (i === 5 ? 30 : 20))]
    for (const smoothedMs of wanted) {
      expect(reported(smoothedMs)).toEqual([]) // 39 is no longer shorter than 40, so the waiting time restarts
      n1.pass(140)
    }
    expect(reported(20)).toEqual(['400 300 link to n2: 30.0 ± 0.0 ms'])
  })

  it('do not change by less than 5 ms', () => {
    const n1 = new Solo({
      raft: { timers: { kind: 'adaptive', floorMs: 10, ceilingMs: 2000 }, electionTimeoutMs: [30, 60], heartbeatMs: 5 },
    })
    n1.append({ from: 'n2', term: 1 })
    n1.raft.observeRtt('n2', 3.4, 0, n1.nowMs)
    expect(n1.settle().events.filter(({ kind }) => kind === 'timeoutChanged')).toEqual([])
    n1.raft.observeRtt('n2', 3.5, 0, n1.nowMs)
    expect(n1.settle().events).toMatchObject([{ kind: 'timeoutChanged', fromMs: 30, toMs: 35 }])
  })

  it('of a node without a leader follow the link to the slowest voter, whose vote may be needed', () => {
    const n1 = new Solo({ raft: { timers } })
    n1.append({ from: 'n2', term: 1 })
    n1.raft.observeRtt('n2', 340, 10, n1.nowMs)
    n1.raft.observeRtt('n3', 40, 0, n1.nowMs)
    n1.settle()
    n1.pass(150)
    expect(n1.settle().events).toContainEqual({
      kind: 'timeoutChanged',
      fromMs: 1000,
      toMs: 400,
      reason: { peer: 'n3', smoothedMs: 40, varianceMs: 0 },
    })
    n1.raft.observeRtt('n3', 80, 0, n1.nowMs)
    expect(n1.settle().events).toMatchObject([{ kind: 'timeoutChanged', fromMs: 400, toMs: 800 }])
  })

  it('that are fixed ignore measurements', () => {
    const n1 = new Solo()
    n1.append({ from: 'n2', term: 1 })
    n1.settle()
    n1.raft.observeRtt('n2', 80, 10, n1.nowMs)
    expect(n1.settle().events).toEqual([])
  })
})

describe('backoff', () => {
  /** Returns when n3, which never replies, was sent heartbeats during the first 3 s of a term. */
  const heartbeatTimes = (): number[] => {
    const n1 = new Solo({ raft: { timers: { kind: 'backoff', maxProbeMs: 400 }, preVote: true } })
    n1.pass(150)
    n1.voteReply({ pre: true, term: 1 })
    n1.settle()
    n1.voteReply({})
    const startMs = n1.nowMs
    const atMs: number[] = []
    for (let i = 0; i < 60; i++) {
      n1.pass(50)
      n1.appendReply({ from: 'n2', match: 1 })
      if (ofType(n1.settle().sent, 'append').some(({ to }) => to === 'n3')) atMs.push(n1.nowMs - startMs)
    }
    return atMs
  }
  const gaps = (atMs: number[]): number[] => atMs.slice(1).map((ms, i) => ms - atMs[i]!)

  it('doubles the interval of heartbeats to a silent peer up to its limit', () => {
    const pauses = gaps(heartbeatTimes()).filter((gap) => gap > 50)
    expect(pauses.slice(0, 5)).toEqual([100, 200, 400, 400, 400])
    expect(Math.max(...pauses)).toBe(400)
  })
})
