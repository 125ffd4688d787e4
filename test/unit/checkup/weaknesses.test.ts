/** Which weaknesses drawn runs show: a cause needs its evidence, and rows are merged by cause. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Aftermath, LinkPeriod, LinkResult, RequestImpact } from '@shared/run/figures/impact'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import { CAUSES } from '@shared/vocabulary/checkup'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'
import { checkedUp, type Drawn } from './drawn'

/** The shop's links, with the requests that use them. It declares that an order needs payments, and browsing stock. */
const USERS: Record<string, string[]> = {
  'gateway->orders': ['order', 'view'],
  'gateway->stock': ['browse'],
  'orders->stock': ['order'],
  'orders->payments': ['order'],
  'stock->cache': ['browse'],
}
const PAYING = 'orders->payments'
const [END_MS, LOAD_END_MS] = [6_000, 19_000]

type Requests = Record<string, Partial<RequestImpact>>

interface Shown {
  requests?: Requests
  links?: Record<string, Partial<LinkPeriod>>
  /** the requests that never recover, and the links in that time */
  after?: { requests: Requests; links?: Record<string, Partial<LinkPeriod>> }
  facts?: Partial<ServiceFact>[]
  values?: Drawn['values']
}

const failed = (error: string, status?: number, good = 0): Partial<RequestImpact> => ({
  ...{ good, availability: good / 45 },
  error: { error, requests: 45 - good, ...(status && { status }) },
})
const [REFUSED, LATE, UNANSWERED] = [failed('503 busy', 503), failed('late'), failed('timeout')]
const stops = (...names: string[]) => Object.fromEntries(names.map((name) => [`unavailability.longest ${name}`, 3_000]))
const hangs = (...names: string[]) => Object.fromEntries(names.map((name) => [`response.p90 ${name}`, 2_500]))

const impactOf = (own: Requests = {}): RequestImpact[] =>
  ['order', 'view', 'browse'].map((name) => ({
    ...{ name, total: 45, good: 45, availability: 1, response_ms: { p50: 3, p99: 5, max: 5 } },
    ...own[name],
  }))

