/** Which experiments on processes a system gets, what they expect, and what their findings say. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { FaultResult, Report } from '@shared/run/report'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { batteryOf } from '../../../src-main/checkup/battery'
import { planOf } from '../../../src-main/checkup/plans'
import { newFolder } from '../../folder'
import { checkedUp, examined } from './drawn'

const SYSTEM = join(import.meta.dirname, '../../services/post-office/system.yaml')
const { text, plan, systems } = await examined(SYSTEM)

const link = (name: string, speaks: string, calls: number) => ({
  ...{ link: name, speaks, used_by: ['send', 'quote'] },
  periods: [{ fault: null, from_ms: 0, to_ms: 1_000, requests: 60, calls, sent_bytes: calls }],
})
const control = {
  requests: { total: 300, ok: 300 },
  starts: [{ service: 'api', took_ms: 900, links: ['api->rates', 'api->queue'] }],
  links: [
    ...[link('balancer->api', 'http', 60), link('api->rates', 'http', 15), link('api->queue', 'tcp', 50)],
    ...[link('mailer->queue', 'tcp', 50), link('mailer->store', 'http', 15)],
  ],
} as Report
/** The facts of two requests that use the rates and the queue. These go on working without either. */
const factsWith = (...working: string[]) => {
  const [names, links] = [
    ['send', 'quote'],
    ['api->rates', 'api->queue'],
  ]
  const calls = links.map((name) => ({ link: name }))
  const after = (request: string) => ({ reset: { got: working.includes(request) ? 'usual' : 'error' } })
  return {
    requests: names.map((name) => ({ name, to: 'api', calls })),
    links: calls.map((call) => ({ ...call, calls: [{ ...call, waits: {}, after: {} }] })),
    uses: names.flatMap((request) => calls.map((call) => ({ ...call, request, after: after(request) }))),
  } as unknown as Timeouts
}

const batteryWith = (timeouts: Timeouts | null = null, runs: Record<string, Report[]> = {}) =>
  batteryOf(plan, { control, timeouts, runs: new Map(Object.entries(runs)) })

function planFor(id: string, timeouts: Timeouts | null = null) {
  const basis = { text, plan, description: descriptionFor(plan, systems), faultMs: 3_000, control, timeouts }
  const written = parsePlan(
    planOf(
      batteryWith(timeouts).find((one) => one.id === id)!,
      basis,
    ),
    systems,
  ).plan!
  return { timeline: written.timeline, metrics: written.expect.map(({ metric }) => metric) }
}

it.each(['api-deploy', 'mailer-deploy', 'api-starts-without-queue', 'cache-restarts', 'api1-frozen', 'api1-slow'])(
  '%s checks the data, and that processes and workers go on',
  (id) => expect(planFor(id).metrics).toEqual(expect.arrayContaining(['check', 'exits.final', 'workers.resumed'])),
)

it('only a balancer of the system has to keep every request from failing, and to avoid a bad replica', () => {
  expect(['api', 'store', 'balancer'].filter((name) => planFor(`${name}-deploy`).metrics.includes('failures'))).toEqual(
    ['api'],
  )
  expect(['api1', 'store1'].filter((id) => planFor(`${id}-frozen`).metrics.includes('availability'))).toEqual(['api1'])
  expect(batteryWith().map(({ id }) => id)).not.toContain('store1-slow')
})

it('databases and stand-ins are not deployed', () =>
  expect(batteryWith().flatMap(({ kind, service }) => (kind === 'deployment' ? service! : []))).toEqual([
    ...['balancer', 'api', 'store', 'mailer'],
  ]))

it.each([
  ['node httpdemo.js', true],
  ['node /srv/envoy-app/app.js', true],
  ['sh -c "exec /usr/sbin/nginx -c web.conf"', false],
])('the command %s gets a deployment: %s', async (command, isDeployed) => {
  const file = join(newFolder(), 'system.yaml')
  const web = `{ run: '${command}', ready: GET / }`
  writeFileSync(file, `system: 1\nname: Web\nservices: { web: ${web} }\nrequests: { view: { to: web, http: GET / } }\n`)
  expect(batteryOf((await examined(file)).plan).some(({ id }) => id === 'web-deploy')).toBe(isDeployed)
})

it('a service is kept at work when it has to stop, and a worker when it is killed', () => {
  expect(planFor('api-deploy').timeline).toMatchObject([
    { fault: 'latency', target: { text: 'api->queue' }, values: { latency: 100 } },
    { fault: 'rolling-restart' },
  ])
  expect(planFor('mailer-dies').timeline).toMatchObject([
    { fault: 'partition', target: { text: 'mailer->store' } },
    { fault: 'crash' },
  ])
})

