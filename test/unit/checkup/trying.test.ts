/** What a check-up says that it is breaking, and where. */
import { expect, it } from 'vitest'
import type { Plan } from '@shared/plan/plan'
import type { FaultInForce } from '@shared/run/in-force'
import { describeTrying } from '../../../src-main/checkup/trying'

const clusterOf = (services: object[]) => ({ services }) as unknown as Plan['cluster']
const SHOP = clusterOf([
  { name: 'orders', nodes: ['orders1', 'orders2'], calls: ['payments'] },
  { name: 'payments', nodes: ['payments'], calls: [] },
])
const RAFT = clusterOf([{ name: '', nodes: ['n1', 'n2', 'n3'], calls: [], hasPeers: true }])

function tried(cluster: Plan['cluster'], ...faults: FaultInForce[]) {
  const trying = describeTrying(faults, cluster, (entries) => entries.join())
  return trying && [String(trying.text), ...trying.places]
}

const underLoad = (nodes: string[], at: { nodes?: string[]; links?: [string, string][] }): FaultInForce => ({
  ...{ origin: 'timeline', id: 'entry', nodes },
  at: { nodes: at.nodes ?? [], links: (at.links ?? []).map(([from, to]) => ({ from, to })), clients: [], groups: [] },
})

it('nothing is tried without a fault', () => expect(tried(SHOP)).toBeUndefined())

it('a round names its latest fault, and counts the other links', () => {
  const held = { origin: 'round', link: 'orders->payments', kind: 'silence' } as const
  expect(tried(SHOP, held, held)).toEqual(['payments doesn’t answer orders', 'orders->payments'])
  expect(tried(SHOP, { ...held, link: 'orders->db' }, held)).toEqual([
    'payments doesn’t answer orders (and 1 more link)',
    'orders->db',
    'orders->payments',
  ])
})

it('a lost answer is on its link, and a restart at its service', () => {
  const call = { origin: 'attempt', link: 'orders->payments', call: 'POST /charges', nth: 1 } as const
  expect(tried(SHOP, { ...call, fault: 'lost-answer' })).toEqual(['the answer to POST /charges is lost', call.link])
  expect(tried(SHOP, { ...call, link: 'user->orders', fault: 'restart-callee' })!.slice(1)).toEqual(['orders'])
})

it('a replica counts as its service, and answers as the link of their calls', () => {
  expect(tried(SHOP, underLoad(['orders2'], { nodes: ['orders2'] }))).toEqual(['entry', 'orders'])
  const links: [string, string][] = [
    ['payments', 'orders1'],
    ['orders2', 'payments'],
  ]
  expect(tried(SHOP, underLoad(['payments'], { links }))).toEqual(['entry', 'orders->payments'])
})

it('in a cluster, a node that is cut off is the place, and not its peers', () => {
  const links: [string, string][] = [
    ['n1', 'n2'],
    ['n3', 'n1'],
  ]
  expect(tried(RAFT, underLoad(['n1'], { links }))).toEqual(['entry', 'n1'])
  expect(tried(RAFT, underLoad([], { links: links.slice(0, 1) }))).toEqual(['entry', 'n1', 'n2'])
})
