/** The fault `deploy` in plans: its calls, the settings that it may give, and its forms. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { applyEdit, applyEdits, valueAt } from '@shared/yaml/edit'
import { fixesOf } from '@shared/plan/editing/fix'
import { newFault } from '@shared/plan/editing/timeline-edit'
import { setTyped } from '@shared/plan/editing/typed'
import { expand } from '@shared/plan/expand'
import { catalogue } from '@shared/plan/faults/catalogue'
import { configuredText } from '@shared/plan/faults/configured'
import { searchFaults } from '@shared/plan/faults/search'
import { parsePlan } from '@shared/plan/parse'
import { descriptionFor, noDescriptions } from '@shared/descriptions/in-plan'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { controlsOf } from '@shared/plan/templates/drill-controls'
import { servicesUsing } from '@shared/descriptions/setting-use'
import { systemsFrom } from '../../../../src-main/applications/loading/read-system'
import { NodeSettings } from '../../../../src-main/applications/nodes/node-settings'
import { newFolder } from '../../../folder'
import { planOfContainers } from './shop'

const SYSTEM = `system: 1
name: Shop
settings: { timeout: 1s, pause: 100ms, copies: 2, mode: [fast, "safe, slow"], bankDelay: 10ms, fee: 1, pool: 5, idle: 1 }
rules: ["pause < timeout"]
services:
  web:
    run: node web.mjs --timeout \${timeout.ms} --pause \${pause}
    replicas: "\${copies}"
    env: { BANK: "http://\${bank}", POOL: "\${pool}", COPIES: "\${copies}", OLD: "\${old}", WAIT_MS: 500, LEVEL: info }
    files: { web.conf: "\${mode}" }
  bank:
    answers: { GET /fee: { json: { fee: "\${fee}" }, delay: "\${bankDelay}" } }
  store: { use: ./part.yaml, settings: { size: "\${pool}", unused: "\${idle}" } }
  old: { at: "localhost:4000" }
requests: { order: { http: POST /orders, to: web } }
`
const PART = `system: 1
name: Store
nodes: 1
ports: [main]
settings: { size: 5, unused: 1 }
rules: ["size <= 10"]
values: { flags: "--size \${size}" }
run: { store: "node store.mjs \${main.port} \${flags}" }
`

/** Call it inside a test. */
function shop() {
  const folder = newFolder()
  writeFileSync(join(folder, 'shop.yaml'), SYSTEM)
  writeFileSync(join(folder, 'part.yaml'), PART)
  return systemsFrom(folder)
}

const textOf = (entries: readonly string[], system = './shop.yaml'): string =>
  `faultline: 1\ntitle: T\ncluster: { system: ${system} }\ntimeline:\n${entries.map((entry) => `  - ${entry}\n`).join('')}`
const deploy = (target: string, settings: string, more = 'id: d, at: 0s'): string =>
  `{ ${more}, fault: deploy, target: ${target}, settings: ${settings} }`
const errorsIn = ({ problems }: ReturnType<typeof parsePlan>) => problems.filter(({ severity }) => severity === 'error')
const errorsOf = (...entries: string[]) => errorsIn(parsePlan(textOf(entries), shop()))

describe('the calls', () => {
  const SCALE = '{ id: more, at: 1s, fault: scale, target: web, to: 3 }'
  function callsOf(entry: string): string[][] {
    const { calls, undo } = expand(parsePlan(textOf([entry, SCALE]), shop()).plan!, 1).schedule[0]!
    return [calls, undo].map((list) =>
      list.map(({ method, path, gap_ms }) => `${method} ${path}${gap_ms ? ` +${gap_ms}` : ''}`),
    )
  }

  it('give all replicas their settings, also the spare ones, and then restart one after the other', () => {
    const settings = ['SETTINGS web1', 'SETTINGS web2', 'SETTINGS web3']
    expect(callsOf(deploy('web', '{ timeout: 2s }', 'id: d, at: 0s, pause: 1s'))).toEqual([
      [...settings, 'DEPLOY web1', 'DEPLOY web2 +1000', 'DEPLOY web3 +1000'],
      [...settings, 'DEPLOY web3', 'DEPLOY web2', 'DEPLOY web1'],
    ])
  })

  it('leave the other replicas of a canary alone', () => {
    expect(callsOf(deploy('web2', '{ timeout: 2s }'))[0]).toEqual(['SETTINGS web2', 'DEPLOY web2'])
  })
})

