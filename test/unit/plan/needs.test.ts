import { expect, it } from 'vitest'
import { capabilitiesOf, lacking } from '@shared/plan/capabilities'
import { expand } from '@shared/plan/expand'
import { faultOf } from '@shared/plan/faults'
import { catalogue } from '@shared/plan/faults/catalogue'
import { REGISTER, requestsMeantBy, workloadOf } from '@shared/workload/workload'
import type { PlanService } from '@shared/services/service'
import { planOfShop } from './faults/shop'
import { systemFor } from './system-for'
import { validPlan } from './valid-plan'

const service = (name: string, more: Partial<PlanService> = {}): PlanService => ({
  ...{ name, nodes: [name], speaks: 'tcp', calls: [], control: 'signals', hasPeers: false, isLed: false },
  ...more,
})
const named = workloadOf([
  { name: 'order', isRead: false, to: 'web' },
  { name: 'search', isRead: true, to: 'web' },
])
const ofServices = (...services: PlanService[]) =>
  capabilitiesOf({ cluster: { system: 'described', services }, workload: named })

it('services have no quorum, no leader and no consistency checks', () => {
  const own = ofServices(service('web', { speaks: 'http', calls: ['db'] }), service('db'))
  expect(own.toSorted()).toEqual(['commands', 'link-addresses', 'load', 'named-requests', 'node-folders', 'services'])
})

it('services have a leader or HTTP links only if one of them brings it', () => {
  expect(ofServices(service('web', { calls: ['db'] }), service('db', { isLed: true }))).toContain('leader')
  expect(ofServices(service('web', { calls: ['pay'] }), service('pay', { speaks: 'http' }))).toContain('http-links')
})

it('op selects one request by its name, or all of a kind', () => {
  expect(requestsMeantBy('order', named)).toEqual(['order'])
  expect(requestsMeantBy('read', named)).toEqual(['search'])
  expect(requestsMeantBy('write', REGISTER)).toEqual(['put', 'delete', 'cas', 'append'])
})

it.each(catalogue().flatMap(({ fault, example }) => (systemFor(fault) === 'faultline' ? [[fault, example]] : [])))(
  '%s declares that it needs more than a described system has exactly if it calls into a node',
  (fault, example) => {
    const plan = validPlan(`faultline: 1
title: T
cluster: { nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: n4 }, { id: n5 }, { id: n6, spare: true }] }
blastRadius: { nodes: 5, allowQuorumLoss: true }
timeline: [${example}]
`)
    const isInside = expand(plan, 1).schedule[0]!.calls.some(
      ({ method, body }) => ['NODE', 'ADMIN'].includes(method) || (method === 'START' && body !== null),
    )
    const described = capabilitiesOf({ ...plan, cluster: { ...plan.cluster, system: 'described' } })
    expect(lacking(described, faultOf(fault!).needs) !== null).toBe(isInside)
  },
)

const errorsOfShop = (more: string, entry = '{ id: f, at: 1s, for: 5s, fault: crash, target: db }'): string[] =>
  planOfShop(`${entry}\n${more}`)
    .problems.filter(({ severity }) => severity === 'error')
    .map(({ path, message, suggestion }) => `${path}: ${message} (${suggestion})`)

it.each([
  'expect: [{ metric: calls, link: web->payments, op: order, fault: f, during: fault, is: "<= 1.5" }]',
  'expect: [{ metric: calls, link: "payments -> bank", is: "< 2" }, { metric: attempts, is: "<= 1.2" }]',
  'expect: [{ metric: availability, op: write, is: ">= 99%" }]',
])('a plan for services can have %s', (more) => {
  expect(errorsOfShop(more)).toEqual([])
})

it.each([
  ['{ metric: lost_writes, is: "== 0" }', /^expect\[0\].metric: lost_writes is checked on keys.* \(availability\)$/],
  ['{ metric: elections, is: "== 0" }', /no node of Shop leads/],
  ['{ metric: calls, is: "<= 1" }', /calls needs a link: web->payments, payments->bank/],
  ['{ metric: calls, link: web->db, is: "<= 1" }', /the protocol of web->db is not known/],
  ['{ metric: calls, link: web->payment, is: "<= 1" }', /there is no link web->payment.* \(web->payments\)$/],
  ['{ metric: availability, link: web->payments, is: ">= 99%" }', /link is only valid with metric: calls/],
  ['{ metric: availability, op: orders, is: ">= 99%" }', /^expect\[0\].op: .* \(order\)$/],
])('a plan for services is told why it cannot expect %s', (expectation, error) => {
  expect(errorsOfShop(`expect: [${expectation}]`)).toEqual([expect.stringMatching(error)])
})

it.each([
  ['fault: large-values, size: 64KB', /large-values changes the values that are written/],
  ['fault: fsync-slow, delay: 50ms, target: db', /fsync-slow needs Faultline's own nodes/],
])('a plan for services is told why it cannot have %s', (fault, error) => {
  expect(errorsOfShop('', `{ id: f, at: 1s, for: 5s, ${fault} }`)).toEqual([expect.stringMatching(error)])
})
