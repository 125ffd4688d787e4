/** Where a plan may take the names of a service away. */
import { expect, it } from 'vitest'
import { inOrder } from '@shared/plan/expand'
import { faultCalled } from '@shared/plan/faults'
import { planOfContainers, planOfShop } from './shop'

const entry = (target: string): string => `{ id: names, at: 1s, for: 2s, fault: unresolvable, target: ${target} }`
const errorsOf = ({ problems }: ReturnType<typeof planOfShop>): string[] =>
  problems.flatMap(({ severity, path, message }) => (severity === 'error' ? `${path}: ${String(message)}` : []))

it('acts on all replicas of a service that a container calls, and gives the names back', () => {
  const { plan } = planOfContainers(entry('payments'))
  const [{ calls, undo }] = [...inOrder(plan!, 7)]
  const body = (isResolvable: boolean) => ({ id: 'names', isResolvable })
  expect(calls).toEqual(['payments1', 'payments2'].map((path) => ({ method: 'NAMES', path, body: body(false) })))
  expect(undo).toEqual(['payments2', 'payments1'].map((path) => ({ method: 'NAMES', path, body: body(true) })))
})

it.each(['bank', 'web', 'payments1', 'web->db'])('is refused for %s, with the services that it can have', (target) => {
  expect(errorsOf(planOfContainers(entry(target)))).toEqual([expect.stringMatching(/target: .*payments.*db/)])
})

it('is refused where no caller is a container', () => {
  expect(errorsOf(planOfShop(entry('payments')))).toEqual([expect.stringContaining('no container calls a service')])
})

it('may be in force while its service has crashed', () => {
  const both = `${entry('db')}\n  - { id: crash, at: 1s, for: 2s, fault: crash, target: db }`
  expect(errorsOf(planOfContainers(both))).toEqual([])
})

it.each(['dns-error', 'pod-dns-error', 'DNS'])('is suggested for %s', (name) => {
  expect(faultCalled(name)).toBe('unresolvable')
})
