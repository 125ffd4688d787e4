/** Partitions on real processes, in each mode: cut links carry nothing, and all others still work. */
import { describe, expect, it } from 'vitest'
import { expectNothingLeft, runPlanOnce } from './run-plan'

/**
 * Shape, mode, and the number of cut links; five nodes have twenty links. Two shapes cut one direction, and one also
 * cuts links between nodes that are no targets. `unit/plan/shapes.test.ts` checks which links each shape cuts.
 */
const SHAPES = [
  ['in', 'drop', 4],
  ['out', 'refuse', 4],
  ['bridge', 'stall', 8],
] as const

const PLAN = `
faultline: 1
title: a network that falls apart
cluster: { nodes: 5, raft: { heartbeat: 50ms, electionTimeout: [300ms, 600ms] } }
blastRadius: { nodes: 5, allowQuorumLoss: true }
load: { rate: 20/s, keys: 20 }
phases: { warmup: 0s, baseline: 1s, faults: ${SHAPES.length * 3.5}s, recovery: 7s }
timeline:
${SHAPES.map(([shape, mode], i) => `  - { id: ${shape}, at: ${i * 3_500}ms, for: 2500ms, fault: partition, shape: ${shape}, mode: ${mode}, target: leader }`).join('\n')}
expect:
  - { metric: lost_writes, is: "== 0" }
`
const NODES = ['n1', 'n2', 'n3', 'n4', 'n5']
/** The longest pause between two frames on a working link, plus the time to the next sample. */
const SETTLED_NS = 500e6

const run = runPlanOnce(PLAN)

it('no acknowledged write is lost, and nothing is left behind', () => {
  expect(run.report).toMatchObject({ end: 'COMPLETED', lost_writes: 0, linearizable: { verdict: 'ok' } })
  expectNothingLeft(run)
})

/** Returns how many frames the receiving node counted on a link during the partition. */
function arrived(id: string, from: string, to: string): number {
  const [fromNs, toNs] = [run.event(id, 'acknowledged').atNs + SETTLED_NS, run.event(id, 'undo-requested').atNs]
  const counts = run.samples
    .filter(({ node, atNs }) => node === to && atNs > fromNs && atNs < toNs)
    .map(({ links }) => links.find(({ peer }) => peer === from)!.received)
  expect(counts.length).toBeGreaterThan(1)
  return counts.at(-1)! - counts[0]!
}

describe.each(SHAPES)('%s by %s', (id, _mode, cut) => {
  it('has a measured effect, and it ends with the fault', () => {
    expect(run.stages(id).filter((stage) => stage !== 'measured')).toEqual([
      'requested',
      'acknowledged',
      'observed',
      'undo-requested',
      'undone',
      'observed-gone',
    ])
  })

  it(`silences ${cut} links, and no other`, () => {
    const named = new Set(run.calls(id).map(({ path }) => /^\/proxies\/(n\d-n\d)/.exec(path)![1]!))
    const links = NODES.flatMap((from) => NODES.filter((to) => to !== from).map((to) => ({ from, to })))
    const silent = links.filter(({ from, to }) => arrived(id, from, to) === 0).map(({ from, to }) => `${from}-${to}`)
    expect(silent).toHaveLength(cut)
    expect(new Set(silent)).toEqual(named)
  })
})
