/** `target: same as crash-1`: the nodes that an earlier fault has hit. */
import { worstMoments } from '@shared/plan/validation/blast-radius'
import { describe, expect, it } from 'vitest'
import { completionsAt } from '@shared/plan/editing/assist'
import { expand, prepareFault, substitute } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { validPlan } from './valid-plan'

const text = (timeline: string, more = ''): string =>
  `faultline: 1\ntitle: t\n${more}expect: [{ metric: elections, is: ">= 0" }]\ntimeline:\n${timeline}`
const errorsOf = (timeline: string): string[] =>
  parsePlan(text(timeline), noDescriptions)
    .problems.filter(({ severity }) => severity === 'error')
    .map(({ message, suggestion }) => (suggestion === null ? message : `${message} → ${suggestion}`))

const planOf = (timeline: string, more = ''): Plan => validPlan(text(timeline, more))

const ISOLATE_THEN_FREEZE = `
  - { id: cut-1, at: 2s, for: 15s, fault: partition, mode: drop, target: leader }
  - { id: freeze-1, at: 5s, for: 5s, fault: pause, target: same as cut-1 }
`
const RESTART_FORMER_LEADER = `
  - { id: hand-over, at: 2s, for: 5s, fault: transfer, target: leader }
  - { id: restart-1, at: 8s, for: 5s, fault: restart, target: same as hand-over }
`
const CUT_AGAIN = `
  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: 2 of followers }
  - { id: cut-2, at: 10s, for: 5s, fault: partition, mode: stall, target: same as crash-1 }
  - { id: slow-3, at: 16s, for: 5s, fault: latency, latency: 20ms, target: same as cut-2 }
`

describe('a dry run with the recorded roles equals the run', () => {
  it.each([
    ['isolate, then freeze', ISOLATE_THEN_FREEZE],
    ['hand over, then restart', RESTART_FORMER_LEADER],
    ['a chain of links', CUT_AGAIN],
    ['a named node', CUT_AGAIN.replace('2 of followers', 'n2 or n4')],
  ])('%s', (_name, timeline) => {
    const plan = planOf(timeline)
    const { schedule } = expand(plan, 7)
    const ids = plan.cluster.nodes.map(({ id }) => id)
    const earlier: Record<string, readonly string[]> = {}
    plan.timeline.forEach((spec, turn) => {
      const leader = ids[(turn + 2) % ids.length]! // another one each time
      const { drawn, calls, undo } = prepareFault(spec, plan, 7, {
        ids,
        leader,
        followers: ids.filter((id) => id !== leader),
        earlier,
      })
      expect(drawn.refusal).toBeUndefined()
      if (turn > 0) expect(drawn.nodes).toEqual(earlier[plan.timeline[0]!.id])
      earlier[spec.id] = drawn.nodes
      expect(substitute(schedule[turn]!.calls, drawn.roles)).toEqual(calls)
      expect(substitute(schedule[turn]!.undo, drawn.roles)).toEqual(undo)
    })
  })
})

it('is refused during the run when the earlier fault has hit nothing', () => {
  const plan = planOf(ISOLATE_THEN_FREEZE)
  const view = { ids: ['n1', 'n2', 'n3'], leader: 'n1', followers: ['n2', 'n3'] }
  expect(prepareFault(plan.timeline[1]!, plan, 1, view).drawn.refusal).toBe(
    '"same as cut-1": cut-1 has hit no node so far',
  )
})

it('takes out no second node while the first fault lasts, and may once it has ended', () => {
  const worst = (timeline: string): number =>
    Math.max(...worstMoments(planOf(timeline, 'blastRadius: { nodes: 2 }\n')).map(({ out }) => out))
  expect(worst(ISOLATE_THEN_FREEZE)).toBe(1)
  expect(worst(ISOLATE_THEN_FREEZE.replace('same as cut-1', 'follower'))).toBe(2)
  expect(
    worst(`${CUT_AGAIN}  - { id: crash-2, at: 11s, for: 1s, fault: crash, target: same as cut-2, restart: 200ms }\n`),
  ).toBe(2)
})

describe('plan check', () => {
  const follow = (target: string, at = '9s'): string =>
    `  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: leader }\n  - { id: spike-1, at: 1s, for: 1s, fault: spike, rate: 2x }\n  - { id: cut-1, at: 1s, for: 500ms, fault: partition, mode: drop, target: n1<->n2 }\n  - { id: p, at: ${at}, for: 2s, fault: pause, target: ${target} }\n`
  it.each([
    ['same as crash-2', '9s', 'the timeline has no fault "crash-2" (crash-1, spike-1, cut-1, p) → same as crash-1'],
    ['same as p', '9s', '"same as p" leads back to itself'],
    ['same as spike-1', '9s', '"same as spike-1": spike-1 acts on no nodes → leader'],
    ['same as cut-1', '9s', '"same as cut-1": cut-1 acts on links between several nodes → n1<->n2'],
    ['same as crash-1', '1s', 'p has to begin after crash-1, whose nodes it uses'],
    ['same as crash-1', '4s', 'p and crash-1 act on the same node at the same time'],
  ])('%s at %s: %s', (target, at, message) => {
    expect(errorsOf(follow(target, at))).toEqual([message])
  })

  it('accepts the node of a link with one named end', () => {
    expect(errorsOf(follow('same as cut-1').replace('n1<->n2', 'leader->*'))).toEqual([])
  })
})

it('is proposed by the editor, for the faults before', () => {
  const plan = text(ISOLATE_THEN_FREEZE)
  const at = plan.indexOf('same as cut-1')
  const labels = completionsAt(plan, at, noDescriptions)!.options.map(({ label }) => label)
  expect(labels.filter((label) => label.startsWith('same'))).toEqual(['same as cut-1'])
})
