/** The weaknesses, the matrix and the needs that follow from drawn facts of single requests. */
import { describe, expect, it } from 'vitest'
import type { Effects } from '@shared/call-by-call/effects'
import { withAccepted } from '@shared/checkup/accepted'
import type { Matrix } from '@shared/checkup/weaknesses'
import { parsePlan } from '@shared/plan/parse'
import type { LastingDamage, Wait } from '@shared/timeouts/timeouts'
import { withLaterRuns } from '../../../src-main/checkup/facts/later-runs'
import { concludeFrom, type DrawnCall, type DrawnRequests, drawTimeouts, FAILED, GOOD, WRONG } from './drawn-facts'
import { fromLoad } from './history'

const ENDLESS: Wait = { ms: null, watched_ms: 8_000, seen: 'still-waiting' }
const AT_ONCE = { attempts: 3, pauses_ms: [1, 1] }
const BACKED_OFF = { attempts: 3, pauses_ms: [100, 200] }

/** The request `page` makes one call. */
const single = (call: Partial<DrawnCall>): DrawnRequests => ({ page: [{ link: 'web->pay', ...call }] })
/** It reaches pay through api. */
const nested = (outer: Partial<DrawnCall>, inner: Partial<DrawnCall>): DrawnRequests => ({
  page: [{ link: 'web->api', timeoutMs: 1_000, inner: [{ link: 'api->pay', ...inner }], ...outer }],
})
const promising = (promises: object) => ({ described: { promises } })

describe('a well-built system', () => {
  const retried = { reset: BACKED_OFF, error: BACKED_OFF, throttled: BACKED_OFF, silence: BACKED_OFF }
  const requests: DrawnRequests = {
    ...nested({ timeoutMs: 5_000 }, { timeoutMs: 1_000, after: retried }),
    home: [{ link: 'web->tips', timeoutMs: 1_000, user: GOOD, after: { throttled: { user: { status: 429 } } } }],
  }

  it('has only expected weaknesses, with nested timeouts, a few retries and honest errors', async () => {
    const { ids, expected } = await concludeFrom(requests)
    expect(ids).toEqual([])
    expect(expected).toEqual([
      ...['long-wait:web->api', 'long-wait:api->pay', 'long-wait:web->tips'],
      ...['retry-after-ignored:api->pay', 'hard-dependency:api', 'hard-dependency:pay'],
    ])
  })

  it.each([
    [{ waits: '2s' }, ['long-wait:web->api', 'long-wait:api->pay']],
    [{ waits: '4s' }, ['long-wait:web->api']],
    [{ waits: '5s' }, []],
    [{ within: '500ms' }, ['long-wait:web->tips']],
  ])('is held to the promise %o if it states that itself', async (promises, ids) => {
    expect((await concludeFrom(requests, promising(promises))).ids).toEqual(ids)
  })
})

it('examines a system with a service that has the usual name of the load', async () => {
  expect((await concludeFrom({ page: [{ link: 'web->users' }] })).expected).toEqual(['hard-dependency:users'])
})

it('names each request once, also one with the name of a service', async () => {
  const call = { link: 'web->pay', timeoutMs: null }
  const { first } = await concludeFrom({ page: [call], pay: [call] })
  expect(first.sentence).toMatch(/page got no answer within 8 s\. This also affects pay\.$/)
})

describe('while the measurement goes on', () => {
  const requests: DrawnRequests = {
    page: [{ link: 'web->pay', timeoutMs: null }],
    home: [{ link: 'web->tips', after: { error: { attempts: 6, pauses_ms: [1, 1, 1, 1, 1] } } }],
    cart: [{ link: 'web->stock', after: { reset: { exited: ['web'] } } }],
    list: [{ link: 'web->ads', user: GOOD, after: { silence: { user: FAILED } } }],
  }

  it('the certain weaknesses are known, with their later ids and titles', async () => {
    const { early, weaknesses } = await concludeFrom(requests)
    expect(early.map(({ id }) => id)).toEqual(['died:web->stock', 'long-wait:web->pay', 'retry-storm:web->tips'])
    for (const { id, title } of early) expect(weaknesses.find((one) => one.id === id)!.title).toEqual(title)
  })

  it('an accepted weakness is left to the result', async () => {
    const accepted = [{ weakness: 'long-wait:*->pay', finding: 'degraded', because: 'known' }]
    const { early } = await concludeFrom(requests, { described: { accepted } })
    expect(early.map(({ id }) => id)).toEqual(['died:web->stock', 'retry-storm:web->tips'])
  })
})