it('a setting reaches a service through commands, variables, files, canned answers and the settings of a part', () => {
  const systems = shop()
  const description = descriptionFor(parsePlan(textOf([]), systems).plan!, systems)!
  const users = Object.keys(description.settings).map((name) => [name, servicesUsing(description, name).join()])
  expect(Object.fromEntries(users)).toEqual({
    ...{ timeout: 'web', pause: 'web', mode: 'web', bankDelay: 'bank', fee: 'bank' },
    ...{ pool: 'web,store', copies: '', idle: '' },
  })
})

describe('validation', () => {
  it.each([
    ['web', '{ timeot: 2s, pool: 1 }', 'settings', /no setting "timeot"/, '{ timeout: 2s, pool: 1 }'],
    ['web', '{ timeout: 2 }', 'settings', /^timeout: /, '{ timeout: 2s }'],
    ['web', '{ mode: "fast; rm x" }', 'settings', /^mode: /, undefined],
    ['web', '{ copies: 3 }', 'settings', /number of replicas of web/, null],
    ['bank', '{ timeout: 2s }', 'target', /in no command, variable or file of bank/, 'web'],
    ['store', '{ idle: 2 }', 'settings', /store uses pool/, null],
    ['old', '{ timeout: 2s }', 'target', /didn’t start old/, null],
    ['web', '{ timeout: 50ms }', 'settings', /pause < timeout/, null],
    ['store', '{ pool: 11 }', 'settings', /size <= 10/, null],
    ['web', 'timeout=2s', 'settings', /needs a map/, '{ timeout: 2s }'],
    ['web', '{ WAIT_S: 1 }', 'settings', /no setting "WAIT_S".* and WAIT_MS/, '{ WAIT_MS: 1 }'],
    ['web', '{ WAIT_MS: soon }', 'settings', /same kind as 500/, null],
    ['web', '{ LEVEL: debug }', 'settings', /only variables that hold a fixed amount/, null],
    ['web', '{ POOL: 1 }', 'settings', /let a setting/, null],
    ['bank', '{ WAIT_MS: 1 }', 'target', /bank has no variable WAIT_MS/, 'web'],
    ['web', '{}', 'settings', /empty/, null],
    ['web', '{ timeout: [2s] }', 'settings', /single value/, null],
    ['web', '{ pool: 1, pool: 2 }', 'settings', /twice/, null],
  ])('refuses %s with %s', (target, settings, key, why, suggestion) => {
    const errors = errorsOf(deploy(target, settings))
    expect(errors.map(({ path }) => path)).toEqual([`timeline[0].${key}`])
    expect(String(errors[0]!.message)).toMatch(why)
    if (suggestion !== undefined) expect(errors[0]!.suggestion).toBe(suggestion)
  })

  it('accepts a container', () => {
    expect(errorsIn(planOfContainers(deploy('web', '{ timeout: 2s }')))).toEqual([])
  })

  it('checks the rules against all deployments that are active, also after one has ended', () => {
    const longer = (times: string) => deploy('web', '{ timeout: 5s }', `id: longer, ${times}`)
    const pause = deploy('web1', '{ pause: 2s }', 'id: pause, at: 1s, for: 4s')
    expect(errorsOf(longer('at: 0s, for: 6s'), pause)).toEqual([])
    expect(errorsOf(longer('at: 0s, for: 3s'), pause).map(({ path }) => path)).toEqual(['timeline[1].settings'])
  })

  it('lets deployments overlap with each other and with faults that hold the same replica', () => {
    const crash = '{ id: crash, at: 0s, fault: crash, target: web1 }'
    const rollback = deploy('same as d', '{ timeout: 1s }', 'id: back, at: 2s')
    expect(errorsOf(crash, deploy('1 of web', '{ timeout: 2s }'), rollback)).toEqual([])
  })

  it('offers a correction that makes the plan valid', () => {
    const [text, systems] = [textOf([deploy('web', '{ timeot: 2s }')]), shop()]
    const [fix] = fixesOf(text, errorsIn(parsePlan(text, systems))[0]!)
    expect(errorsIn(parsePlan(applyEdit(text, fix!.edit), systems))).toEqual([])
  })
})

