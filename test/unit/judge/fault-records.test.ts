/** The details of a fault, as the window and the report show them. */
import { expect, it } from 'vitest'
import { judge } from '../../../src-main/judge/judge'
import { crash, fault, plan, records } from './run'

const asked = plan({ timeline: [crash('a', 2_000), crash('b', 10_000)] })
const stages = fault('a', { requested: 17_000, acknowledged: 17_010, observed: 17_030, undone: 22_100 })
const withRoles = stages.map((event) => ({ ...event, targets: ['n1'], roles: { leader: 'n1' } }))
const [a, b] = judge(records({ events: withRoles as typeof stages }), asked).faults

it('a fault contains its recorded calls', () => {
  const recorded = withRoles.map((event, index) =>
    index === 0 ? { ...event, calls: [{ method: 'STOP', path: 'n1', body: null }], undo: [] } : event,
  )
  const [found] = judge(records({ events: recorded as typeof stages }), asked).faults
  expect(found).toMatchObject({ targets: [{ name: 'n1', role: 'leader' }], calls: ['STOP n1'], undo: [] })
})

it('in a run of a version that recorded no calls, they are those of the plan with the drawn nodes', () => {
  expect(a).toMatchObject({
    target: 'leader',
    family: 'process',
    targets: [{ name: 'n1', role: 'leader' }],
    calls: ['SIGNAL n1 "SIGKILL"'],
    undo: ['START n1'],
  })
})

it('its stages are in order of time, including the planned ones', () => {
  expect(a!.moments.map(({ name, at_ms }) => [name, at_ms])).toEqual([
    ['planned', 17_000],
    ['requested', 17_000],
    ['acknowledged', 17_010],
    ['observed', 17_030],
    ['planned-end', 22_000],
    ['undone', 22_100],
  ])
})

it('a fault that never started has no calls, and gives the reason', () => {
  expect(b).toMatchObject({
    calls: [],
    undo: [],
    not_shown: 'it never started',
    targets: [{ name: 'leader', role: null }],
  })
  expect(b!.moments.map(({ name }) => name)).toEqual(['planned', 'planned-end'])
})

it('a fault under which connections still opened says so, and no other does', () => {
  const events = stages.map((event, index) => (index === 1 ? { ...event, connectionsOpen: true } : event))
  const [found] = judge(records({ events: events as typeof stages }), asked).faults
  expect(found!.caution).toContain('no connect timeout was tested')
  expect(a!.caution ?? '').not.toContain('connect timeout')
})
