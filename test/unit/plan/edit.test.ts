import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { addItem, applyEdit, asYaml, type EditResult, removeValue, setValue } from '@shared/yaml/edit'
import { inRoot } from '../../../src-main/setup/places.mjs'

const PLAN = `# why this plan exists
faultline: 1
title: Cut   # kept
cluster:
  nodes: 5
  raft: { heartbeat: 50ms, preVote: true } # flow
load:
phases: { warmup: 5s, faults: 30s }

timeline:
  # the first fault
  - { id: cut-1, at: 2s, for: 5s, fault: partition, mode: drop, target: leader } # why
  - id: crash-1
    at: 12s   # late
    fault: crash
    target: follower

expect: []
`

function edited(text: string, result: EditResult): string {
  if ('refused' in result) throw new Error(result.refused)
  return applyEdit(text, result.edit)
}

describe('an edit changes only the value', () => {
  it.each([
    ['timeline[0].at', '4s', 'at: 2s', 'at: 4s'],
    ['timeline[1].at', '14s', 'at: 12s   # late', 'at: 14s   # late'],
    ['cluster.raft.heartbeat', '20ms', 'heartbeat: 50ms', 'heartbeat: 20ms'],
    ['title', 'Other', 'title: Cut   # kept', 'title: Other   # kept'],
    [
      'cluster.raft.electionTimeout',
      '[200ms, 400ms]',
      'preVote: true }',
      'preVote: true, electionTimeout: [200ms, 400ms] }',
    ],
    ['timeline[1].for', '5s', '    target: follower\n', '    target: follower\n    for: 5s\n'],
    ['cluster.network.latency', '10ms', '# flow\n', '# flow\n  network: { latency: 10ms }\n'],
    ['load.rate', '300/s', 'load:\n', 'load: { rate: 300/s }\n'],
  ])('%s = %s', (path, value, before, after) => {
    expect(edited(PLAN, setValue(PLAN, path, value))).toBe(PLAN.replace(before, after))
  })

  it('adds a missing section at the end', () => {
    const text = edited(PLAN, setValue(PLAN, 'blastRadius.nodes', '2'))
    expect(text).toBe(`${PLAN.trimEnd()}\nblastRadius: { nodes: 2 }\n`)
  })

  it('starts a plan from an empty text', () => {
    expect(parse(edited('', setValue('', 'cluster.nodes', '3')))).toEqual({ cluster: { nodes: 3 } })
  })
})

describe('items of a list', () => {
  const item = '{ id: pause-1, at: 20s, fault: pause, target: any }'

  it('are added after the last one, with its indentation', () => {
    expect(edited(PLAN, addItem(PLAN, 'timeline', item))).toBe(
      PLAN.replace('    target: follower\n', `    target: follower\n  - ${item}\n`),
    )
  })

  it('are added to an empty and to a missing list', () => {
    expect(parse(edited(PLAN, addItem(PLAN, 'expect', '{ metric: elections, is: "== 0" }'))).expect).toEqual([
      { metric: 'elections', is: '== 0' },
    ])
    expect(parse(edited(PLAN, addItem(PLAN, 'guards', '{ when: x, then: stop }'))).guards).toEqual([
      { when: 'x', then: 'stop' },
    ])
  })

  it('are removed with their lines', () => {
    const text = edited(PLAN, removeValue(PLAN, 'timeline[0]'))
    expect(parse(text).timeline).toEqual([parse(PLAN).timeline[1]])
    expect(text).toContain('# late')
  })

  it('leave a valid list when the last one is removed', () => {
    const once = edited(PLAN, removeValue(PLAN, 'timeline[0]'))
    const empty = edited(once, removeValue(once, 'timeline[0]'))
    expect(empty).toContain('timeline: []\n')
    expect(edited(empty, addItem(empty, 'timeline', item))).toContain(`timeline:\n  - ${item}\n`)
  })
})

it('a value from an anchor is refused with the name of the anchor', () => {
  const text = 'x-base: &base { rate: 100/s }\nload: *base\n'
  expect(setValue(text, 'load.rate', '200/s')).toEqual({
    refused: 'load.rate comes from the anchor &base. Change it there, in the text.',
  })
})

/** Every path of a document with a scalar value. */
function pathsIn(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item, i) => pathsIn(item, `${path}[${i}]`))
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, inner]) =>
      /[.[\]]/.test(key) ? [] : pathsIn(inner, path === '' ? key : `${path}.${key}`),
    )
  return [path]
}

const folder = inRoot('resources', 'plans')

it.each(readdirSync(folder))('every value of %s can be set, removed and set back to the same text', (name) => {
  const text = readFileSync(`${folder}/${name}`, 'utf8')
  for (const path of pathsIn(parse(text))) {
    const result = setValue(text, path, '"changed"')
    if ('refused' in result) throw new Error(`${path}: ${result.refused}`)
    const { from, to, insert } = result.edit
    const changed = applyEdit(text, result.edit)
    expect(() => parse(changed), path).not.toThrow()
    expect(changed.length - text.length).toBe(insert.length - (to - from))
    expect(applyEdit(changed, { from, to: from + insert.length, insert: text.slice(from, to) })).toBe(text)
    expect(() => parse(edited(text, removeValue(text, path))), `remove ${path}`).not.toThrow()
  }
})

it.each([
  ['5s', '5s'],
  ['[200ms, 400ms]', '[200ms, 400ms]'],
  ['"n1, n2"', '"n1, n2"'],
  ['n1, n2', '"n1, n2"'],
  ['*->leader', '"*->leader"'],
  ['5s, for: 1s }', '"5s, for: 1s }"'],
  ['"', String.raw`"\""`],
])('typed text can’t break the plan: %s', (typed, value) => expect(asYaml(typed)).toBe(value))