it('a plan without its description keeps the texts, and the engine refuses what the description doesn’t allow', () => {
  const { values } = parsePlan(textOf([deploy('n1', '{ mode: "a; b", pool: 007 }')]), noDescriptions).plan!.timeline[0]!
  expect(configuredText('deploy', values)).toBe('settings { mode: "a; b", pool: 007 }')

  const systems = shop()
  const description = descriptionFor(parsePlan(textOf([]), systems).plan!, systems)!
  const settings = new NodeSettings({ description, home: '.', settings: {} }, () => expect.unreachable())
  expect(() => settings.set('web1', 'd', values)).toThrow(/settings\.mode/)
})

describe('a variable that is an amount', () => {
  function planned(entry: string) {
    const systems = shop()
    const plan = parsePlan(textOf([entry]), systems).plan!
    return { plan, description: descriptionFor(plan, systems)! }
  }

  it('reaches the node beside a setting, and the engine refuses any other variable or value', () => {
    const { plan, description } = planned(deploy('web', '{ WAIT_MS: 1, pool: 2 }'))
    const context = { service: description.services[0] } as PlaceholderContext
    const settings = new NodeSettings({ description, home: '.', settings: {} }, () => context)
    settings.set('web1', 'd', plan.timeline[0]!.values)
    expect(settings.nextStart('web1')).toMatchObject({ settings: { pool: '2' }, variables: { WAIT_MS: '1' } })
    expect(() => settings.set('web1', 'd', { settings: { WAIT_MS: 'soon' } })).toThrow(/same kind/)
    expect(() => settings.set('web1', 'd', { settings: { LEVEL: 'debug' } })).toThrow(/settings\.LEVEL/)
  })

  it('is a change that a trainee can roll back', () => {
    const { plan, description } = planned(deploy('web', '{ WAIT_MS: 1 }'))
    const begun = { spec: plan.timeline[0]!, nodes: ['web1', 'web2'], atMs: 0, isUndone: false, isOwn: false }
    expect(controlsOf(plan, description, [begun]).changes).toMatchObject([
      { settings: [{ name: 'WAIT_MS', from: '500', to: '1' }], undo: [{ settings: { WAIT_MS: '500' } }] },
    ])
  })
})

describe('the planner', () => {
  const systems = systemsFrom('.')
  const fault = catalogue().find((one) => one.fault === 'deploy')!

  it('finds it first by its name', () => {
    expect(searchFaults('deploy').faults[0]).toEqual(fault)
  })

  it.each(['shop', 'valkey-sentinel'])('adds a valid deployment to a plan on %s', (system) => {
    const text = textOf([], system)
    const { plan, problems } = parsePlan(applyEdits(text, newFault(text, { fault }, systems).edits), systems)
    expect(errorsIn({ plan, problems })).toEqual([])
    expect(plan!.timeline).toHaveLength(1)
  })

  it.each(['{ workers: 2 }', 'workers: 2', 'workers=2'])('understands %j, also in place of a block', (typed) => {
    const block =
      'id: d\n    at: 0s\n    fault: deploy\n    settings:\n      workers: 5\n      breaker: true\n    target: orders'
    const text = applyEdits(textOf([block], 'shop'), [(now) => setTyped(now, 'timeline[0].settings', typed, systems)])
    expect(valueAt(text, 'timeline[0].settings')).toBe('{ workers: 2 }')
    expect(errorsIn(parsePlan(text, systems))).toEqual([])
  })
})
