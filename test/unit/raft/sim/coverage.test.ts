/** Coverage goals: a run that misses one reports it. */
import { describe, expect, it } from 'vitest'
import type { CoreEvent } from '../../../../src-main/raft/core/types'
import {
  CoreEventCoverage,
  Coverage,
  COVERAGE_EVENTS,
  type CoverageEvent,
} from '../../../../src-main/raft/sim/coverage'
import { missedCoverageGoals } from '../../../../src-main/raft/sim/tally'

/** Returns a tally in which every event occurred in every seed, except for these. */
function tallyOf(seeds: number, but: Partial<Record<CoverageEvent, number>>) {
  return { seeds, coverage: { ...Object.fromEntries(COVERAGE_EVENTS.map((event) => [event, seeds])), ...but } }
}

describe('coverage goals', () => {
  it('are reached when every event occurred, even without undecided histories', () => {
    expect(missedCoverageGoals(tallyOf(1000, { 'history undecided': 0 }))).toEqual([])
  })

  it('name an event that a single seed missed although every seed needs it', () => {
    expect(missedCoverageGoals(tallyOf(1000, { 'two network faults': 999 }))).toEqual([
      { event: 'two network faults', covered: 999, least: 1000 },
    ])
  })

  it('require an installed snapshot or a finished membership change in half of the seeds', () => {
    const event = 'snapshot installed or membership change finished'
    expect(missedCoverageGoals(tallyOf(1001, { [event]: 501 }))).toEqual([])
    expect(missedCoverageGoals(tallyOf(1001, { [event]: 500 }))).toEqual([{ event, covered: 500, least: 501 }])
  })

  it('require every other event in at least one seed', () => {
    const { 'timeout adapted': _adapted, ...coverage } = tallyOf(1000, {}).coverage
    expect(missedCoverageGoals({ seeds: 1000, coverage })).toEqual([{ event: 'timeout adapted', covered: 0, least: 1 }])
    expect(missedCoverageGoals({ seeds: 999, coverage }), 'a short run may miss rare events').toEqual([])
  })
})

describe('a membership change', () => {
  const last = (index: number, voters: string[]): CoreEvent => {
    return { kind: 'membership', term: 2, index, membership: { voters, outgoing: [], learners: [] }, stage: 'final' }
  }
  const endOf = (isCommitted: (index: number) => boolean): CoverageEvent[] => {
    const coverage = new Coverage()
    const coreEvents = new CoreEventCoverage(coverage, 3)
    coreEvents.record(true, last(7, ['n1', 'n2', 'n3', 'n4']))
    coreEvents.record(false, last(9, ['n1', 'n2', 'n3']))
    coreEvents.finish(isCommitted)
    return coverage.events()
  }

  it('has finished when its last step is committed, not when a leader has appended it', () => {
    expect(endOf(() => false)).toEqual([])
    expect(endOf((index) => index === 7)).toEqual(['membership change finished', 'node added'])
  })
})