describe('waits', () => {
  it.each([
    [300, []],
    [2_000, ['long-wait:api->pay']],
  ])('doubts a missing timeout beside one of 600 ms that closes nothing, behind %i ms', async (timeoutMs, ids) => {
    const wentOn = { answer: { ms: 600, watched_ms: 600, seen: 'went-on' } } as const
    const paying = { link: 'api->pay', call: 'POST /charges', timeoutMs: 600, waits: wentOn }
    const requests = {
      ...nested({ timeoutMs }, { timeoutMs: null, after: { silence: { user: { after_ms: timeoutMs } } } }),
      post: [{ link: 'web->api', call: 'POST /orders', timeoutMs: 900, inner: [paying] }],
    }
    expect((await concludeFrom(requests)).ids).toEqual(ids)
  })

  it('names a missing timeout once, at its own link, with the request, the call and the figures', async () => {
    const db: DrawnCall = {
      link: 'pay->db',
      call: 'GET /balance',
      timeoutMs: null,
      after: { silence: { user: { after_ms: 1_500 } } },
    }
    const { ids, first, rows, systems } = await concludeFrom(
      nested({ timeoutMs: 1_800 }, { timeoutMs: 1_500, inner: [db] }),
    )
    expect(ids).toEqual(['long-wait:pay->db'])
    expect(first).toMatchObject({
      title: 'pay doesn’t time out on db within 8 s',
      sentence:
        'pay was still waiting for GET /balance on db after 8 s. As a result, page failed with status 503 after 1.50 s.',
      ...{ finding: 'degraded', link: 'pay->db', service: 'pay', requests: ['page'], under_load: 'db-silent' },
      other_ids: expect.arrayContaining(['long-wait:*->db', 'inner-timeout:pay->db']),
      retest: { kind: 'timeouts', links: ['pay->db', 'api->pay', 'web->api'], requests: ['page'] },
    })
    expect(rows[0]).toMatchObject({ id: 'timeouts-long-wait-pay-to-db', experiment: 'timeouts', confirmed: true })
    expect(parsePlan(rows[0]!.plan!, systems).plan).toMatchObject({
      timeouts: { links: first.retest!.kind === 'timeouts' && first.retest!.links, ask: 'failures' },
      expect: [{ metric: 'timeouts.flags' }],
    })
  })

  const fallback = (timeoutMs: number | null): DrawnRequests => ({
    page: [
      { link: 'web->pay', user: GOOD },
      { link: 'web->spare', timeoutMs, fallback_of: { link: 'web->pay', call: 'GET /item' } },
    ],
  })
  const outlasting = (timeoutMs: number, more: Partial<DrawnCall> = {}): DrawnRequests =>
    nested({}, { timeoutMs, after: { silence: { user: { after_ms: 1_000 } } }, ...more })
  const often = { attempts: 8, pauses_ms: Array(7).fill(50) }

  it.each<[string, DrawnRequests, string[]]>([
    ['a fallback without a timeout', fallback(null), ['unprotected-fallback:web->spare']],
    ['a fallback with one', fallback(400), []],
    ['a body without a timeout', single({ waits: { stall: ENDLESS } }), ['head-only-timeout:web->pay']],
    ['a connection without a timeout', single({ waits: { connect: ENDLESS } }), ['long-wait:web->pay']],
    [
      'a short timeout that is repeated often',
      single({ timeoutMs: 1_000, after: { silence: often } }),
      ['long-wait:web->pay'],
    ],
    ['a watch that a sensible timeout outlasts', single({ waits: { answer: { ...ENDLESS, watched_ms: 4_000 } } }), []],
    ['a job that waits for a service', single({ timeoutMs: null, is_late: true, user: GOOD }), ['long-wait:web->pay']],
    ['a job that waits for a store', single({ timeoutMs: null, is_late: true, user: GOOD, protocol: 'redis' }), []],
    ['an inner timeout that is far longer', outlasting(2_300), ['inner-timeout:api->pay']],
    ['the same if the call is canceled', outlasting(2_300, { goes_on: { after_caller: false } }), []],
    ['an inner timeout that is a little longer', outlasting(1_200), []],
    ['an equal one that undoes a fallback', outlasting(1_000, { user: GOOD }), ['inner-timeout:api->pay']],
    [
      'retries that outlast the outer call',
      outlasting(800, { after: { silence: { ...BACKED_OFF, user: { after_ms: 1_000 } } } }),
      ['inner-timeout:api->pay'],
    ],
  ])('judges %s', async (_what, requests, ids) => {
    expect((await concludeFrom(requests)).ids).toEqual(ids)
  })

  it('blames the outer link if only its retries break the promise', async () => {
    const silence = { total: 3, repeated_on: ['web->api'], user: { after_ms: 2_700 } }
    const { ids, first } = await concludeFrom(
      nested({}, { timeoutMs: 900, after: { silence } }),
      promising({ waits: '2s' }),
    )
    expect([ids, first.title]).toEqual([['long-wait:web->api'], 'web retries api for longer than users wait'])
  })
})

