/** Which experiments on links and under load a system gets after its first runs, and what they expect. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { LinkPeriod, LinkResult, RequestImpact } from '@shared/run/figures/impact'
import type { ExpectationResult, Report } from '@shared/run/report'
import { descriptionFor } from '@shared/descriptions/in-plan'
import { batteryOf } from '../../../src-main/checkup/battery'
import { planOf } from '../../../src-main/checkup/plans'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { checkedUp, examined } from './drawn'

const FRAIL = inRoot('test', 'services', 'frail', 'system.yaml')
const { text, plan, systems } = await examined(FRAIL)

const NAMES = ['pay', 'save', 'look', 'about']
/** Of 200 requests, 50 have each name. */
const USUAL: Record<string, Partial<LinkResult> & { calls: number }> = {
  'edge->api': { calls: 200, used_by: NAMES },
  'api->payments': { calls: 50, used_by: ['pay'] },
  'api->backup': { calls: 0, used_by: null },
  'api->db': { calls: 150, used_by: ['save'], protocol: 'postgresql' },
  'api->cache': { calls: 50, used_by: ['look'], protocol: 'redis' },
}

interface Shown {
  links?: Record<string, Partial<LinkPeriod>>
  requests?: Record<string, Partial<RequestImpact>>
  missed?: Partial<ExpectationResult>[]
  unused?: string[]
  /** calls in the baseline */
  usual?: Record<string, number>
  facts?: Record<string, Partial<LinkResult>>
}

function reportOf(id: string, shown: Shown): Report {
  const { links = {}, requests = {}, missed = [], unused = ['api->backup'], usual: fewer = {} } = shown
  const periods = (during: object, usual: object) => [
    { fault: null, from_ms: 0, to_ms: 4_000, ...usual },
    { fault: id, from_ms: 4_000, to_ms: 8_000, ...usual, ...during },
  ]
  const impactOf = (own: Shown['requests']) => ({
    requests: NAMES.map((name) => ({ name, total: 50, good: 50, response_ms: { max: 5 }, ...own![name] })),
  })
  return {
    valid: true,
    faults: [{ id }],
    expectations: missed.map((one) => ({ fault: id, held: false, ...one })),
    impact: periods(impactOf(requests), impactOf({})),
    links: Object.entries(USUAL).map(([link, { calls, ...rest }]) => ({
      ...{ link, ...rest, ...shown.facts?.[link] },
      periods: periods(links[link] ?? {}, {
        calls: fewer[link] ?? calls,
        connections: 0,
        given_up: 0,
        requests: link === 'edge->api' ? 200 : 50,
      }),
    })),
    unused_links: unused,
    goodput: { asked_per_s: 50 },
  } as unknown as Report
}

/** Returns an experiment with its plan, once all have run and have shown nothing but this; null = it gets no run. */
function chosen(id: string, shown: Record<string, Shown> = {}) {
  const control = reportOf('no-fault', shown['no-fault'] ?? {})
  const runs = new Map(batteryOf(plan).map((one) => [one.id, [reportOf(one.id, shown[one.id] ?? {})]]))
  const experiment = batteryOf(plan, { control, runs }).find((one) => one.id === id)
  if (experiment === undefined) return null
  const basis = { text, plan, description: descriptionFor(plan, systems), faultMs: 3_000, control }
  const { timeline, expect: limits } = parsePlan(planOf(experiment, basis), systems).plan!
  return {
    experiment,
    faults: timeline.map(({ fault, target, values }) => [fault, target.text, values['latency'] ?? values['rate']]),
    scopesOf: (metric: string) => limits.filter((one) => one.metric === metric).map(({ op, link }) => op ?? link),
    limitOf: (metric: string, link: string) => limits.find((one) => one.metric === metric && one.link === link)?.value,
  }
}

const timingOut = (ms: number, more: Partial<LinkPeriod> = {}): Shown => ({
  links: { 'api->payments': { timeout: { ms, calls: 20 }, given_up: 20, ...more } },
})
const HUNG: Shown = { requests: { pay: { good: 0 } }, missed: [{ metric: 'response.p90', op: 'pay' }] }
const STUCK: Shown = { missed: [{ metric: 'recovery.from_heal' }] }

