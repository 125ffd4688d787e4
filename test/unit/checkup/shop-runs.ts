/** Draws the runs of the shop under load, with what its requests, links and services did. */
import type { Aftermath, LinkPeriod, LinkResult, RequestImpact } from '@shared/run/figures/impact'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import { seededRandom, shuffled } from '@shared/stats/random'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { DETECTORS } from '../../../src-main/checkup/weaknesses/causes'
import type { Drawn } from './drawn'

/** The shop's links, with the requests that use them. It declares that an order needs payments, and browsing stock. */
const USERS: Record<string, string[]> = {
  'gateway->orders': ['order', 'view'],
  'gateway->stock': ['browse'],
  'orders->stock': ['order'],
  'orders->payments': ['order'],
  'stock->cache': ['browse'],
}
export const PAYING = 'orders->payments'
const [END_MS, LOAD_END_MS] = [6_000, 19_000]

/** What single requests show of that. No call was measured, so they name no weakness. */
export const CALLS = {
  ...{
    longest_ms: 8_000,
    longest_wait_ms: 1_000,
    flags: [],
    not_measured: [],
    uses: [],
    inconclusive: null,
    took_ms: 5_000,
  },
  links: Object.keys(USERS).map((link) => ({ link, protocol: 'http', attempts: {}, calls: [] })),
  requests: ['order', 'view', 'browse'].map((name) => ({
    ...{ name, to: 'gateway', usual_ms: 3 },
    calls: Object.keys(USERS)
      .filter((link) => USERS[link]!.includes(name))
      .map((link) => ({ link, call: 'GET /', depth: Number(!link.startsWith('gateway')), is_awaited: true })),
  })),
} as unknown as Timeouts

type Requests = Record<string, Partial<RequestImpact>>

export interface Shown {
  requests?: Requests
  links?: Record<string, Partial<LinkPeriod>>
  /** the requests that never recover, and the links in that time */
  after?: { requests: Requests; links?: Record<string, Partial<LinkPeriod>> }
  facts?: Partial<ServiceFact>[]
  values?: Drawn['values']
  places?: string[]
  more?: Drawn['more']
}

export const failed = (error: string, status?: number, good = 0): Partial<RequestImpact> => ({
  ...{ good, availability: good / 45 },
  error: { error, requests: 45 - good, ...(status && { status }) },
})
export const [REFUSED, LATE, UNANSWERED] = [failed('503 busy', 503), failed('late'), failed('timeout')]
export const stops = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [`unavailability.longest ${name}`, 3_000]))
export const hangs = (...names: string[]) => Object.fromEntries(names.map((name) => [`response.p90 ${name}`, 2_500]))

const impactOf = (own: Requests = {}): RequestImpact[] =>
  ['order', 'view', 'browse'].map((name) => ({
    ...{ name, total: 45, good: 45, availability: 1, response_ms: { p50: 3, p99: 5, max: 5 } },
    ...own[name],
  }))

export function drawnOf(id: string, { requests, links = {}, after, facts = [], values, places, more }: Shown): Drawn {
  if (id === 'timeouts') return { more: { timeouts: CALLS } }
  const usual = { requests: 45, calls: 45, given_up: 0, connections: 0, sent_bytes: 900, received_bytes: 900 }
  const [before, during] = [null, id].map((fault) => ({ fault, from_ms: 0, to_ms: 3_000 }))
  const results = Object.entries(USERS).map(([link, names]) => ({
    ...{ link, speaks: 'http', used_by: names },
    periods: [
      { ...before, ...usual },
      { ...during, ...usual, ...links[link] },
    ],
  }))
  const aftermath = after && {
    ...{ fault: id, from_ms: END_MS, to_ms: LOAD_END_MS, requests: impactOf(after.requests) },
    links: Object.keys(USERS).map((link) => ({ link, ...usual, ...after.links?.[link] })),
  }
  return {
    values: { ...values, ...(after && { 'recovery.from_heal': 13_000 }) },
    ...(places && { places }),
    more: {
      goodput: { asked_per_s: 45 } as never,
      impact: [
        { ...before!, requests: impactOf() },
        { ...during!, requests: impactOf(requests) },
      ],
      links: results as LinkResult[],
      service_facts: [{ faults: [id], from_ms: 3_000, to_ms: LOAD_END_MS, facts: facts as ServiceFact[] }],
      ...(aftermath && { aftermath: [aftermath as Aftermath] }),
      ...more,
    },
  }
}

/** Returns what a function returns with the detectors reversed, and then with two shuffled orders. */
export function inOtherOrders<T>(conclude: () => T): T[] {
  const [list, usual] = [DETECTORS as unknown[], [...DETECTORS]]
  try {
    return [usual.toReversed(), ...[1, 2].map((seed) => shuffled(usual, seededRandom(seed)))].map((order) => {
      list.splice(0, list.length, ...order)
      return conclude()
    })
  } finally {
    list.splice(0, list.length, ...usual)
  }
}