describe('retries', () => {
  const unpaused = (attempts: number) => ({ attempts, pauses_ms: Array(attempts - 1).fill(1) })
  const paused = (attempts: number) => ({ attempts, pauses_ms: Array(attempts - 1).fill(60) })
  const endless = { ...paused(30), cut_short: 'still-trying', user: { got: 'none', after_ms: 4_000 } } as const

  it.each<[string, Partial<DrawnCall>, string[]]>([
    ['three attempts at once', { after: { error: AT_ONCE } }, []],
    ['six attempts at once', { after: { error: unpaused(6), throttled: unpaused(6) } }, ['retry-storm:web->pay']],
    ['six attempts with pauses', { after: { error: paused(6) } }, []],
    ['attempts without an end', { after: { error: endless, silence: endless } }, ['retry-storm:web->pay']],
    ['a job that is repeated with pauses', { is_late: true, user: GOOD, after: { error: paused(30) } }, []],
    ['a driver that resends with pauses', { protocol: 'redis', after: { reset: paused(30) } }, []],
    [
      'one that reconnects at once',
      { protocol: 'redis', after: { reset: unpaused(30) } },
      ['reconnect-storm:web->pay'],
    ],
    ['a 429 that is repeated at once', { after: { throttled: AT_ONCE } }, ['retry-after-ignored:web->pay']],
    ['a 429 that is repeated often', { after: { throttled: paused(6) } }, ['retry-after-ignored:web->pay']],
    ['a 429 that is obeyed', { after: { throttled: { attempts: 4, pauses_ms: [1_002, 998, 1_001] } } }, []],
  ])('judges %s', async (_what, call, ids) => {
    expect((await concludeFrom(single(call))).ids).toEqual(ids)
  })

  it('lets an accepted wait accept a storm only if the retries are what users wait for', async () => {
    const idsOf = async (call: Partial<DrawnCall>) => (await concludeFrom(single(call))).first.other_ids
    expect(await idsOf({ after: { error: unpaused(6) } })).toEqual(['reconnect-storm:web->pay'])
    expect(await idsOf({ timeoutMs: 5_000, after: { error: endless } })).not.toContain('long-wait:web->pay')
    expect(await idsOf({ after: { error: endless } })).toContain('long-wait:web->pay')
  })

  const layered = (attempts: number): DrawnRequests => {
    const after = { error: { ...paused(attempts), total: attempts * attempts, repeated_on: ['web->api'] } }
    const inner = ['api->pay', 'api->stock'].map((link) => ({ link, after }))
    return nested({ after: { error: paused(attempts) }, inner }, {})
  }

  it('makes one entry of all storms that an outer caller takes part in', async () => {
    const { ids, first } = await concludeFrom(layered(3))
    expect([ids, first.other_ids]).toEqual([
      ['retry-storm:api->pay'],
      expect.arrayContaining(['retry-storm:api->stock']),
    ])
    expect(first.sentence).toContain('api and web each retry, so one request sends GET /item on pay 9 times')
  })

  it('allows one retry in each of two layers', async () => {
    expect((await concludeFrom(layered(2))).ids).toEqual([])
  })
})