describe('bad answers', () => {
  it('are not tried on a link that no request uses', () => {
    expect(['throttled', 'stalled', 'too-late'].map((kind) => chosen(`backup-${kind}`))).toEqual([null, null, null])
  })

  it('may make users wait for Retry-After, but may not be repeated early', () => {
    const { scopesOf } = chosen('payments-throttled')!
    expect([scopesOf('early_retries'), scopesOf('response.p90')]).toEqual([['api->payments'], []])
  })

  it('stall only if a silence has not made all their users hang', () => {
    expect(chosen('payments-stalled')!.scopesOf('abandoned_calls')).toEqual(['api->payments'])
    expect(chosen('api-stalled')!.scopesOf('abandoned_calls')).toEqual([]) // only users call edge
    expect(chosen('payments-stalled', { 'payments-silent': HUNG })).toBeNull()
  })

  it('leave out a limit that a milder fault has broken, and say so', () => {
    const missed = [{ metric: 'unavailability.longest', op: 'look' }, { metric: 'recovery.from_heal' }]
    const { scopesOf, experiment } = chosen('payments-cut-short', { 'payments-failing': { missed } })!
    expect(scopesOf('unavailability.longest')).toEqual(['save', 'about'])
    expect(scopesOf('recovery.from_heal')).toHaveLength(1)
    expect(experiment.knownFrom).toContain('payments-failing')
  })

  it('last longer if a cache has kept most calls from them, but not if a breaker has', () => {
    const few = { 'payments-failing': { links: { 'api->payments': { calls: 2 } } } }
    expect(chosen('payments-prolonged', { ...few, 'no-fault': { usual: { 'api->payments': 1 } } })).not.toBeNull()
    expect(chosen('payments-prolonged', few)).toBeNull()
  })

  it('of a database limit its statements and connections, but not those of another one', () => {
    const { limitOf } = chosen('db-errors')!
    expect([limitOf('calls', 'api->db'), limitOf('connections', 'api->db')]).toEqual([7.5, 7.5])
    expect(limitOf('calls', 'api->cache')).toBeUndefined()
  })
})

it('a broker refuses messages only if it gets some that it can refuse, also in a spike', () => {
  const asBroker = (facts: Partial<LinkResult>) => ({
    'no-fault': { facts: { 'api->db': { protocol: 'amqp' as const, ...facts } } },
  })
  const control = reportOf('no-fault', asBroker({})['no-fault'])
  const planned = batteryOf(plan, { control, runs: new Map() }).find(({ id }) => id === 'db-errors')!
  expect(planned.entries[0]!.keys).toMatchObject({ fault: 'broker-error', error: 'nack' })
  const shown = asBroker({ unrefusable: true })
  expect(chosen('db-errors', shown)).toBeNull()
  const { experiment, faults } = chosen('spike-with-errors', shown)!
  expect(faults.map(([, target]) => target)).toEqual(['users', 'api->payments', 'api->cache'])
  expect(experiment.after).not.toContain('db-errors')
})

it('connections die unless an HTTP client has shown that it closes them', () => {
  expect(chosen('payments-dead-connections', { 'payments-silent': timingOut(1_000) })).toBeNull()
  expect(chosen('payments-dead-connections')!.scopesOf('unavailability.longest')).toEqual([])
  expect(chosen('cache-dead-connections')).not.toBeNull()
})

it('connections die although a gRPC client gives up calls, since it keeps its connection', () => {
  const control = reportOf('none', {})
  control.links!.find(({ link }) => link === 'api->payments')!.protocol = 'grpc'
  const runs = new Map([['payments-silent', [reportOf('payments-silent', timingOut(1_000))]]])
  expect(batteryOf(plan, { control, runs }).map(({ id }) => id)).toContain('payments-dead-connections')
})

