/** The links that a target names in a system of services. */
import { expect, it } from 'vitest'
import { planOfShop } from './shop'

it.each([
  ['web->payments1', ['web payments1']],
  ['payments->web', ['payments1 web', 'payments2 web']],
  ['*->payments', ['web payments1', 'web payments2']],
  ['*->bank', ['payments1 bank', 'payments2 bank']],
  ['web->payments1, *->bank, payments1->bank', ['payments1 bank', 'payments2 bank', 'web payments1']],
  ['*<->payments1', ['bank payments1', 'payments1 bank', 'payments1 web', 'web payments1']],
])('%s', (target, links) => {
  const { plan, problems } = planOfShop(
    `{ id: a, at: 1s, for: 2s, fault: latency, latency: 50ms, target: "${target}" }`,
  )
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  expect(plan!.timeline[0]!.target.links.map(({ from, to }) => `${from} ${to}`).toSorted()).toEqual(links)
})

it('a service without callers has no calls to break', () => {
  const { problems } = planOfShop('{ id: a, at: 1s, for: 2s, fault: latency, latency: 50ms, target: "*->web" }')
  expect(problems).toContainEqual(expect.objectContaining({ severity: 'error', path: 'timeline[0].target' }))
})

it('a list is refused if one of its links does not exist', () => {
  const { problems } = planOfShop('{ id: a, at: 1s, for: 2s, fault: reset, target: "web->payments, web->bank" }')
  expect(problems.map(({ message }) => `${message}`)).toContainEqual(expect.stringContaining('web->bank'))
})
