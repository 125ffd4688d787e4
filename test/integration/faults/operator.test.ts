/** Operations under load: leadership and members change, and no acknowledged write is lost. */
import { expect, it } from 'vitest'
import { expectNothingLeft, runPlanOnce } from './run-plan'

const PLAN = `
faultline: 1
title: an operator at work
cluster:
  nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: n4, spare: true }, { id: n5, spare: true }]
  raft: { heartbeat: 50ms, electionTimeout: [500ms, 1s] }
load: { rate: 20/s, keys: 20 }
phases: { warmup: 0s, baseline: 1s, faults: 19s, recovery: 7s }
timeline:
  - { id: moved, at: 0s, for: 1500ms, fault: transfer, target: leader }
  - { id: kept, at: 1500ms, for: 500ms, fault: snapshot, target: n2 }
  - { id: added, at: 2s, for: 4s, fault: add-node, target: n4 }
  - { id: removed, at: 6s, for: 2500ms, fault: remove-node, target: n3 }
  - { id: replaced, at: 8500ms, for: 5s, fault: replace-node, with: n3, target: n4 }
  - { id: declined, at: 13500ms, for: 500ms, fault: transfer, to: n4, target: leader }
  - { id: down, at: 14s, for: 2500ms, fault: crash, target: follower }
  - { id: forced, at: 14500ms, for: 4500ms, fault: add-node, force: true, start: false, target: n5 }
expect:
  - { metric: lost_writes, is: "== 0" }
`

const run = runPlanOnce(PLAN)

const votersAfter = (id: string): string[] =>
  run
    .within(id, 'membership')
    .findLast(({ stage }) => stage === 'final')!
    .voters.toSorted()

it('each operation takes effect and is not undone', () => {
  for (const id of ['moved', 'kept', 'added', 'removed', 'replaced', 'forced']) {
    expect([id, ...run.stages(id)]).toEqual([id, 'requested', 'acknowledged', 'observed', 'undone'])
  }
  expect(run.report).toMatchObject({ end: 'COMPLETED', lost_writes: 0 })
  expectNothingLeft(run)
})

it('leadership moves to another node', () => {
  const elected = run.within('moved', 'role').find(({ role }) => role === 'leader')!
  expect(elected.node).not.toBe(run.event('moved', 'requested').targets[0])
})

it('a snapshot is made by the target', () => {
  expect(run.within('kept', 'snapshot').map(({ node }) => node)).toContain('n2')
})

it('a spare runs only once it is added, and votes once it has caught up', () => {
  const started = run.events.find((event) => event.kind === 'node-started' && event.node === 'n4')!
  expect(started.atNs).toBeGreaterThan(run.event('added', 'requested').atNs)
  expect(votersAfter('added')).toEqual(['n1', 'n2', 'n3', 'n4'])
})

it('a removed node has no vote, and its process exits with code 0', () => {
  expect(votersAfter('removed')).toEqual(['n1', 'n2', 'n4'])
  expect(run.within('removed', 'node-exited').map(({ node, code, expected }) => [node, code, expected])).toEqual([
    ['n3', 0, true],
  ])
})

it('a replacement joins before the old node leaves', () => {
  const sizes = run
    .within('replaced', 'membership')
    .filter(({ stage }) => stage === 'final')
    .map(({ voters }) => voters.length)
  expect(Math.min(...sizes)).toBe(3)
  expect(Math.max(...sizes)).toBe(4)
  expect(votersAfter('replaced')).toEqual(['n1', 'n2', 'n3'])
})

it('an operation that the cluster rejects is reported, and does not affect the verdict', () => {
  expect(run.event('declined', 'failed').detail).toMatch(/n4/)
  expect(run.report.verdict).toBe('INCONCLUSIVE')
})

/** Events that can leave a write without a response: the leader changes, or a process ends. */
const upsets = (): number[] =>
  run.events.flatMap((event) =>
    (event.kind === 'role' && event.role === 'leader') || event.kind === 'node-exited' ? [event.atNs] : [],
  )

it('during a membership change each failed write has a reason, and the next write of its client succeeds', () => {
  const [fromNs, toNs] = [run.event('moved', 'requested').atNs, run.event('down', 'requested').atNs]
  const writes = run.operations.filter(({ op, sentNs }) => op !== 'get' && sentNs >= fromNs)
  const under = writes.filter(({ settledNs }) => settledNs < toNs)
  expect(under.length).toBeGreaterThan(60)
  const isUpset = ({ sentNs, settledNs }: (typeof writes)[number]): boolean =>
    upsets().some((atNs) => atNs > sentNs - 1e9 && atNs < settledNs + 1e9)
  const unexplained = under
    .filter(({ outcome }) => outcome !== 'ok')
    .filter((write) => {
      const next = writes.find((later) => later.client === write.client && later.sentNs >= write.settledNs)
      // after an unknown outcome the client id is not used again; a write that fails in the same election is checked
      // separately
      const goesOn =
        write.outcome === 'unknown'
          ? next === undefined
          : next !== undefined && (next.outcome === 'ok' || isUpset(next))
      return !isUpset(write) || write.error === undefined || !goesOn
    })
  expect(unexplained).toEqual([])
})

it('an unreachable voter, added while another one is down, blocks all commits until that one is back', () => {
  const [fromNs, toNs] = [run.event('forced', 'acknowledged').atNs + 100e6, run.event('down', 'undo-requested').atNs]
  const committed = run.samples.filter(({ atNs }) => atNs >= fromNs && atNs < toNs).map(({ commit }) => commit)
  expect(committed.length).toBeGreaterThan(5)
  expect(new Set(committed).size).toBe(1)
  const writes = run.operations.filter(({ op }) => op !== 'get')
  expect(
    writes.filter(({ sentNs, settledNs, outcome }) => sentNs >= fromNs && settledNs < toNs && outcome === 'ok'),
  ).toEqual([])
  // Three of four voters are needed, so the change waits for a restart and an election. These can outlast the fault.
  const last = run.events.filter((event) => event.kind === 'membership').findLast(({ stage }) => stage === 'final')!
  expect(last.atNs).toBeGreaterThan(toNs)
  expect(last.voters.toSorted()).toEqual(['n1', 'n2', 'n3', 'n5'])
  expect(
    writes.filter(({ sentNs, outcome }) => sentNs > run.event('forced', 'undone').atNs && outcome === 'ok').length,
  ).toBeGreaterThan(20)
})
