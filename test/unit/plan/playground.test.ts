import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { drawTarget } from '@shared/plan/targets/draw'
import { byRole, endedAt, playgroundPlan, withFault } from '@shared/plan/templates/playground'
import { noDescriptions } from '@shared/descriptions/in-plan'

const crash = { fault: 'crash', target: 'leader', values: {} }
const cut = { fault: 'partition', target: 'n1<->n2', values: { mode: 'drop' } }

function added(text: string, ...more: [Parameters<typeof withFault>[1], string, number, number | null][]): string {
  return more.reduce((now, [fault, id, atMs, forMs]) => {
    const result = withFault(now, fault, id, atMs, forMs, noDescriptions)
    if ('refused' in result) throw new Error(result.refused)
    return result.text
  }, text)
}

it('faults injected by hand become a plan with the same faults at the same times', () => {
  const text = endedAt(
    added(
      playgroundPlan({ nodes: 3, system: 'faultline' }, noDescriptions),
      [crash, 'crash-1', 8_000, 4_000],
      [cut, 'partition-1', 15_500, null],
    ),
    20_040,
    noDescriptions,
  )
  const { plan, problems } = parsePlan(text, noDescriptions)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  expect(plan!.timeline.map(({ id, atMs, forMs, target }) => [id, atMs, forMs, target.text])).toEqual([
    ['crash-1', 7_000, 4_000, 'leader'],
    ['partition-1', 14_500, null, 'n1<->n2'],
  ])
  expect(plan!.phases).toEqual({ warmupMs: 0, baselineMs: 1_000, faultsMs: 19_100, recoveryMs: 7_000 })
})

it('a fault that does not fit is refused with the reason of the plan check', () => {
  expect(
    withFault(
      playgroundPlan({ nodes: 3, system: 'faultline' }, noDescriptions),
      { fault: 'crash', target: 'n9', values: {} },
      'crash-1',
      5_000,
      null,
      noDescriptions,
    ),
  ).toMatchObject({ refused: expect.stringContaining('n9') })
  expect(
    withFault(
      playgroundPlan({ nodes: 3, system: 'faultline' }, noDescriptions),
      { fault: 'partition', target: 'n1', values: {} },
      'cut-1',
      5_000,
      null,
      noDescriptions,
    ),
  ).toMatchObject({ refused: expect.stringContaining('mode') })
})

it.each([
  ['the leader', 'pause', 'n3', {}, 'leader', 'n3', 'n1'],
  ['a running follower', 'pause', 'n2', {}, 'follower#1', 'n2 while n3 led', 'n2'],
  ['a follower that is down', 'latency', 'n1', { latency: '50ms' }, 'follower#2', 'n1 while n3 led', 'n3'],
  [
    'the link to the leader',
    'partition',
    'n3<->n2',
    { mode: 'drop' },
    'leader<->follower#1',
    'n3<->n2 while n3 led',
    'n1,n2',
  ],
  ['a new leader', 'transfer', 'n3', { to: 'n2' }, 'leader', 'n3 to n2 while n3 led', 'n1'],
])(
  '%s is hit by role when the playground is repeated, and a comment says which node it was',
  (_, fault, target, values, role, note, hitLater) => {
    const recorded = byRole(
      { fault, target, values: values as Record<string, string> },
      { ids: ['n1', 'n2', 'n3'], leader: 'n3', followers: ['n1', 'n2'], down: ['n1'] },
    )
    const added = withFault(
      playgroundPlan({ nodes: 3, system: 'faultline' }, noDescriptions),
      recorded,
      'f-1',
      5_000,
      1_000,
      noDescriptions,
    )
    if ('refused' in added) throw new Error(added.refused)
    expect(added.text).toContain(` } # ${note}\n`)
    expect(added.entry.target.text).toBe(role)
    // In the repeated run n1 leads, and the node that was stopped before is n3.
    const drawn = drawTarget(
      added.entry,
      { ids: ['n1', 'n2', 'n3'], leader: 'n1', followers: ['n2', 'n3'], down: ['n3'] },
      () => 0,
    )
    expect(drawn.nodes.join()).toBe(hitLater)
  },
)
