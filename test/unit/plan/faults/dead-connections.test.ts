/** The fault `dead-connections`, and the grace of a restart, in plans. */
import { expect, it } from 'vitest'
import { expand } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { planOfShop } from './shop'

const entry = (rest: string): string => `{ id: f, at: 1s, for: 2s, fault: ${rest} }`
const callsOf = (rest: string) => expand(planOfShop(entry(rest)).plan!, 1).schedule[0]!.calls
const errors = ({ problems }: ReturnType<typeof parsePlan>): string[] =>
  problems.flatMap(({ severity, message }) => (severity === 'error' ? [String(message)] : []))

it.each([
  ['web->db', ['web-db']],
  ['db<->web', ['web-db']],
  ['payments1', ['payments1-bank', 'web-payments1']],
  ['web, path: client', ['client-web']],
])('dead-connections on %s acts on the connections of callers, whatever their protocol', (target, proxies) => {
  const calls = callsOf(`dead-connections, target: ${target}`)
  expect(calls.map(({ path }) => path).toSorted()).toEqual(proxies)
})

it('dead-connections is refused against the direction of the calls, and on a cluster', () => {
  expect(errors(planOfShop(entry('dead-connections, target: db->web')))).toEqual([
    expect.stringContaining('Name the caller first'),
  ])
  const cluster = `faultline: 1\ntitle: T\ntimeline:\n  - ${entry('dead-connections, target: n1')}\n`
  expect(errors(parsePlan(cluster, noDescriptions))).toEqual([expect.stringContaining('this plan runs a cluster')])
})

it.each(['restart', 'rolling-restart'])('%s passes its grace to each stop', (fault) => {
  const bodies = (more: string) =>
    callsOf(`${fault}, target: payments${more}`).flatMap(({ method, body }) => (method === 'STOP' ? [body] : []))
  expect([bodies(', grace: 2s'), bodies('')]).toEqual([
    [{ graceMs: 2_000 }, { graceMs: 2_000 }],
    [null, null],
  ])
})
