/** `--set`: values of a plan on the command line. */
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { parseTemplate, setValues } from '@shared/plan/variants/set'
import { noDescriptions } from '@shared/descriptions/in-plan'

const PLAN = `faultline: 1
title: Set   # kept
cluster: { nodes: 5 }
timeline:
  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: leader }
expect:
  - { metric: availability, is: ">= 95%" }
variants: { bad: { cluster.raft.preVote: false }, good: {} }
x-note: { mine: 1 }
`

function set(text: string, ...settings: string[]): string {
  const result = setValues(text, settings, noDescriptions)
  if ('refused' in result) throw new Error(`${result.refused} → ${result.suggestion}`)
  return result.text
}

describe('--set', () => {
  it.each([
    ['cluster.nodes=3', 'nodes: 5', 'nodes: 3'],
    ['title=A, b and c', 'title: Set', 'title: "A, b and c"'],
    ['timeline[0].at=4s', 'at: 2s', 'at: 4s'],
    ['cluster.raft.electionTimeout=[150ms, 300ms]', 'nodes: 5', 'nodes: 5, raft: { electionTimeout: [150ms, 300ms] }'],
    ['expect[0].is=>= 99%', '">= 95%"', '">= 99%"'],
    ['variants.bad["cluster.raft.preVote"]=true', 'preVote: false', 'preVote: true'],
    ["variants.bad.'cluster.raft.preVote'=true", 'preVote: false', 'preVote: true'],
    [
      'timeline[1]={ id: pause-1, at: 9s, for: 1s, fault: pause, target: any }',
      'target: leader }\n',
      'target: leader }\n  - { id: pause-1, at: 9s, for: 1s, fault: pause, target: any }\n',
    ],
    ['x-note.mine=2', 'mine: 1', 'mine: 2'],
  ])('%s changes only this value', (setting, before, after) => {
    expect(set(PLAN, setting)).toBe(PLAN.replace(before, after))
  })

  it('fills in placeholders of a template, and keeps the others', () => {
    const template = PLAN.replace('nodes: 5', 'nodes: ${NODES}').replace('title: Set', 'title: ${TITLE}_x')
    expect(set(template, 'cluster.nodes=3')).toBe(template.replace('${NODES}', '3'))
  })

  it('changes one place where several share an anchor, and keeps what the anchor brings', () => {
    const shared = `${PLAN}x-load: &load { rate: 50/s, client: { connectTimeout: 1s, readTimeout: 3s } }\nload: { <<: *load, keys: 10 }\n`
    const changed = parse(set(shared, 'load.client.readTimeout=4s'), { merge: true }) as {
      load: { client: unknown }
      'x-load': { client: unknown }
    }
    expect(changed.load.client).toEqual({ connectTimeout: '1s', readTimeout: '4s' })
    expect(changed['x-load'].client).toEqual({ connectTimeout: '1s', readTimeout: '3s' })
  })

  it.each([
    ['cluster.node=3', 'cluster.nodes'],
    ['cluster.raft.heartbeet=50ms', 'cluster.raft.heartbeat'],
    ['raft.heartbeat=50ms', 'cluster.raft.heartbeat'],
    ['heartbeat=50ms', 'cluster.raft.heartbeat'],
    ['nodes=3', 'cluster.nodes'],
    ['phases.fault=30s', 'phases.faults'],
    ['timeline[0].tarket=any', 'timeline[0].target'],
    ['cluster.nodes', '--set cluster.nodes=3'],
  ])('%s is refused with the nearest right path', (setting, suggestion) => {
    expect(setValues(PLAN, [setting], noDescriptions)).toMatchObject({ suggestion })
  })

  it('refuses an item that a list does not have', () => {
    expect(setValues(PLAN, ['timeline[7].at=3s'], noDescriptions)).toMatchObject({
      refused: expect.stringContaining('timeline[7].at does not exist'),
    })
  })
})

it('a placeholder that nobody filled in is the only error that it causes', () => {
  const { problems } = parseTemplate(
    PLAN.replace('nodes: 5', 'nodes: ${NODES}').replace('crash,', 'crush,'),
    noDescriptions,
  )
  expect(problems.map(({ line, column, message }) => [line, column, message])).toEqual([
    [3, 19, "${NODES} is a placeholder, and Faultline doesn't fill in variables"],
    [5, 44, expect.stringContaining('crush')],
  ])
})
