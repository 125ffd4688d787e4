// Roles of a described system, which the engine polls, and what a result says about them.
import { describe, expect, it } from 'vitest'
import { describeRun } from '@shared/result/describe'
import { logLines } from '@shared/result/words/events'
import { Elections } from '@shared/run/figures/elections'
import type { RunEvent } from '@shared/run/records/event'
import type { Role } from '@shared/vocabulary/runs'
import { judge } from '../../../src-main/judge/judge'
import { CountedTerms } from '../../../src-main/applications/nodes/counted-terms'
import { REFUSED, atNs, crash, fault, load, plan, records } from './run'

const polled = (ms: number, node: string, role: Role, term: number, isChange = true): RunEvent => ({
  ...{ kind: 'role', atNs: atNs(ms), node, role, term, leader: null },
  poll: { sinceMs: 55, isChange },
})
const STAGES = { requested: 17_000, acknowledged: 17_010, observed: 17_030, undone: 22_000 }
const judged = (events: RunEvent[], operations = load()) =>
  judge(
    records({ events: [polled(-500, 'n1', 'leader', 1), ...fault('c1', STAGES), ...events], operations, acks: [] }),
    plan({ timeline: [crash('c1', 2_000)], cluster: { ...plan().cluster, system: 'described' } }),
  )

describe('a failover that clients notice before the next poll', () => {
  const failover = () =>
    judged(
      [
        polled(17_020, 'n1', 'running', 1),
        polled(18_240, 'n2', 'leader', 7),
        polled(18_260, 'n3', 'follower', 7, false),
      ],
      load((_, ms) => (ms < 17_010 ? {} : ms < 18_200 ? REFUSED : { node: 'n2' })),
    )

  it('has its new leader no later than its restored service', () => {
    expect(failover().report.faults[0]).toMatchObject({ elected_ms: 18_202, committed_ms: 18_202, restored_ms: 18_202 })
  })

  it('has one time without a leader, and the cluster noticed it', () => {
    const text = JSON.stringify(describeRun(failover()))
    expect(text).toContain('1 election, longest time without a leader: 1.18 s')
    expect(text).toMatch(/Without a leader, longest"[^A-Z]*1\.18 s/)
    expect(text).toMatch(/Noticed by the cluster"[^A-Z]*after 1\.19 s/)
    expect(text).not.toMatch(/Campaign after|first campaign|leader suspected/)
  })

  it('is logged as what each node reported, and nobody is said to follow another node', () => {
    const lines = logLines(failover().timeline.log).filter(({ atMs, source }) => atMs > 0 && /^n\d/.test(source))
    expect(lines.map(({ text }) => text)).toEqual(['n1 reports no known role.', 'n2 reports that it is the leader.'])
  })
})

it('writes of a stale leader don’t make its successor earlier, and it is not elected again', () => {
  const { report } = judged([polled(17_500, 'n1', 'leader', 1, false), polled(18_240, 'n2', 'leader', 2)])
  expect([report.faults[0]!.elected_ms, report.elections]).toEqual([18_240, 1])
})

it('without an election, a result doesn’t say whether a described cluster noticed a fault', () => {
  expect(JSON.stringify(describeRun(judged([])))).not.toContain('Noticed by the cluster')
})

it('terms that were skipped are no elections, in the live view and in the result', () => {
  const events = [
    polled(18_000, 'n2', 'leader', 9),
    polled(19_000, 'n3', 'follower', 15),
    polled(20_000, 'n3', 'leader', 23),
  ]
  const live = new Elections()
  for (const event of events) live.add(event)
  expect([live.count, judged(events).report.elections]).toEqual([2, 2])
})

it('a system without terms gets one for each promotion, and a primary that restarts keeps its own', () => {
  const terms = new CountedTerms()
  expect([terms.of('n1', 'leader', false), terms.of('n2', 'follower', true)]).toEqual([1, 1])
  expect(terms.of('n1', 'leader', false)).toBe(1)
  expect(terms.of('n2', 'leader', true)).toBe(2)
  expect(terms.of('n1', 'leader', true)).toBe(1) // stale
  expect(terms.of('n1', 'leader', false)).toBe(3) // the only one left
})