describe('damage', () => {
  const lasting = (more: Partial<LastingDamage>) => ({
    lasts: { watched_ms: 8_000, user: { ...FAILED, after_ms: 3 }, calls_again: false, ...more },
  })

  it('names a crash, which is neither a gap in a fallback nor a need', async () => {
    const { weaknesses, first, cell, needs } = await concludeFrom(
      single({ user: GOOD, after: { reset: { exited: ['web'], user: { got: 'error' } } } }),
    )
    expect([weaknesses.map(({ id }) => id), cell('page', 'pay'), needs]).toEqual([
      ['died:web->pay'],
      'breaks',
      undefined,
    ])
    expect(first).toMatchObject({
      finding: 'no-recovery',
      sentence: expect.stringContaining('the process of web exited'),
    })
  })

  it('names the crash of an outer caller once', async () => {
    const after = { error: { exited: ['web'] } }
    const { ids, first } = await concludeFrom(nested({ after }, { after }))
    expect([ids, first.other_ids]).toEqual([['died:web->api'], ['died:web->pay']])
  })

  it('sees no missing recovery in an exit that a restart policy follows', async () => {
    const requests = single({ after: { reset: { exited: ['web'] } } })
    const { first } = await concludeFrom(requests, { more: { restarted_by_policy: ['web'] } })
    expect(first).toMatchObject({ id: 'died:web->pay', finding: 'degraded' })
  })

  it.each<[string, Partial<LastingDamage>]>([
    ['never-calls-again:web->pay', {}],
    ['blocked:web->pay', { user: { got: 'none', after_ms: 4_000 } }],
    ['aborted-transaction:web->pay', { calls_again: true, error: '25P02' }],
    ['no-recovery:pay', { calls_again: true, error: '401' }],
  ])('names %s', async (id, lasts) => {
    const { ids, first } = await concludeFrom(single({ after: { error: lasting(lasts) } }))
    expect([ids, first.finding]).toEqual([[id], 'no-recovery'])
  })

  it('names a cached failure that outlasts a restart, and doesn’t say that a restart helps', async () => {
    const { ids, first } = await concludeFrom(single({ after: { reset: lasting({ outlasts_restart: true }) } }))
    expect([ids, first.title]).toEqual([['never-calls-again:web->pay'], 'web caches a failure of pay'])
    expect(first.sentence).toContain('a restart didn’t help')
  })

  it('names a crash when an idle connection is closed', async () => {
    const links = drawTimeouts(single({})).links.map((one) => ({ ...one, exits_when_closed: true as const }))
    const { ids, first } = await concludeFrom(single({}), { more: { links } })
    expect([ids, first.sentence]).toEqual([['died:web->pay'], expect.stringContaining('an idle connection to pay')])
  })

  it('blames only the outer caller that has stopped calling', async () => {
    const after = { error: lasting({}) }
    expect((await concludeFrom(nested({ after }, { after }))).ids).toEqual(['never-calls-again:web->api'])
  })

  it('blames only the call before a fallback if both have stopped', async () => {
    const after = { reset: lasting({}) }
    const spare = { link: 'web->spare', after, fallback_of: { link: 'web->pay', call: 'GET /item' } }
    expect(
      (
        await concludeFrom({
          page: [
            {
              link: 'web->pay',
              after: { reset: { ...after.reset, fallbacks: [{ link: spare.link, call: 'GET /item' }] } },
            },
            spare,
          ],
        })
      ).ids,
    ).toEqual(['never-calls-again:web->pay'])
  })

  it('names a consumer that doesn’t reconnect', async () => {
    const consuming = { link: 'mailer->queue', protocol: 'amqp', is_late: true, user: GOOD } as const
    const requests = {
      post: [
        { link: 'web->queue', protocol: 'amqp' },
        { ...consuming, reconnect: { is_seen: false, watched_ms: 8_000 } },
      ],
    }
    expect((await concludeFrom(requests as DrawnRequests, { workers: ['mailer'] })).ids).toEqual([
      'stuck-worker:mailer->queue',
    ])
  })

  it('names a wrong answer at the caller that hides errors, and lists the ids of its experiments', async () => {
    const { ids, first, cell } = await concludeFrom(nested({ user: WRONG }, { user: WRONG, after: { garbled: {} } }))
    expect([ids, first.link, cell('page', 'pay')]).toEqual([['wrong-answers:api'], 'web->api', 'wrong-answers'])
    expect(first.other_ids).toEqual(expect.arrayContaining(['wrong-answers:pay', 'wrong-answers:pay-garbled']))
  })
})