function drawnOf(
  id: string,
  { requests, links = {}, after, facts = [], values }: Shown,
  areUsersKnown: boolean,
): Drawn {
  const usual = { requests: 45, calls: 45, given_up: 0, connections: 0, sent_bytes: 900, received_bytes: 900 }
  const [before, during] = [null, id].map((fault) => ({ fault, from_ms: 0, to_ms: 3_000 }))
  const results = Object.entries(USERS).map(([link, names]) => ({
    ...{ link, speaks: 'http', used_by: areUsersKnown ? names : null },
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
    more: {
      goodput: { asked_per_s: 45 } as never,
      impact: [
        { ...before!, requests: impactOf() },
        { ...during!, requests: impactOf(requests) },
      ],
      links: results as LinkResult[],
      service_facts: [{ faults: [id], from_ms: 3_000, to_ms: LOAD_END_MS, facts: facts as ServiceFact[] }],
      ...(aftermath && { aftermath: [aftermath as Aftermath] }),
    },
  }
}

/** @param shown by experiment; a function gets the round */
async function found(shown: Record<string, Shown | ((round: number) => Shown)>, areUsersKnown = true) {
  const draw = (id: string, round: number): Drawn => {
    const own = shown[id] ?? {}
    return drawnOf(id, typeof own === 'function' ? own(round) : own, areUsersKnown)
  }
  const { result, row } = await checkedUp('shop', draw, { only: Object.keys(shown) })
  const weaknesses = result.weaknesses!
  for (const { id, findings } of result.rows)
    for (const { finding } of findings)
      expect(weaknesses.flatMap(({ shown_by }) => shown_by)).toContainEqual({ row: id, finding })
  const cell = (request: string, service: string) =>
    result.matrix!.requests.find(({ name }) => name === request)!.cells[result.matrix!.services.indexOf(service)]
  const [first] = weaknesses
  return {
    result,
    row,
    cell,
    first: first!,
    ids: weaknesses.map(({ id }) => id),
    said: `${first?.title}. ${first?.sentence}`,
  }
}

const SILENCE = {
  kind: 'stopped-calling',
  service: 'orders',
  called: 'payments',
  at_ms: 3_400,
  again_ms: null,
} as const
const staysBad = (order: Partial<RequestImpact>, more: Shown = {}): Shown => ({
  ...{ after: { requests: { order } }, facts: [SILENCE] },
  ...more,
})

describe('a missing recovery', () => {
  it('names the request, its error and the link, once for all rows that show it', async () => {
    const stuck = staysBad(failed('503 breaker open', 503))
    const { ids, first } = await found({ 'payments-down': stuck, 'payments-failing': stuck })
    expect(ids).toEqual([`never-calls-again:${PAYING}`])
    expect(`${first.sentence}`).toBe(
      'payments was back after 3 s, but orders never called payments again. order still failed 13 s after the fault: “503 breaker open”.',
    )
    expect(first).toMatchObject({ confirmed: true, requests: ['order'], error: '503 breaker open', service: 'orders' })
    expect(first.shown_by).toHaveLength(2)
  })

  it('reads differently if requests wait, and their hanging is not blamed on a timeout', async () => {
    const { ids, said } = await found({ 'payments-failing': staysBad(UNANSWERED, { values: hangs('order') }) })
    expect(ids).toEqual([`blocked:${PAYING}`])
    expect(said).toContain('order still hung without an answer')
  })

  const calling = (links: Partial<LinkPeriod>): Shown => ({
    after: { requests: { order: REFUSED }, links: { [PAYING]: links } },
  })
  it.each<[string, Shown, string]>([
    ['calls go on', calling({}), 'no-recovery:payments'],
    ['calls resume early', staysBad(REFUSED, { facts: [{ ...SILENCE, again_ms: 7_000 }] }), 'no-recovery:payments'],
    ['another link is silent', staysBad(REFUSED, { facts: [{ ...SILENCE, called: 'stock' }] }), 'no-recovery:payments'],
    ['no call could have been seen', calling({ calls: 0, unseen: 'refused' }), 'no-recovery:payments'],
    ['retries fail at once', calling({ calls: 135, failed: 135 }), 'no-recovery:payments'],
    ['no call arrives', calling({ calls: 0 }), `never-calls-again:${PAYING}`],
    ['retries time out', calling({ calls: 135, given_up: 130 }), `lasting-overload:${PAYING}`],
    ['statements are refused', calling({ errors: { '25P02': 40 } }), `aborted-transaction:${PAYING}`],
    ['calls still wait', staysBad(UNANSWERED, { facts: [{ ...SILENCE, waiting: 5 }] }), `dead-connections:${PAYING}`],
  ])('if %s', async (_, shown, id) => expect((await found({ 'payments-down': shown })).ids).toEqual([id]))

  it('is blamed on a process that has died, and then says nothing about needs', async () => {
    const exit = { kind: 'exited', service: 'orders', node: 'orders', at_ms: 3_200, code: 1, back_ms: null } as const
    const requests = { order: REFUSED, view: REFUSED }
    const dead = { requests, after: { requests }, facts: [{ ...exit, by_lab: false }], values: { 'exits.final': 1 } }
    const { ids, cell } = await found({ 'payments-down': dead })
    expect([ids, cell('view', 'payments')]).toEqual([[`died:${PAYING}`], 'not-seen'])
  })
})

describe('a long wait', () => {
  const hanging = (links: Shown['links']) =>
    found({ 'payments-silent': { requests: { order: UNANSWERED }, values: hangs('order'), links } })
  const OUTER = { 'gateway->orders': { waited_ms: 2_900 } }

  it.each<[Partial<LinkPeriod>, string]>([
    [{ waited_ms: 2_900, unanswered: true }, 'orders waits too long for payments'],
    [{ unseen: 'hanging' }, 'orders waits too long for payments'],
    [{ waited_ms: 34_900 }, 'orders waits for payments without a timeout'],
    [{ timeout: { ms: 5_003, calls: 9 } }, 'orders waits 5 s for payments, which is too long for users'],
    [{ timeout: { ms: 900, calls: 9, times: 3 } }, 'orders retries payments for longer than users wait'],
  ])('is blamed on the deepest link, which shows %j', async (period, title) => {
    const { first } = await hanging({ ...OUTER, [PAYING]: period })
    expect([first.id, first.link, `${first.title}`]).toEqual([`long-wait:${PAYING}`, PAYING, title])
  })

  it('is not blamed on a caller that gave up in time', async () => {
    const { first, said } = await hanging({ ...OUTER, [PAYING]: { timeout: { ms: 300, calls: 9, times: 1 } } })
    expect([first.link, first.service]).toEqual(['gateway->orders', undefined])
    expect(said).toMatch(/^Requests hang when payments fails.*gave up on payments after 300 ms.*took up to 2\.90 s/)
  })

  it('is one weakness for a slow and a silent service, if the request has a fallback', async () => {
    const { ids, first, result } = await found({
      'cache-down': {},
      'cache-slow': { requests: { browse: LATE }, values: stops('browse') },
      'cache-silent': { requests: { browse: LATE }, values: { ...stops('browse'), ...hangs('browse') } },
    })
    expect(ids).toEqual(['long-wait:stock->cache'])
    expect(new Set(first.shown_by.map(({ row }) => row))).toEqual(new Set(['cache-slow', 'cache-silent']))
    expect(result).not.toHaveProperty('likely_needs')
  })

  it('is no cause of late answers, unless the request is known to get by', async () =>
    expect((await found({ 'cache-slow': { requests: { browse: LATE }, values: stops('browse') } })).ids).toEqual([
      'outage:cache-slow',
    ]))

  it('in a stalled answer is blamed on a timeout for the head, if a silent service made nobody hang', async () => {
    const stalled = {
      requests: { order: UNANSWERED },
      values: hangs('order'),
      links: { [PAYING]: { waited_ms: 2_900 } },
    }
    const { ids } = await found({ 'payments-silent': { requests: { order: REFUSED } }, 'payments-stalled': stalled })
    expect(ids).toEqual([`head-only-timeout:${PAYING}`])
  })
})

describe('a request that fails with a service which it is not declared to need', () => {
  const fails = (name: string): Shown => ({ requests: { [name]: REFUSED }, values: stops(name) })

  it('has a new hard dependency if it calls the service, and is offered beside the declared needs', async () => {
    const { ids, cell, result } = await found({ 'cache-down': fails('browse'), 'cache-failing': fails('browse') })
    expect([ids, cell('browse', 'cache'), cell('view', 'cache')]).toEqual([
      ['new-dependency:browse->cache'],
      'needed',
      'optional',
    ])
    expect(result.likely_needs).toEqual({
      order: ['orders', 'stock', 'payments'],
      view: ['orders'],
      browse: ['stock', 'cache'],
    })
  })

  it('fails needlessly if it makes no such call, and is not offered', async () => {
    const { ids, cell, result } = await found({ 'payments-down': fails('view') })
    expect([ids, cell('view', 'payments'), result.likely_needs]).toEqual([['spreads:payments'], 'needless', undefined])
  })

  it('is not called needless if the calls could not be attributed', async () =>
    expect((await found({ 'payments-down': fails('view') }, false)).ids).toEqual(['new-dependency:view->payments']))

  it('has a gap in its fallback if it got by in another fault', async () => {
    const { ids, cell } = await found({ 'cache-down': {}, 'cache-failing': fails('browse') })
    expect([ids, cell('browse', 'cache')]).toEqual([['fallback-gap:cache-failing'], 'needless'])
  })

  it('is no hard dependency for a few failures', async () => {
    const few = { requests: { browse: failed('502', 502, 41) }, values: { 'availability browse': 41 / 45 } }
    const { ids, cell } = await found({ 'cache-down': few })
    expect([ids, cell('browse', 'cache')]).toEqual([['degraded:cache-down'], 'not-seen'])
  })
})

it('one row can show several weaknesses, and a symptom of a single run adds none', async () => {
  const silent = (round: number): Shown => ({
    requests: { order: UNANSWERED, view: LATE, ...(round === 0 && { browse: failed('late', undefined, 30) }) },
    values: { ...hangs('order'), 'availability view': 0, ...(round === 0 && { 'availability browse': 30 / 45 }) },
  })
  const { result, ids } = await found({ 'payments-silent': silent })
  expect(ids).toEqual(['crowds-out:payments', `long-wait:${PAYING}`])
  expect(result.weaknesses!.map(({ requests }) => requests)).toEqual([['view'], ['order']])
})

it('a service is optional only if a request got by without it', async () => {
  const { cell, ids } = await found({
    'cache-slow': {},
    'cache-failing': {},
    'payments-down': { requests: { view: { total: 2, good: 2 } } },
  })
  expect([cell('browse', 'cache'), cell('view', 'payments'), cell('browse', 'payments')]).toEqual([
    'not-seen',
    'not-seen',
    'optional',
  ])
  expect(ids).toEqual([])
})

it('a fallback that waits for a timeout each time is told, although every request was good', async () => {
  const requests = { browse: { response_ms: { p50: 305, p99: 310, max: 310 } } }
  const { row } = await found({
    'cache-silent': { requests, links: { 'stock->cache': { timeout: { ms: 300, calls: 40 } } } },
  })
  expect(`${row('cache-silent').sentence}`).toBe(
    'Every request was good. browse stayed good, but typically took 305 ms instead of 3 ms. stock gave up on cache after 300 ms.',
  )
})

it('an outage that outlasts its fault says so', async () => {
  const draw = (id: string) => (id === 'isolate-follower' ? { backMs: 10_600 } : undefined)
  const { row } = await checkedUp('etcd', draw, { only: ['isolate-follower'] })
  expect(`${row('isolate-follower').sentence}`).toMatch(/^For 10\.6 s, .* only 7\.60 s after the fault had ended\.$/)
})

it('lost writes are one weakness for all faults of the leader, and another for a power cut', async () => {
  const ids = ['crash-leader', 'isolate-leader', 'power-cut']
  const { result } = await checkedUp('etcd', (id) => (ids.includes(id) ? { values: { lost_writes: 2 } } : undefined), {
    only: ids,
  })
  expect(result.weaknesses!.map(({ id }) => id).sort()).toEqual(['lost-writes:leader', 'lost-writes:power-cut'])
  expect(result).not.toHaveProperty('matrix')
})

it('what was not examined names unused links, and the experiments without a judged run', async () => {
  const draw = (id: string) => (id === 'no-fault' ? { more: { unused_links: [PAYING] } } : undefined)
  const { result } = await checkedUp('shop', draw, { only: ['payments-down', 'payments-slow', 'cache-down'] })
  const namesOf = (kind: string) => result.not_examined!.filter((one) => one.kind === kind).map(({ names }) => names)
  expect([namesOf('experiments'), namesOf('links'), namesOf('faults')]).toEqual([
    [['payments-down', 'payments-slow']],
    [[PAYING]],
    [[]],
  ])
})

it('the handbook has the evidence of each cause', () => {
  const page = readFileSync(inRoot('resources', 'handbook', 'reference', 'checkup-weaknesses.md'), 'utf8')
  expect(CAUSES.filter((kind) => !page.includes(`\`${kind}:`))).toEqual([])
})

describe('an experiment that follows from another', () => {
  it('gets no second run for a weakness that is confirmed', async () => {
    const { ids, row, result } = await found({
      'payments-failing': staysBad(REFUSED),
      'payments-cut-short': staysBad(REFUSED),
    })
    expect([ids, result.answer]).toEqual([[`never-calls-again:${PAYING}`], 'failed'])
    expect(row('payments-cut-short').findings).toMatchObject([{ confirmed: false, of: 1 }])
    expect(`${row('payments-cut-short').sentence}`).toContain('no further run')
  })

  it('gets one for the same symptom with another cause', async () => {
    const { row } = await found({ 'payments-failing': staysBad(REFUSED), 'payments-cut-short': staysBad(UNANSWERED) })
    expect(row('payments-cut-short').findings).toMatchObject([{ confirmed: true, of: 2 }])
  })
})

it.each([
  [{ waited_ms: 2_900, unanswered: true as const }, 'long-wait:stock->cache'],
  [{}, 'degraded:cache-silent'],
])('a few users without an answer are blamed on a link only if it has waited: %j', async (period, id) => {
  const requests = { browse: failed('timeout', undefined, 42) }
  const shown = { requests, links: { 'stock->cache': period }, values: { 'availability browse': 0.9 } }
  expect((await found({ 'cache-silent': shown })).ids).toEqual([id])
})

it('a service is not optional for a request that it makes late without being called', async () => {
  const { cell } = await found({ 'payments-silent': { requests: { view: LATE }, values: stops('view') } })
  expect([cell('view', 'payments'), cell('browse', 'payments')]).toEqual(['needless', 'optional'])
})

describe('acknowledged orders that users go on asking for', () => {
  const exit = { kind: 'exited', service: 'stock', node: 'stock', by_lab: true, at_ms: 3_000, back_ms: 6_000 } as const
  const GONE = failed('404 no such order', 404, 30)

  async function idsOf(acknowledgedMs: number, error = GONE) {
    const file = join(newFolder(), 'shop.yaml')
    const shop = readFileSync(inRoot('resources/systems/shop.yaml'), 'utf8')
    writeFileSync(file, `${shop}\nchecks: { stay: { each: order, then: view } }\n`)
    const around = [{ faults: [], when: null, violations: 9, first_ms: acknowledgedMs, last_ms: 5_000 }]
    const checks = [{ name: 'stay', kind: 'then', each: 'order', verdict: 'violated', summary: 'lost', around }]
    const draw = (id: string): Drawn => {
      if (id === 'no-fault') return drawnOf(id, {}, true)
      const shown = { after: { requests: { view: error } }, facts: id === 'stock-down' ? [exit] : [] }
      const drawn = drawnOf(id, { ...shown, values: { 'check stay': 'violated' } }, true)
      const by_request = [{ name: 'view', errors: [{ ...error.error, status: error.error!.status }] }]
      return { ...drawn, more: { ...drawn.more, checks, by_request } as never }
    }
    const { result } = await checkedUp(file, draw, { only: ['stock-down', 'stock-failing'] })
    return result.weaknesses!.map(({ id }) => id).sort()
  }

  it('are one weakness, and no restart is blamed for what was acknowledged after the exit', async () =>
    expect(await idsOf(4_000)).toEqual(['lost-writes:stay@stock']))

  it('are forgotten in a restart if they were acknowledged before it', async () =>
    expect(await idsOf(2_000)).toEqual(['forgets:stock', 'lost-writes:stay@stock']))

  it('don’t explain other errors that last', async () =>
    expect(await idsOf(4_000, failed('500 broken', 500))).toContain('no-recovery:stock'))
})

it('a missing recovery is one weakness for a service, and hides no outage of a request that has recovered', async () => {
  const shown: Shown = {
    requests: { order: REFUSED, view: REFUSED },
    after: { requests: { order: REFUSED } },
    values: stops('order', 'view'),
  }
  const draw = (id: string) => drawnOf(id, id === 'no-fault' ? {} : shown)
  const { result } = await checkedUp('shop', draw, { only: ['payments-down', 'payments-failing'] })
  expect(result.weaknesses!.map(({ finding, requests }) => [finding, requests])).toEqual([
    ['no-recovery', ['order']],
    ['outage', ['view']],
  ])
})