it('a service starts only without the dependencies that it used in its first start', () =>
  expect(
    batteryWith().flatMap(({ id, link: cut, group }) => (id.startsWith('api-starts') && group ? cut! : [])),
  ).toEqual(['api->rates', 'api->queue']))

it.each([
  ['rates', ['send'], true],
  ['rates', [], false],
  ['queue', ['send', 'quote'], true],
  ['queue', ['quote'], false],
])('a start must not wait for %s if %j worked without it: %s', (called, working, is) =>
  expect(planFor(`api-starts-without-${called}`, factsWith(...working)).metrics.includes('startup.time')).toBe(is),
)

it.each([
  ['store-deploy', 'shutdown.dropped', 'degraded', /^900 requests that .*had accepted failed during the shutdown/],
  ['api-starts-without-queue', 'exits', 'degraded', /as a supervisor would/],
  ['queue-down', 'exits.final', 'no-recovery', /nothing started it again/],
])('in %s, %s is the finding %s', async (id, metric, finding, sentence) => {
  const places = ['store1']
  const { row } = await checkedUp(SYSTEM, (own) => (own === id ? { values: { [metric]: 900 }, places } : undefined), {
    only: [id],
  })
  expect(row(id)).toMatchObject({ finding, confirmed: true })
  expect(`${row(id).sentence}`).toMatch(sentence)
})

it('a second replica dies only if the crash of the first has told nothing', () => {
  const isSpared = (runs: Record<string, Report[]>) =>
    batteryWith(null, runs).find(({ id }) => id === 'api2-dies')!.onlyIfNamed
  expect([{}, { 'api1-dies': [control] }, { 'api1-dies': [] }].map(isSpared)).toEqual([true, true, false])
})

it.each([
  ['store-deploy', 'shutdown.dropped', 9, 1],
  ['store-deploy', 'shutdown.dropped', 1, 2],
  ['store-deploy', 'shutdown.killed', 1, 1],
  ['store-deploy', 'startup.errors', 9, 2],
  ['api-starts-without-queue', 'exits', 1, 1],
  ['queue-restarts', 'exits.final', 1, 1],
])('in %s, %s of %i is confirmed after %i runs', async (id, metric, value, runs) => {
  const drawn = { values: { [metric]: value }, places: ['store1'] }
  const flawless = { more: { requests: control.requests } }
  const { row, result } = await checkedUp(SYSTEM, (own) => (own === id ? drawn : flawless), { only: [id] })
  expect(row(id)).toMatchObject({ confirmed: true, runs: { length: runs } })
  expect(result.weaknesses!.map(({ confirmed }) => confirmed)).toEqual([true])
})

it('a deployment with a bad stop and a bad start gets a second run, and names both', async () => {
  const drawn = { values: { 'shutdown.dropped': 900, 'startup.errors': 900 }, places: ['store1'] }
  const { result } = await checkedUp(SYSTEM, (id) => (id === 'store-deploy' ? drawn : {}), { only: ['store-deploy'] })
  expect(result.weaknesses!.map(({ id }) => id).toSorted()).toEqual(['no-drain:store', 'ready-too-early:store'])
})

it('a run that something has disturbed proves no kill', async () => {
  const drawn = { values: { 'shutdown.killed': 1 }, places: ['store1'], valid: false }
  const draw = (id: string, round: number) => (id === 'store-deploy' && round === 0 ? drawn : undefined)
  const { row } = await checkedUp(SYSTEM, draw, { only: ['store-deploy'], keepsSystems: false })
  expect(row('store-deploy').findings).toEqual([])
})

describe('a leader stays slow for longer', async () => {
  const cluster = (await examined('valkey-sentinel')).plan
  const runWith = (fault: Partial<FaultResult>) =>
    [
      { expectations: [], faults: [{ effective_ms: 0, elected_ms: null, onset_ms: null, ...fault }] },
    ] as unknown as Report[]

  it.each([
    ['if a dead one is replaced quickly, and users noticed nothing', 1_800, {}, true],
    ['not if a failover takes far longer than the delay', 5_500, {}, false],
    ['not if it waits for its followers', 1_800, { onset_ms: 100 }, false],
    ['not if it was replaced already', 1_800, { elected_ms: 900 }, false],
  ])('%s', (_, elected_ms, slowed, is) => {
    const runs = new Map(Object.entries({ 'crash-leader': runWith({ elected_ms }), 'slow-leader': runWith(slowed) }))
    expect(
      batteryOf(cluster, { control: null, timeouts: null, runs }).some(({ id }) => id === 'slow-leader-long'),
    ).toBe(is)
  })
})