it('takes a garbled answer that is passed on for a flaw only if the description says what a good one has', async () => {
  const requests = single({ after: { garbled: { user: WRONG } } })
  const unchecked = await concludeFrom(requests)
  expect([unchecked.ids, unchecked.cell('page', 'pay')]).toEqual([[], 'needed'])
  const described = { requests: { page: { to: 'web', http: 'GET /page', has: ['price'] } } }
  expect((await concludeFrom(requests, { described })).ids).toEqual(['wrong-answers:pay'])
})

describe('a request that fails without a service', () => {
  const GAP = single({ user: GOOD, after: { silence: { user: FAILED } } })
  const cache = { link: 'web->cache', protocol: 'redis', call: 'GET' } as const
  const filling = { ...cache, call: 'SET', kind: 'write' } as const
  const [stock, tips] = [{ link: 'web->stock' }, { link: 'web->tips' }]

  it.each<[string, DrawnRequests, string]>([
    ['it gets by after another fault', GAP, 'web->pay'],
    ['it gets by without a whole answer', single({ user: GOOD, after: { cut: { user: FAILED } } }), 'web->pay'],
    ['only an outer caller lacks a fallback', nested({ after: { reset: { user: GOOD } } }, {}), 'web->api'],
    [
      'it has a fallback only for refused connections',
      {
        page: [
          { link: 'web->pay', waits: { refused: { ms: 3, watched_ms: 3, seen: 'answered' } } },
          { ...stock, fallback_of: { link: 'web->pay', call: 'GET /item' } },
        ],
      },
      'web->pay',
    ],
    ['the service is a cache', { page: [cache, { ...stock, is_cached: true }] }, 'web->cache'],
    ['only the filling of a cache fails it', { page: [{ ...cache, user: GOOD }, filling] }, 'web->cache'],
    ['its answer doesn’t wait for the call', single({ is_late: true }), 'web->pay'],
    [
      'another read gets by without the same call',
      { page: [stock, tips], home: [{ ...tips, user: GOOD }] },
      'web->tips',
    ],
  ])('does so needlessly if %s', async (_why, requests, link) => {
    const { ids, first, cell, needs } = await concludeFrom(requests)
    const service = link.split('->')[1]!
    expect([ids, first.requests, cell('page', service)]).toEqual([[`fallback-gap:${link}`], ['page'], 'needless'])
    expect(needs?.['page'] ?? []).not.toContain(service)
  })

  it.each<[string, DrawnRequests]>([
    ['it only leaves a bad answer unread', single({ after: { garbled: { user: GOOD } } })],
    [
      'it can do without another route',
      { page: [{ link: 'web->pay' }, { link: 'web->pay', call: 'GET /offer', user: GOOD }] },
    ],
    ['it writes, and a read gets by', { post: [stock, tips], home: [{ ...tips, user: GOOD }] }],
    ['it asks for nothing else, and another read gets by', { page: [tips], home: [{ ...tips, user: GOOD }] }],
    [
      'it only overlooks that its write was refused',
      { post: [{ ...stock, kind: 'write', after: { error: { user: GOOD } } }] },
    ],
    ['it keeps sessions and jobs there', { post: [{ ...cache, user: GOOD }, filling] }],
  ])('needs it if %s', async (_why, requests) => {
    const { ids, needs } = await concludeFrom(requests)
    expect([ids, Object.keys(needs!)]).toEqual([[], [Object.keys(requests)[0]]])
  })

  it('does so needlessly if a miss in the cache leads to a later call', async () => {
    const requests = { page: [cache, { ...tips, user: GOOD }, stock] }
    const uses = drawTimeouts(requests).uses!.map((use) =>
      use.link === stock.link ? { ...use, cached_in: cache.link } : use,
    )
    expect((await concludeFrom(requests)).ids).toEqual([])
    const { ids, first } = await concludeFrom(requests, { more: { uses } })
    expect([ids, first.sentence]).toEqual([['fallback-gap:web->cache'], expect.stringContaining('calls stock')])
  })

  it('is told to shorten its wait if the outer caller leaves before the fallback has finished', async () => {
    const { first } = await concludeFrom(
      nested({}, { timeoutMs: 800, user: GOOD, after: { silence: { user: { after_ms: 1_010 } } } }),
    )
    expect([first.id, first.sentence]).toEqual([
      'fallback-gap:api->pay',
      expect.stringContaining('web had given up after 1 s'),
    ])
    expect(String(first.advice)).toContain('a timeout of its own')
  })

  it('may do so if the description lists that need, and has a new dependency otherwise', async () => {
    const { ids, needs } = await concludeFrom({ ...GAP, home: [stock] }, promising({ needs: { page: ['pay'] } }))
    expect([ids, needs]).toEqual([['new-dependency:home->stock'], { page: ['pay'], home: ['stock'] }])
  })

  it.each<[string, 'degraded' | 'outage', DrawnRequests]>([
    ['fallback-gap:pay-silent', 'degraded', GAP],
    ['hard-dependency:cache', 'outage', { page: [{ ...cache, user: GOOD }, filling] }],
  ])('is still accepted as %s, which a load has seen as %s', async (weakness, finding, requests) => {
    const { rows, weaknesses } = await concludeFrom(requests)
    const judged = withAccepted(rows, weaknesses, [{ weakness, finding, because: 'known' }])
    expect(judged.weaknesses.map(({ accepted }) => accepted)).toEqual(['known'])
  })

  it('is still accepted by the ids and symptoms of the experiments under load', async () => {
    const { rows, weaknesses } = await concludeFrom({ ...GAP, home: [{ ...stock, timeoutMs: null }] })
    const entries = [
      { weakness: 'fallback-gap:pay-silent', finding: 'outage', because: 'known' },
      { weakness: 'long-wait:*->stock', finding: 'degraded', because: 'known' },
      { weakness: 'hard-dependency:stock', finding: 'outage', because: 'known' },
    ] as const
    const judged = withAccepted(rows, weaknesses, entries)
    expect(judged.accepted!.map(({ state }) => state)).toEqual(['applied', 'applied', 'applied'])
    expect(judged.rows.map(({ findings }) => findings[0]!.accepted)).toEqual([true, true, true])
  })
})

