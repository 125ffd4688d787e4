/** Which experiments a system gets, and what a description can say about them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { isSelected } from '@shared/checkup/checkup'
import { descriptionFor } from '@shared/descriptions/in-plan'
import { SHIPPED_SYSTEMS } from '@shared/descriptions/shipped'
import { batteryOf } from '../../../src-main/checkup/battery'
import { planOf } from '../../../src-main/checkup/plans'
import { parseSystem, systemsFrom } from '../../../src-main/applications/loading/read-system'
import { newFolder } from '../../folder'
import { checkedUp, examined } from './drawn'

const idsOf = async (system: string, set: string[] = []) =>
  (await checkedUp(system, undefined, { set, only: ['*'], stopAfter: 0 })).result.rows.map(({ id }) => id)

it.each(['faultline', 'etcd', ...SHIPPED_SYSTEMS])(
  'every experiment of %s has a plan without problems',
  async (name) => {
    const { result } = await checkedUp(name, undefined, { only: ['*'], stopAfter: 0 })
    for (const { id, plan, sentence } of result.rows) {
      expect(plan, `${id}: ${sentence}`).not.toBeNull()
      const problems = parsePlan(plan!, systemsFrom('.')).problems
      // These two are true, and intended: drops test no connect timeout, and clients give up early.
      const messages = problems
        .map(({ message }) => `${id}: ${message}`)
        .filter((one) => !/connect timeout|clients give up/.test(one))
      expect(messages).toEqual([])
    }
  },
)

it('each role of a cluster is crashed, frozen, cut off in four ways and slowed', async () => {
  const faults = ['crash', 'freeze', 'isolate', 'deaf', 'mute', 'partial', 'slow']
  const roles = ['leader', 'follower'].flatMap((role) => faults.map((fault) => `${fault}-${role}`))
  expect(await idsOf('etcd')).toEqual(['no-fault', ...roles, 'slow-leader-long', 'rolling-restart', 'power-cut'])
  expect(await idsOf('etcd', ['cluster.nodes=1'])).toEqual(['no-fault', 'crash-n1', 'power-cut'])
})

it('each dependency is down, silent, slow and failing, and each replica dies', async () => {
  const ids = await idsOf('shop', ['payReplicas=2'])
  expect(ids.filter((id) => /^(payments|gateway)/.test(id))).toEqual([
    ...['dies', 'deploy', 'starts-without-orders', 'starts-without-stock'].map((what) => `gateway-${what}`),
    ...['down', 'silent', 'slow', 'failing'].map((what) => `payments-${what}`),
    ...['throttled', 'stalled', 'cut-short', 'garbled', 'prolonged'].map((what) => `payments-${what}`),
    ...['dead-connections', 'outage'].map((what) => `payments-${what}`),
    ...['just-in-time', 'too-late', 'fallback'].map((what) => `payments-${what}`),
    'payments1-dies',
    'payments2-dies',
    'payments1-frozen',
    'payments-deploy',
  ])
})

it('a request may fail while a service is broken that it needs, but it may not hang', async () => {
  const { row } = await checkedUp('shop', undefined, { only: ['payments-down'] })
  const { plan } = parsePlan(row('payments-down').plan!, systemsFrom('.'))
  const requestsOf = (metric: string) => plan!.expect.filter((one) => one.metric === metric).map(({ op }) => op)
  expect(requestsOf('unavailability.longest')).toEqual(['view', 'browse'])
  expect(requestsOf('response.p90')).toEqual(['order', 'view', 'browse'])
})

it.each([
  ['payments-down', ['gateway->orders']],
  ['payments-silent', ['gateway->orders']],
  ['payments-failing', ['gateway->orders', 'orders->payments']],
])('the plan of %s limits only the calls that a run can count', async (id, links) => {
  const { text, plan, systems } = await examined('shop')
  const control = {
    impact: [{ fault: null, requests: [{ total: 100 }] }],
    links: ['gateway->orders', 'orders->payments'].map((link) => ({ link, periods: [{ fault: null, calls: 50 }] })),
  }
  const basis = { text, plan, description: descriptionFor(plan, systems), faultMs: 3_000, control }
  const written = planOf(
    batteryOf(plan).find((one) => one.id === id)!,
    basis,
  )
  expect(parsePlan(written, systems).plan!.expect.flatMap(({ link }) => link ?? [])).toEqual(links)
})

it.each([
  ['gateway-dies', 23.5, 47_000],
  ['gateway-dies', 2, 10_000],
  ['payments-silent', 23.5, 10_000],
])('after %s, a system that took %d s to start has %d ms to recover', async (id, seconds, limitMs) => {
  const { text, plan, systems } = await examined('shop')
  const [started, load_start] = [0, seconds * 1_000].map((ms) => new Date(ms).toISOString())
  const control = { started, load_start, impact: [], links: [] }
  const basis = { text, plan, description: descriptionFor(plan, systems), faultMs: 3_000, control }
  const experiment = batteryOf(plan).find((one) => one.id === id)!
  expect(planOf(experiment, basis)).toMatch(
    new RegExp(`recovery.from_heal, fault: ${id}, is: "<= ${limitMs / 1_000}s"`),
  )
})

it.each([
  ['crash-leader', 'leader', true],
  ['crash-leader', 'lead', false],
  ['payments1-dies', 'payments', false],
  ['payments1-dies', 'payments*', true],
  ['crash-leader', 'c*-*er', true],
  ['aba', 'ab*ba', false],
])('%s is selected by %s: %s', (id, pattern, is) => expect(isSelected(id, pattern)).toBe(is))

it.each([
  [{ only: ['leeder'] }, /--only leeder selects no experiment/],
  [{ set: ['phases.faults=9s'] }, /sets phases itself/],
  [{ set: ['timeot=2s'] }, /timeot/],
  [{ set: ['timeout=fast'] }, /fast/],
])('refuses %j', (more, message) => expect(examined('http-service', more)).rejects.toThrow(message))

describe('a description', () => {
  const SHOP = `system: 1
name: Shop
settings: { timeout: 1s }
services:
  web: { run: "node web.js \${db} \${timeout}" }
  db: { run: node db.js }
requests: { order: POST /orders }
`
  const problemsOf = (more: string) =>
    parseSystem(SHOP + more).problems.map((one) => `${one.message} → ${one.suggestion}`)

  it('states promises and remedies, with lists or single words', () => {
    const more =
      'promises: { keepsWrites: false, needs: { order: db } }\nremedies: [{ prevents: outage, in: db-slow, settings: { timeout: 2s } }]'
    expect(parseSystem(SHOP + more).description).toMatchObject({
      promises: { keepsWrites: false, freshReads: false, needs: { order: ['db'] }, outageMs: 2_000 },
      remedies: [{ prevents: 'outage', in: ['db-slow'], settings: { timeout: '2s' } }],
    })
  })

  it.each([
    ['promises: { needs: { order: [dbb] } }', /no service "dbb".* → db/],
    ['promises: { needs: { ordr: [db] } }', /ordr.* → order/],
    ['remedies: [{ prevents: outage }]', /at least one setting/],
    ['remedies: [{ prevents: outage, settings: { timeout: "1s; rm" } }]', /1s; rm/],
  ])('has an error in %s', (more, message) => expect(problemsOf(more)).toEqual([expect.stringMatching(message)]))
})

describe('a cluster inside a system', () => {
  const file = join(newFolder(), 'shop.yaml')
  writeFileSync(
    file,
    `system: 1
name: Shop
services:
  web: { run: "node web.js \${cache}" }
  cache: { use: valkey-sentinel }
requests: { order: POST /orders }
`,
  )

  it('gets every fault that it gets alone, after those of a dependency', async () => {
    const [alone, inside] = await Promise.all(['valkey-sentinel', file].map((system) => examined(system)))
    const expected = batteryOf(alone!.plan)
      .slice(1)
      .map(({ id }) => `cache-${id.replace(/crash-(\w+)/, '$1-dies').replace(/(\w+)-(leader|follower)\b/, '$2-$1')}`)
    expect(batteryOf(inside!.plan).map(({ id }) => id)).toEqual([
      'no-fault',
      'timeouts',
      'call-by-call',
      ...['dies', 'deploy', 'starts-without-cache'].map((what) => `web-${what}`),
      ...['down', 'silent', 'slow', 'failing'].map((what) => `cache-${what}`),
      ...['dead-connections', 'outage', 'just-in-time', 'too-late'].map((what) => `cache-${what}`),
      ...expected,
      ...['all-dead-connections', 'all-restart', 'all-outage'],
      'spike',
      'spike-lower',
      'spike-with-delays',
    ])
  })

  it('has a valid plan for each, and only its own nodes are restarted or lose power', async () => {
    const { result, row } = await checkedUp(file, undefined, { only: ['*'], stopAfter: 0 })
    expect(result.rows.filter(({ plan }) => plan === null).map(({ id, sentence }) => `${id}: ${sentence}`)).toEqual([])
    expect(['cache-rolling-restart', 'cache-power-cut'].map((id) => row(id).target)).toEqual(['cache', 'cache'])
    expect(`${row('cache-leader-isolate').name}`).toBe('The leader of cache is isolated')
  })

  it('says that a power cut without a finding has not checked the data', async () => {
    const { row } = await checkedUp(file, undefined, { only: ['power-cut'] })
    expect(`${row('cache-power-cut').sentence}`).toMatch(/Whether writes were lost was not checked\.$/)
  })
})
