import { describe, expect, it } from 'vitest'
import { completionsAt, helpAt } from '@shared/plan/editing/assist'
import { noDescriptions } from '@shared/descriptions/in-plan'

/** `|` marks the cursor. */
function labelsAt(marked: string): string[] {
  const offset = marked.indexOf('|')
  return completionsAt(marked.replace('|', ''), offset, noDescriptions)?.options.map(({ label }) => label) ?? []
}

const PLAN = `faultline: 1
title: A plan
cluster:
  nodes: 3
  raft: { preVote: true }
timeline:
  - { id: cut-1, at: 2s, fault: partition, target: leader }
expect:
  - { metric: elections, is: "== 0" }
`

describe('completion', () => {
  it('offers the keys that a map accepts and does not have', () => {
    const keys = labelsAt(PLAN.replace('preVote: true }', 'preVote: true, | }'))
    expect(keys).toContain('heartbeat')
    expect(keys).not.toContain('preVote')
  })

  it('offers the parameters of the chosen fault', () => {
    expect(labelsAt(PLAN.replace('target: leader', 'target: leader, mo|'))).toContain('mode')
  })

  it.each([
    ['fault: partition', 'fault: |', 'pause'],
    ['fault: partition', 'fault: partition, mode: |', 'stall'],
    ['target: leader', 'target: |', 'n3'],
    ['metric: elections', 'metric: lat|', 'latency.p99'],
    ['metric: elections', 'metric: recovery, fault: |', 'cut-1'],
    ['preVote: true', 'preVote: |', 'false'],
    ['title: A plan\n', 'title: A plan\n|\n', 'load'],
    ['  nodes: 3\n', '  nodes: 3\n  |\n', 'network'],
  ])('%s → %s offers %s', (before, after, wanted) => {
    expect(labelsAt(PLAN.replace(before, after))).toContain(wanted)
  })

  it('offers nothing in a comment', () => {
    expect(labelsAt(`${PLAN}# cl|`)).toEqual([])
  })

  it('never throws, wherever the cursor is and however little is written', () => {
    for (let end = 0; end <= PLAN.length; end++)
      for (const text of [PLAN, PLAN.slice(0, end)]) completionsAt(text, end, noDescriptions)
  })
})

it.each([
  ['preVote', 'pre-votes'],
  ['partition', 'cuts links'],
  ['cluster', 'Raft settings'],
])('help for %s', (word, wanted) => {
  expect(helpAt(PLAN, PLAN.indexOf(word) + 2, noDescriptions)?.text).toContain(wanted)
})

it('the keys of a comparison and of inner maps have help', () => {
  const text =
    'faultline: 1\ntitle: T\nload: [{ client: { hedge: { after: 1s } } }]\ncompare: { by: recovery, trials: 5 }\n'
  const helpFor = (key: string) => String(helpAt(text, text.indexOf(key) + 1, noDescriptions)?.text)
  expect(helpFor('hedge')).toBe('sends a slow read to a second node too')
  expect(helpFor('trials')).toBe('runs of each configuration')
})