describe('the matrix and the proposed needs', () => {
  it('have no dependency on the service that a request is sent to', async () => {
    const requests = { home: [{ link: 'web->api', timeoutMs: null }], direct: [{ link: 'api->db' }] }
    const { expected, needs, matrix } = await concludeFrom(requests, { idle: ['bot->web', 'bot->api'] })
    expect([expected, needs]).toEqual([
      ['hard-dependency:api', 'hard-dependency:db'],
      { home: ['api'], direct: ['db'] },
    ])
    expect(matrix).toEqual({
      services: ['web', 'api', 'db'],
      requests: [
        { name: 'home', cells: ['entry', 'hangs', 'unused'] },
        { name: 'direct', cells: ['unused', 'entry', 'needed'] },
      ],
    })
    expect((await concludeFrom(requests, promising({ needs }))).ids).toEqual(['long-wait:web->api'])
  })

  it('count a service as needed although the request also hangs without it', async () => {
    const { cell, needs } = await concludeFrom(single({ timeoutMs: 2_500 }))
    expect([cell('page', 'pay'), needs]).toEqual(['hangs', { page: ['pay'] }])
  })

  it('count a service as needed although a cache hides most calls to it', async () => {
    const { cell, needs } = await concludeFrom(single({ is_cached: true }))
    expect([cell('page', 'pay'), needs]).toEqual(['needed', { page: ['pay'] }])
  })

  it('have a login, which only prepares other requests', async () => {
    const requests = { page: [{ link: 'web->pay' }], login: [{ link: 'web->auth' }] }
    const sent = {
      page: { to: 'web', http: 'GET /page/${token}' },
      login: { to: 'web', http: 'POST /login', setup: true, keep: 'token' },
    }
    const more = { requests: drawTimeouts({ page: requests.page }).requests }
    const { cell, needs } = await concludeFrom(requests, { described: { requests: sent }, more })
    expect([cell('login', 'auth'), needs]).toEqual(['needed', { page: ['pay'], login: ['auth'] }])
  })

  it('show that a request suffers under load from a service that it doesn’t use', async () => {
    const { matrix, first } = await concludeFrom({ ...single({ timeoutMs: null }), home: [{ link: 'web->db' }] })
    const crowded = { ...first, id: 'crowds-out:pay', kind: 'crowds-out' as const, requests: ['home'] }
    const cellsOf = ({ requests }: Matrix) => requests.map(({ cells }) => cells[0])
    expect([matrix!, withLaterRuns(matrix!, { weaknesses: [crowded] })].map(cellsOf)).toEqual([
      ['hangs', 'unused'],
      ['hangs', 'needless'],
    ])
  })

  it('leave a write that is repeated after a timeout to call by call', async () => {
    const silence = { attempts: 2, pauses_ms: [0], may_act_twice: true } as const
    const adding = { link: 'gate->tally', protocol: 'grpc', kind: 'opaque', timeoutMs: 1_000, after: { silence } }
    const { weaknesses } = await concludeFrom(
      { post: [adding as DrawnCall] },
      promising({ needs: { post: ['tally'] } }),
    )
    expect(weaknesses).toEqual([])
  })

  it('don’t call a write safe that is confirmed while its call fails, unless it has a check and was searched', async () => {
    const requests: DrawnRequests = {
      post: [
        { link: 'web->queue', kind: 'write', user: GOOD },
        { link: 'web->tips', user: GOOD },
      ],
    }
    const { cell, blindSpots } = await concludeFrom(requests)
    expect([cell('post', 'queue'), cell('post', 'tips')]).toEqual(['unverified', 'optional'])
    expect(blindSpots).toMatchObject([{ kind: 'undelivered-writes', names: ['post'], link: 'web->queue' }])
    const checks = { kept: { each: 'post', then: { to: 'web', http: 'GET /kept/${uuid}' } } }
    const checked = await concludeFrom(requests, { described: { checks } })
    const cellAfter = (left: number, spots = checked.blindSpots) => {
      const effects = { findings: [], inconclusive: null, requests: [{ name: 'post', footprint: {}, not_tried: left }] }
      return withLaterRuns(checked.matrix!, { blind_spots: spots }, effects as unknown as Effects).requests[0]!.cells[0]
    }
    expect([checked.blindSpots, checked.cell('post', 'queue')]).toEqual([[], 'unverified'])
    expect([cellAfter(0), cellAfter(1), cellAfter(0, blindSpots)]).toEqual(['optional', 'unverified', 'unverified'])
  })

  it.each([
    ['dead-connections', 'no-recovery', true, 'breaks'],
    ['dead-connections', 'no-recovery', false, 'optional'],
    ['lost-writes', 'lost-writes', true, 'damages-data'],
    ['outage', 'outage', true, 'needless'],
  ] as const)('show %s (%s) of a load, confirmed: %s', async (kind, finding, confirmed, cell) => {
    const { matrix } = await concludeFrom(single({ user: GOOD }))
    const weaknesses = [
      fromLoad(`${kind}:pay`, 'pay-down', { finding, confirmed, link: 'web->pay', requests: ['page'] }),
    ]
    expect(withLaterRuns(matrix!, { weaknesses }).requests[0]!.cells).toEqual([cell])
  })
})

describe('a well-built system', () => {
  const discoveriesIn = async (...drawn: Parameters<typeof concludeFrom>) =>
    (await concludeFrom(...drawn)).weaknesses.flatMap(({ id, is_expected }) => (is_expected ? [] : id))

  it('may give a store more time than an optional call has, if another call has enough', async () => {
    const db: DrawnCall = { link: 'api->db', protocol: 'postgresql', timeoutMs: 750 }
    const page = [{ link: 'web->api', call: 'GET /extra', timeoutMs: 250, inner: [db] }]
    const item = [{ link: 'web->api', timeoutMs: 1_000, inner: [db] }]
    expect([await discoveriesIn({ page }), await discoveriesIn({ page, item })]).toEqual([
      ['inner-timeout:api->db'],
      [],
    ])
  })

  it('may get by with an old copy behind a cache, and fail without one', async () => {
    const requests = { page: [{ link: 'web->stock', after: { silence: { user: GOOD } } }] }
    const uses = drawTimeouts(requests).uses!.map((use) => ({ ...use, cached_in: 'web->cache' }))
    expect(await discoveriesIn(requests)).toEqual(['fallback-gap:web->stock'])
    expect(await discoveriesIn(requests, { more: { uses } })).toEqual([])
  })
})
