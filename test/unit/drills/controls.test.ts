/** What a trainee sees of deployments, and the actions that change them. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan, GAME_DAY_PACE, SLOWEST_PACE } from '@shared/plan/templates/drill'
import { drillActions } from '@shared/plan/templates/drill-actions'
import { controlsOf } from '@shared/plan/templates/drill-controls'
import { withFault } from '@shared/plan/templates/playground'
import { controlsText } from '@shared/result/live/controls'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { DrillAction } from '@shared/vocabulary/drills'
import { bundledDrills } from '../../../src-main/drills/library'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'

const systems = systemsFrom('.')
const written = readFileSync('resources/drills/23-bookshop-5.yaml', 'utf8')
const { text, plan } = drillPlan(written, systems, 1)!
const description = descriptionFor(plan, systems)
const canary = { spec: { ...plan.timeline[0]!, entry: 'canary' }, nodes: ['catalog2'], atMs: 61_000, isOwn: false }
const before = controlsOf(plan, description, [])
const after = controlsOf(plan, description, [{ ...canary, isUndone: false }])
const versionIn = ({ settings }: typeof before) => settings.find(({ name }) => name === 'catalogVersion')!.value

it('a deployment is listed only once it has begun, after the earlier changes', () => {
  expect(before.changes.map(({ id, place }) => `${id} ${place}`)).toEqual(['c1 catalog', 'c2 payments'])
  expect(after.changes.at(-1)).toMatchObject({
    id: 'c3',
    place: 'catalog2',
    by: 'Catalog team',
    settings: [{ name: 'catalogVersion', from: '7.3', to: '7.4' }],
  })
  expect(controlsText(after, 75_000)).toContain('c3  14 seconds ago  catalog2  Catalog team  Show the covers of books')
})

it('a setting shows the values of all its replicas', () => {
  const ended = controlsOf(plan, description, [{ ...canary, isUndone: true }])
  expect([before, after, ended].map(versionIn)).toEqual(['7.3', '7.3 / 7.4', '7.3'])
})

it('the rollback of a full rollout after a canary gives each replica what it had', () => {
  const rollout = { ...canary, nodes: ['catalog1', 'catalog2', 'catalog3'], atMs: 70_000 }
  const controls = controlsOf(
    plan,
    description,
    [canary, rollout].map((one) => ({ ...one, isUndone: false })),
  )
  const faults = drillActions.rollback.faults('c4', plan, controls)
  expect(faults.map(({ target, values }) => `${target} ${values.settings}`)).toEqual([
    'catalog1 or catalog3 { catalogVersion: 7.3 }',
    'catalog2 { catalogVersion: 7.4 }',
  ])
  expect(withFault(text, faults[0]!, 'action-1', 80_000, 'end', systems)).toHaveProperty('entry')
})

it('other faults are no changes', () => {
  const crash = { ...canary, spec: { ...canary.spec, fault: 'crash' }, isUndone: false }
  expect(controlsOf(plan, description, [crash])).toEqual(before)
})

describe('an action', () => {
  const faultsOf = (action: DrillAction, subject: string) => drillActions[action].faults(subject, plan, after)

  it.each([
    ['rollback', 'c3', 'deploy', 'catalog2', { settings: '{ catalogVersion: 7.3 }' }],
    ['rollback', 'c1', 'deploy', 'catalog', { settings: '{ catalogVersion: 7.2 }' }],
    ['rollback', 'c2', 'rolling-restart', 'payments', { down: '0s', wait: 'ready' }],
    ['set', 'payTimeout=5s', 'deploy', 'orders', { settings: '{ payTimeout: 5s }' }],
    ['switch-off', 'reviews', 'deploy', 'catalog', { settings: '{ reviews: false }' }],
    ['scale', 'catalog', 'scale', 'catalog', { to: '6' }],
  ] as const)('%s %s is a fault that fits the running drill', (action, subject, fault, target, values) => {
    expect(faultsOf(action, subject)).toEqual([{ fault, target, values }])
    expect(withFault(text, { fault, target, values }, 'action-1', 80_000, 'end', systems)).toHaveProperty('entry')
  })

  it.each([
    ['rollback', 'c4'],
    ['set', 'payTimeout'],
    ['set', 'unknown=1'],
    ['switch-off', 'idempotencyKeys'],
    ['scale', 'orders'],
  ] as const)('%s %s is none', (action, subject) => {
    expect(faultsOf(action, subject)).toEqual([])
  })

  it.each(['soon', '1s, payRetries: 9', '1s }', '$(id)'])('that sets payTimeout to %s is refused', (value) => {
    const [fault] = faultsOf('set', `payTimeout=${value}`)
    expect(withFault(text, fault!, 'action-1', 80_000, 'end', systems)).toHaveProperty('refused')
  })
})

it.each([
  ['fault: canary, by', 'fault: canry, by', /“canry” is none of canary, receipts/],
  ['ago: 6h, service: payments', 'ago: 6h', /either `ago` and `service`/],
  ['service: payments', 'service: payment', /“payment” is none of/],
  ['was: { catalogVersion: "7.2" }', 'was: { catalogVersion: "6" }', /7\.2/],
  ['was: { catalogVersion: "7.2" }', 'was: { payRetries: 1 }', /payRetries/],
  ['same as canary, settings: { catalogVersion', 'same as canary, settings: { catalogVersoin', /catalogVersoin/],
  ['scale: { catalog: 6 }', 'scale: { catalog: 2 }', /4/],
])('a drill with %s written as %s has an error', (right, wrong, error) => {
  const { problems } = parsePlan(written.replace(right, wrong), systems)
  expect(problems.map(({ message }) => String(message))).toContainEqual(expect.stringMatching(error))
})

it('every drill that ships can wait for its players, and be a game day', () => {
  const { found, unreadable } = bundledDrills('resources/drills')
  expect(unreadable).toEqual([])
  for (const { brief, text: own } of found)
    for (const pace of [SLOWEST_PACE, GAME_DAY_PACE]) expect(drillPlan(own, systems, 1, pace), brief.id).not.toBeNull()
})
