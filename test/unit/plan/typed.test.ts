// What people type into the planner's forms, and what the plan gets.
import { expect, it } from 'vitest'
import { applyEdit, valueAt } from '@shared/yaml/edit'
import { setTyped } from '@shared/plan/editing/typed'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const PLAN = `faultline: 1
title: T
load: { rate: 100/s }
phases: { faults: 200s }
slos: [{ name: a, objective: 99% }]
timeline:
  - { id: a, at: 2s, for: 5s, fault: latency, latency: 100ms, target: leader }
expect:
  - { metric: availability, is: ">= 95%" }
  - { metric: recovery, fault: a, is: "<= 2s" }
`

function typedInto(path: string, typed: string): string | null {
  const set = setTyped(PLAN, path, typed, noDescriptions)
  return 'refused' in set ? set.refused : valueAt(applyEdit(PLAN, set.edit), path)
}

it.each([
  ['timeline[0].latency', '200', '200ms'],
  ['timeline[0].latency', '200ms', '200ms'],
  ['timeline[0].for', '3', '3s'],
  ['timeline[0].for', '1m30s', '1m30s'],
  ['load.rate', '250', '250/s'],
  ['load.rate', '250 rps', '250/s'],
  ['slos[0].objective', '99.9', '99.9%'],
  ['slos[0].objective', '0.999', '99.9%'],
  ['cluster.raft.electionTimeout', '500-1000ms', '[500ms, 1000ms]'],
  ['cluster.raft.electionTimeout', '200 to 400', '[200ms, 400ms]'],
  ['expect[0].is', '99%', '">= 99%"'],
  ['expect[0].is', '99', '">= 99%"'],
  ['expect[0].is', '>= 99', '">= 99%"'],
  ['expect[1].is', '3', '"<= 3s"'],
])('%s takes %s as %s', (path, typed, understood) => {
  expect(typedInto(path, typed)).toBe(understood)
  const set = setTyped(PLAN, path, typed, noDescriptions)
  expect(
    'edit' in set &&
      parsePlan(applyEdit(PLAN, set.edit), noDescriptions).problems.filter((problem) => problem.path === path),
  ).toEqual([])
})

it.each([
  ['a number with two readings', 'load.rate', '1.000/s', '1.000/s'],
  ['a number above the limit', 'cluster.nodes', '1000', '1000'],
  ['another word', 'timeline[0].target', 'ledaer', 'ledaer'],
])('%s stays as typed, for a person to correct', (_name, path, typed, kept) =>
  expect(typedInto(path, typed)).toBe(kept),
)