describe('delays around a timeout', () => {
  const delaysFor = (shown: Record<string, Shown>) =>
    ['just-in-time', 'too-late'].map((kind) => chosen(`payments-${kind}`, shown)?.faults[0]![2])

  it.each([
    [2_000, [1_600, 2_500]],
    [1_000, [undefined, 1_400]],
    [500, [undefined, undefined]],
    [30_000, [undefined, undefined]],
  ])('of %i ms are those that the usual delay has not covered', (ms, delays) => {
    expect(delaysFor({ 'payments-stalled': timingOut(ms) })).toEqual(delays)
  })

  it('stay below a short one if a breaker has stopped the calls under the usual delay', () => {
    expect(delaysFor({ 'payments-slow': timingOut(500, { calls: 8 }) })).toEqual([400, undefined])
  })

  it('follow from the wait of users if the caller keeps its connection, unless they hung', () => {
    const waited = { requests: { pay: { response_ms: { p50: 990, p99: 1_000, max: 1_000 } } } }
    expect(delaysFor({ 'payments-silent': waited })).toEqual([undefined, 1_400])
    expect(delaysFor({ 'payments-silent': { ...HUNG, ...waited } })).toEqual([undefined, undefined])
  })

  it('act on the answers, and judge only the requests that don’t use the link', () => {
    const { faults, scopesOf } = chosen('payments-too-late', { 'payments-stalled': timingOut(1_000) })!
    expect(faults).toEqual([['latency', 'payments->api', 1_400]])
    expect([scopesOf('response.p90'), scopesOf('wrong_answers')]).toEqual([NAMES.slice(1), NAMES])
  })
})

describe('a fallback', () => {
  const brokenAfter = (id: string, down: Shown) =>
    chosen(`${id}-fallback`, { [`${id}-down`]: down })?.faults.map(([, target]) => target)

  it('is a link that only the fault has put to use, or one with clearly more calls', () => {
    expect(brokenAfter('payments', { unused: [] })).toEqual(['api->payments', 'api->backup'])
    expect(brokenAfter('cache', { links: { 'api->db': { calls: 300 } } })).toEqual(['api->cache', 'api->db'])
  })

  it('is not broken if the first fault alone has left lasting damage', () => {
    expect(brokenAfter('payments', { unused: [], missed: [{ metric: 'recovery.from_heal' }] })).toBeUndefined()
  })

  it('is not a link with its usual calls, or one on which whole requests are repeated', () => {
    expect(brokenAfter('payments', {})).toBeUndefined()
    expect(brokenAfter('cache', { links: { 'api->db': { calls: 300 }, 'edge->api': { calls: 400 } } })).toBeUndefined()
  })
})

describe('more load', () => {
  it('comes with faults on the last links in use, and stays below their timeouts', () => {
    expect(chosen('spike-with-delays', { 'payments-slow': timingOut(300) })!.faults).toEqual([
      ['spike', 'users', { times: 10 }],
      ['latency', 'payments->api', 240],
      ['latency', 'db->api', 500],
      ['latency', 'cache->api', 500],
    ])
  })

  it('is not combined with anything from which the system has not recovered', () => {
    const brokenAfter = (shown: Record<string, Shown>) =>
      chosen('spike-with-errors', shown)!.faults.map(([, target]) => target)
    expect(brokenAfter({})).toEqual(['users', 'api->payments', 'api->db', 'api->cache'])
    expect(brokenAfter({ 'payments-failing': STUCK, 'db-errors': STUCK })).toEqual(['users', 'api->cache'])
    expect(chosen('spike-with-delays', { spike: STUCK })).toBeNull()
  })

  it.each([
    [45, 'not-exercised', /^The system kept up with .* It was not overloaded/],
    [9, 'promised', /80 % of the pay requests failed.* back 1 s after the fault had ended/],
  ])('with %i good answers of 45 is %s', async (good, state, sentence) => {
    const drawn = { requests: { pay: { good } }, ...(good < 45 && { backMs: 5_000 }) }
    const { row } = await checkedUp(FRAIL, (id) => (id === 'spike' ? drawn : undefined), {
      only: ['spike'],
      stopAfter: 20,
    })
    expect([row('spike').state, String(row('spike').sentence)]).toEqual([state, expect.stringMatching(sentence)])
  })
})

it('only the last service of a chain answers 200 with an error', () => {
  expect(chosen('payments-garbled')!.scopesOf('wrong_answers')).toEqual(NAMES)
  expect([chosen('api-garbled'), chosen('db-garbled')]).toEqual([null, null])
})
