/** The load generator against a real server whose requests need a login. */
import { expect, it, onTestFinished } from 'vitest'
import { SETUP_PAUSE_MS } from '@shared/plan/load/loads'
import type { OperationRecord } from '@shared/run/records/operation'
import { ClientGroups, loadWorkload } from '../../../src-main/load/groups'
import { type GeneratorHealth, Outbox } from '../../../src-main/load/outbox'
import type { WorkloadConfig } from '../../../src-main/load/protocol'
import { until } from '../../until'
import { validPlan } from '../plan/valid-plan'
import { type Reply, serviceOf, workloadOf } from './named-setup'

const REQUESTS = `
    client: { headers: { Authorization: "Bearer \${token}" } }
    requests:
      login: { http: POST /login, setup: true, keep: token }
      page: GET /page
      order: { http: POST /orders, keep: id }
      view: GET /orders/\${id}`
const BURST = 8

/** Returns a function that makes eight requests due at once, and resolves to their results. */
async function burstsTo(reply: Reply, op = 'page') {
  const { port, calls } = await serviceOf(reply)
  const written = '{ rate: 1000/s, arrivals: constant, client: { connectTimeout: 20s, readTimeout: 20s } }'
  const load = { ...validPlan(`faultline: 1\ntitle: a\nload: ${written}`).loads[0]!, mix: { [op]: 1 } }
  const config: WorkloadConfig = {
    ...{ system: 'described', described: workloadOf(REQUESTS), reads: 'read-index', seed: 1, originNs: '0' },
    ...{ groups: [{ load, clientPrefix: '', nodes: [{ id: 'web1', port }] }], goodWithinMs: null, durationMs: 60_000 },
  }
  const records: OperationRecord[] = []
  const outbox = new Outbox(
    async (report) => void (report.type === 'batch' && records.push(...report.operations)),
    () => ({}) as GeneratorHealth,
  )
  let nowNs = -1
  const groups = new ClientGroups(config, loadWorkload(config), outbox, () => nowNs, new Map())
  onTestFinished(() => groups.close())
  const burst = async (): Promise<Record<string, number>> => {
    nowNs += BURST * 1e6
    groups.sendDue()
    await until('all answers', () => groups.reading().inFlight === 0)
    await outbox.drain()
    const kinds = Map.groupBy(records.splice(0), ({ op, outcome, error }) => `${op} ${error ?? outcome}`)
    return Object.fromEntries([...kinds].map(([kind, own]) => [kind, own.length]))
  }
  return { burst, logins: () => calls.filter(({ url }) => url === '/login').length }
}

it('one login is sent, the other requests wait for it, and the same happens when its token has expired', async () => {
  let token = 'first'
  const { burst, logins } = await burstsTo(({ url, headers }) =>
    url === '/login' ? [200, { token }] : [headers.authorization === `Bearer ${token}` ? 200 : 401],
  )
  expect(await burst()).toEqual({ 'login ok': 1, 'page ok': 7 })
  token = 'second'
  expect(await burst()).toEqual({ 'page 401 Unauthorized': 8 })
  expect(await burst()).toEqual({ 'login ok': 1, 'page ok': 7 })
  expect(logins()).toBe(2)
})

it('requests also wait for a login that an earlier request needs', async () => {
  const { burst } = await burstsTo(() => [200, { token: 'secret', id: 1 }], 'view')
  expect(await burst()).toEqual({ 'login ok': 1, 'order ok': 7 })
})

it('requests fail with the name of a login that has failed, and it is repeated only after a pause', async () => {
  let isDown = true
  const { burst, logins } = await burstsTo(() => (isDown ? [503] : [200, { token: 'secret' }]))
  const startMs = performance.now()
  expect(await burst()).toEqual({ 'login 503 Service Unavailable': 1, 'page login failed: 503 Service Unavailable': 7 })
  isDown = false
  expect(await burst()).toEqual({ 'login ok': 1, 'page ok': 7 })
  expect(performance.now() - startMs).toBeGreaterThan(SETUP_PAUSE_MS / 2)
  expect(logins()).toBe(2)
})
