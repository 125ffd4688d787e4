import { describe, expect, it } from 'vitest'
import { waitsOf } from '@shared/result/sections/links'
import { realEndSentences } from '@shared/result/words/real-ends'
import type { LinkPeriod, LongWait } from '@shared/run/figures/impact'
import type { RunEvent } from '@shared/run/records/event'
import type { ReportModel } from '@shared/run/report'
import { binomialTail } from '@shared/stats/binomial'
import { clocksOf } from '../../../src-main/judge/links/background'
import { atNs, expectation, fault } from './run'
import {
  callAt,
  type Course,
  FROM_MS,
  isInFault,
  judgeShop,
  ofOrders,
  REFUSED,
  retrying,
  service,
  type Shop,
  TO_MS,
} from './shop'

const slow = judgeShop({ course: ofOrders((ms) => retrying(ms, 3)) })
const healthy = judgeShop({ fault: null })
const missed = judgeShop()

const duringFault = ({ report }: ReportModel, link = 'web->payments'): LinkPeriod =>
  report.links!.find((one) => one.link === link)!.periods.find((period) => period.fault === 'f')!

it('the result of services has nothing of clusters and registers', () => {
  const { report, timeline } = slow
  const absent = ['linearizable', 'lost_writes', 'elections', 'leaderless_ms', 'leaderless_nominal_ms', 'pool']
  expect(absent.filter((key) => key in report)).toEqual([])
  expect(Object.keys(report.faults[0]!).filter((key) => /detected|elected|suspected|committed/.test(key))).toEqual([])
  expect(timeline.leadership).toEqual([])
  expect(timeline.nodes.flatMap(({ spans }) => spans.map(({ state }) => state))).toEqual([
    'running',
    'running',
    'running',
  ])
})

describe('the impact of a fault', () => {
  it('has the share of good answers, the wait and the commonest error of each request', () => {
    const [baseline, row] = slow.report.impact!
    expect(baseline).toMatchObject({
      fault: null,
      requests: [
        { total: 100, good: 100 },
        { total: 400, good: 400 },
      ],
    })
    // The orders of the last 2 s have an attempt after the fault.
    expect(row!.requests).toMatchObject([
      { name: 'order', total: 80, good: 20, response_ms: { p50: 3_002 }, error: { error: '500', requests: 60 } },
      { name: 'search', total: 320, availability: 1, response_ms: { p50: 4 } },
    ])
    expect(slow.report.by_request!.map(({ errors }) => errors)).toEqual([
      [{ error: '500', status: 500, requests: 60 }],
      [],
    ])
  })

  it('is none if the fault misses', () => {
    expect(missed.report.impact![1]!.requests.map(({ availability }) => availability)).toEqual([1, 1])
    expect(missed.report.faults[0]).toMatchObject({ onset_ms: null, censored_at_ms: null })
  })

  it('is judged for one request with op', () => {
    const expect_ = ['order', 'search', 'read'].map((op) =>
      expectation('availability', '>= 99%', 0.99, { op, fault: 'f', during: 'fault' }),
    )
    const { report } = judgeShop({ course: ofOrders(() => REFUSED), plan: { expect: expect_ } })
    expect(report.expectations.map(({ observed }) => observed)).toEqual([0, 1, 1])
  })
})

describe('a request in flight when a fault begins', () => {
  const killed = (ms: number): Course => ({
    ...{ tookMs: FROM_MS - ms + 1, failure: { status: 502, error: '502' } },
    calls: [{ tookMs: FROM_MS - ms - 1, ending: 'cut' }],
  })
  const withLast = (last: (ms: number) => Course) => {
    const { report } = judgeShop({
      course: (op, ms) => (op === 'order' && ms > FROM_MS - 300 && ms < FROM_MS ? last(ms) : { tookMs: 300 }),
      plan: { expect: [expectation('availability', '>= 100%', 1, { op: 'order', fault: 'f', during: 'fault' })] },
    })
    return { ...report, orders: report.impact![1]!.requests[0]! }
  }

  it('counts for the fault that kills it, and so does its call', () => {
    const { orders, expectations, links } = withLast(killed)
    expect(orders).toMatchObject({ total: 82, good: 80 })
    expect(expectations[0]).toMatchObject({ observed: 80 / 82, held: false })
    expect(links![0]!.periods.map(({ failed }) => failed)).toEqual([0, 2])
  })

  it('counts for the fault that stalls it', () => {
    expect(withLast(() => ({ tookMs: 8_000 })).orders).toMatchObject({ total: 82, response_ms: { max: 8_000 } })
  })

  it('does not count if it ends as usual, or has hung since long before', () => {
    expect(withLast(() => ({ tookMs: 300 })).orders.total).toBe(80)
    const { report } = judgeShop({ course: (_op, ms) => (ms === FROM_MS - 2_000 ? killed(ms) : undefined) })
    expect(report.impact![1]!.requests[0]).toMatchObject({ total: 80, good: 80 })
  })
})

describe('the requests that waited beyond their timeout', () => {
  const ended = (atMs: number, tookMs: number, wait: Pick<LongWait, 'ending' | 'error'>): RunEvent => ({
    ...{ kind: 'long-wait', atNs: atNs(atMs), fault: 'f', op: 'order', tookMs },
    ...wait,
  })
  const undo = fault('f', { 'undo-requested': TO_MS }, ['web->payments'], 'latency')
  const said = (...events: RunEvent[]): string[] =>
    realEndSentences(judgeShop({ events: [...undo, ...events] }).report.impact![1]!.requests).map(String)

  it('say how they really ended', () => {
    const refused = { ending: 'failed', error: '401 Unauthorized' } as const
    expect(
      said(ended(23_000, 5_900, refused), ended(23_200, 6_000, refused), ended(21_000, 3_000, { ending: 'ok' })),
    ).toEqual([
      'Some order requests hung for 6 s and then failed with “401 Unauthorized”.',
      'Some order requests hung for 3 s and then succeeded.',
    ])
  })

  it('were still waiting if only the end of the fault brought their answer', () => {
    expect(said(ended(TO_MS + 10, 7_910, { ending: 'ok' }))).toEqual([
      'Some order requests hung for 7.90 s and were still waiting when the fault ended.',
    ])
  })

  it('show no timeout of a service when they leave', () => {
    const moreCalls = [0, 1, 2].map((i) => callAt(17_100 + i, { tookMs: 7_902, ending: 'given-up' }))
    const events = [0, 1, 2].map((i) => ended(TO_MS + i, 7_901, { ending: 'waiting' }))
    expect(duringFault(judgeShop({ moreCalls })).timeout).toBeDefined()
    expect(duringFault(judgeShop({ moreCalls, events })).timeout).toBeUndefined()
  })
})

describe('a rare request', () => {
  const rare = (course: Parameters<typeof ofOrders>[0], orderEvery = 50) =>
    judgeShop({ orderEvery, course: ofOrders(course) }).report

  it('that fails entirely is an impact, and is restored with its first good answer', () => {
    const report = rare(() => REFUSED)
    expect(report.faults[0]).toMatchObject({ onset_ms: FROM_MS, restored_ms: TO_MS + 4, censored_at_ms: null })
    expect(report.onsets_ms).toEqual([FROM_MS])
  })

  it('that fails every other time is an impact until its last failure', () => {
    const [result] = rare((ms) => (ms % 2_000 === 0 ? REFUSED : undefined)).faults
    expect(result).toMatchObject({ onset_ms: 18_000, restored_ms: 25_004 })
  })

  it('that never comes back is not restored', () => {
    const { report } = judgeShop({
      orderEvery: 50,
      course: (op, ms) => (op === 'order' && ms >= FROM_MS ? REFUSED : undefined),
    })
    expect(report.faults[0]).toMatchObject({ onset_ms: FROM_MS, restored_ms: null, censored_at_ms: 50_000 })
  })

  it('that was sent once and failed proves neither an impact nor its absence', () => {
    expect(rare(() => REFUSED, 500).faults[0]).toMatchObject({ onset_ms: null, censored_at_ms: expect.any(Number) })
  })

  it('that fails as often as in the baseline is no impact', () => {
    const { report } = judgeShop({
      orderEvery: 25,
      course: (op, ms) => (op === 'order' && ms % 2_500 === 0 ? REFUSED : undefined),
    })
    expect(report.faults[0]).toMatchObject({ onset_ms: null, censored_at_ms: null })
  })

  it('is tested with the binomial distribution', () => {
    expect(binomialTail(8, 10, 0.5)).toBeCloseTo(56 / 1_024, 12)
    expect(binomialTail(1, 100_000, 1e-5)).toBeCloseTo(1 - (1 - 1e-5) ** 100_000, 9)
  })
})

describe('the calls on a link', () => {
  it('are divided by the requests that cause them', () => {
    const [payments, cache] = slow.report.links!
    expect(payments).toMatchObject({ used_by: ['order'], periods: [{ calls_per_request: 1 }, { requests: 80 }] })
    expect(duringFault(slow).calls).toBe(80 + 70 + 60)
    expect(cache).toMatchObject({
      speaks: 'tcp',
      used_by: null,
      periods: [{ sent_bytes: 400 * 30, requests: 500 }, {}],
    })
    expect(cache!.periods[0]).not.toHaveProperty('calls')
  })

  it('are divided by all requests if some have another cause', () => {
    const moreCalls = Array.from({ length: 250 }, (_, i) => callAt(10 + i * 200, { request: `GET /jobs/${i}` }))
    expect(judgeShop({ moreCalls }).report.links![0]).toMatchObject({
      used_by: null,
      periods: [{ calls_per_request: 0.3 }, {}],
    })
  })

  it('are not attributed to a request that is merely in flight during a few others', () => {
    const moreCalls = Array.from({ length: 25 }, (_, i) => callAt(22 + i * 2_000, { request: `GET /jobs/${i}` }))
    expect(judgeShop({ moreCalls }).report.links![0]!.used_by).toEqual(['order'])
  })

  it('are divided by all requests if these always overlap', () => {
    expect(judgeShop({ course: () => ({ tookMs: 150 }) }).report.links![0]!.used_by).toBeNull()
  })

  it('show an open breaker, over time too', () => {
    const model = judgeShop({ course: ofOrders(() => REFUSED) })
    const { bins, links } = model.timeline
    expect(duringFault(model).calls_per_request).toBe(0)
    expect([10_000, 20_000, 30_000].map((ms) => links![0]!.perRequest[bins.startMs.indexOf(ms)])).toEqual([1, 0, 1])
  })

  const calls = (is: string, more: object = {}) =>
    expectation('calls', is, Number(is.slice(3)), { link: 'web->payments', fault: 'f', during: 'fault', ...more })

  it('are a metric, for all requests or one', () => {
    const plan = { expect: [calls('<= 1.5'), calls('<= 1.5', { op: 'order' })] }
    const { expectations } = judgeShop({ course: ofOrders((ms) => retrying(ms, 3)), plan }).report
    expect(expectations).toMatchObject([
      { link: 'web->payments', observed: 0.525, held: true },
      { observed: 2.625, held: false },
    ])
  })

  it.each([
    ['drop', 'hanging'],
    ['refuse', 'refused'],
  ])('are only a lower bound under %s', (mode, unseen) => {
    const model = judgeShop({
      fault: { kind: 'partition', values: { mode } },
      course: ofOrders(() => REFUSED),
      plan: { expect: [calls('<= 1.5')] },
    })
    expect(duringFault(model).unseen).toBe(unseen)
    expect(duringFault(model, 'web->cache').unseen).toBeUndefined()
    expect(model.report.expectations[0]).toMatchObject({ observed: null, held: null, at_least: 0 })
  })

  it('have no value on a link that was never used', () => {
    const { report } = judgeShop({ course: () => ({ calls: [] }), plan: { expect: [calls('<= 1.5')] } })
    expect(report.expectations[0]!.held).toBeNull()
  })
})

describe('background calls', () => {
  const every = (gapMs: number, request: string, fromMs = -600) =>
    Array.from({ length: Math.floor(50_000 / gapMs) }, (_, i) => callAt(fromMs + i * gapMs, { request }))
  const payments = (shop: Shop) => judgeShop(shop).report.links![0]!
  const alwaysBusy = () => ({ tookMs: 300 })

  it.each([
    ['health checks', { moreCalls: every(201, 'GET /health') }, 'GET /health'],
    ['checks of any name', { moreCalls: every(1_003, 'GET /', 10) }, 'GET /'],
    ['checks while users always wait', { moreCalls: every(201, 'GET /up'), course: alwaysBusy }, 'GET /up'],
    ['checks as frequent as orders', { moreCalls: every(100, 'GET /up'), course: alwaysBusy }, 'GET /up'],
    ['checks of two replicas', { moreCalls: [...every(701, 'GET /', 5), ...every(701, 'GET /', 99)] }, 'GET /'],
  ])('are not calls of users: %s', (_name, shop: Shop, route) => {
    const { background, periods } = payments(shop)
    expect(background).toEqual([route])
    expect(periods.map(({ calls }) => calls)).toEqual([100, 80])
    expect(periods[0]!.background_calls).toBeGreaterThan(8)
  })

  it('are subtracted from a route that users call too', () => {
    const [baseline] = payments({ moreCalls: every(201, 'POST /charges') }).periods
    expect(baseline!.calls_per_request).toBeCloseTo(1, 1)
  })

  it.each([
    ['calls that follow the answer', { course: (op: string) => ({ calls: op === 'order' ? [{ afterMs: 9 }] : [] }) }],
    ['a readiness check that is a real request', { moreCalls: [-900, -850, -800].map((ms) => callAt(ms)) }],
    ['the same while users always wait', { moreCalls: [callAt(-900), callAt(-700)], course: alwaysBusy }],
    [
      'a cache that users refill every second',
      { course: (_op: string, ms: number) => ({ calls: ms % 1_000 === 0 ? [{}] : [] }) },
    ],
    ['users who ask for /health', { course: () => ({ tookMs: 300, calls: [{ request: 'GET /health' }] }) }],
  ])('are not found in %s', (_name, shop: Shop) => {
    expect(payments(shop).background).toBeUndefined()
  })

  it.each([
    [80, []],
    [200, ['POST /pickups']],
  ])('are not the jobs that a worker fetches on its clock: 80 calls for %i requests', (most, routes) => {
    const timesMs = Array.from({ length: 80 }, (_, i) => 250 * Math.floor(i / 4) + (i % 4))
    const presence = { calm: { fromMs: 0, toMs: 5_000 }, busy: [], gapsMs: [], jobs: [{ least: 0.8 * most, most }] }
    expect([...clocksOf(new Map([['POST /pickups', timesMs]]), presence).keys()]).toEqual(routes)
  })

  it('show no timeout of users’ calls', () => {
    const moreCalls = every(201, 'GET /health').map((call) => ({ ...call, tookMs: 150, ending: 'given-up' as const }))
    expect(duringFault(judgeShop({ moreCalls }))).toMatchObject({ given_up: 0 })
  })
})

describe('the timeout of a caller', () => {
  it.each([
    [3, 1_000, 0],
    [1, 1_000, 0],
    [4, 250, 100],
  ])('is found with its %i attempts of %i ms, %i ms apart', (times, ms, pauseMs) => {
    const model = judgeShop({ course: ofOrders((at) => retrying(at, times, ms, pauseMs)) })
    expect(duringFault(model).timeout).toEqual({
      ms,
      times,
      calls: expect.any(Number),
      ...(times === 1 && { retried: false }),
    })
  })

  it('is found behind a breaker that opens', () => {
    const model = judgeShop({ course: ofOrders((ms) => (ms < FROM_MS + 3_000 ? retrying(ms, 3) : REFUSED)) })
    expect(duringFault(model).timeout).toMatchObject({ ms: 1_000, times: 3 })
  })

  it('has a lower bound of attempts if the users time out first', () => {
    const left = { tookMs: 3_000, failure: { error: 'timeout' } }
    const model = judgeShop({ course: ofOrders((ms) => ({ ...retrying(ms, 3), ...(ms < TO_MS - 2_000 && left) })) })
    expect(duringFault(model).timeout).toMatchObject({ ms: 1_000, times: 3, at_least: true })
  })

  it('is not claimed without a fault, or if the fault misses', () => {
    const periods = [healthy, missed].flatMap(({ report }) => report.links!.flatMap((link) => link.periods))
    expect(periods.filter(({ timeout, waited_ms }) => timeout ?? waited_ms)).toEqual([])
  })

  it('is not claimed if the caller only passes on that its client left', () => {
    const course = ofOrders(() => ({
      tookMs: 3_000,
      failure: { error: 'timeout' },
      calls: [{ tookMs: 3_002, ending: 'given-up' }],
    }))
    expect(duringFault(judgeShop({ course }))).toMatchObject({ given_up: 80 })
    expect(duringFault(judgeShop({ course })).timeout).toBeUndefined()
  })

  it('belongs to the service that has it, not to those that pass it on', () => {
    const model = judgeShop({
      services: [service('web', ['payments']), service('payments', ['bank']), service('bank')],
      course: ofOrders(() => ({
        ...{ tookMs: 503, failure: { status: 504, error: '504' } },
        calls: [
          { tookMs: 500, ending: 'given-up' },
          { link: 'payments->bank', afterMs: 2, tookMs: 501, ending: 'given-up' },
        ],
      })),
    })
    expect(duringFault(model).timeout?.ms).toBe(500)
    expect(duringFault(model, 'payments->bank').timeout).toBeUndefined()
  })

  it('is not claimed if the caller was killed', () => {
    const moreCalls = [0, 1, 2, 3].map((i) => callAt(20_000 + i, { tookMs: 1_000 - i, ending: 'given-up' }))
    const exited = {
      kind: 'node-exited',
      atNs: atNs(21_010),
      node: 'web',
      pid: 100,
      code: null,
      signal: 'SIGKILL',
      expected: false,
    } as const
    expect(duringFault(judgeShop({ moreCalls })).timeout?.ms).toBeCloseTo(998, -1)
    expect(duringFault(judgeShop({ moreCalls, events: [exited] })).timeout).toBeUndefined()
  })

  it('is not claimed if the waits differ', () => {
    const moreCalls = [200, 400, 700, 1_100, 1_600, 2_500].map((tookMs) =>
      callAt(20_000, { tookMs, ending: 'given-up' }),
    )
    expect(duringFault(judgeShop({ moreCalls })).timeout).toBeUndefined()
  })

  it('is not claimed if a pool closes idle connections, for which no user waits', () => {
    const closed = { link: 'web->cache', request: undefined, tookMs: 2_000, ending: 'given-up' } as const
    const moreCalls = [0, 1, 2, 3].map((i) => callAt(18_000 + 500 * i, closed))
    const waiting = judgeShop({ moreCalls, course: ofOrders(() => ({ tookMs: 2_002 })) })
    expect(duringFault(judgeShop({ moreCalls }), 'web->cache').timeout).toBeUndefined()
    expect(duringFault(waiting, 'web->cache').timeout?.ms).toBe(2_000)
  })

  it('is missing if the caller waits as long as it takes', () => {
    const course = ofOrders(() => ({ tookMs: 2_502, calls: [{ tookMs: 2_500 }] }))
    expect(duringFault(judgeShop({ course }))).toMatchObject({ waited_ms: 2_500, given_up: 0 })
  })
})

describe('the sentence about a slow link', () => {
  const said = (shop: Shop): string[] => waitsOf(judgeShop(shop).report).map(({ text }) => text)
  const givenUp = { tookMs: 500, ending: 'given-up' } as const
  const failed = { tookMs: 503, failure: { status: 504, error: '504' } }
  /** Every other order meets the slow replica. */
  const half = (course: Course) => ofOrders((ms) => (ms % 200 === 0 ? course : undefined))
  const GAVE_UP = 'web gave up on payments after 500 ms'

  it('names a retry that succeeds on another replica', () => {
    const course = half({ tookMs: 505, calls: [givenUp, { afterMs: 502 }] })
    expect(said({ course })).toEqual([`${GAVE_UP} and called again`])
  })

  it('denies a retry if no extra call follows, also behind a breaker', () => {
    const once = { ...failed, calls: [givenUp] }
    const withBreaker = ofOrders((ms) => (ms < FROM_MS + 2_000 ? once : REFUSED))
    for (const course of [half(once), withBreaker]) expect(said({ course })).toEqual([`${GAVE_UP}, without a retry`])
  })

  it('denies no retry that comes after the fault, or goes to another service', () => {
    const services = [service('web', ['payments', 'spare']), service('payments'), service('spare')]
    const elsewhere = half({ tookMs: 505, calls: [givenUp, { link: 'web->spare', afterMs: 502 }] })
    expect(said({ course: half({ ...failed, calls: [givenUp, { afterMs: 9_000 }] }) })).toEqual([GAVE_UP])
    expect(said({ services, course: elsewhere })).toEqual([GAVE_UP])
  })

  it('does not take the misses of a cache for retries', () => {
    const course = (op: string, ms: number): Course =>
      op === 'order' && isInFault(ms) ? { ...failed, calls: [givenUp] } : { calls: ms % 1_000 === 0 ? [{}] : [] }
    expect(said({ course })).toEqual([`${GAVE_UP}, without a retry`])
  })

  it('does not blame a service for the retries of its caller', () => {
    const services = [service('web', ['payments']), service('payments', ['bank']), service('bank')]
    const attempt = (afterMs: number) => [
      { afterMs, tookMs: 503, status: 504 },
      { link: 'payments->bank', afterMs: afterMs + 1, ...givenUp },
    ]
    const course = (op: string, ms: number): Course | undefined => {
      if (op !== 'order') return undefined
      if (!isInFault(ms)) return { calls: [{}, { link: 'payments->bank' }] }
      return { ...failed, tookMs: 1_010, calls: [...attempt(1), ...attempt(505)] }
    }
    expect(said({ services, course })).toEqual(['payments gave up on bank after 500 ms'])
  })

  it.each([
    ['answered', 'Calls from web to payments took up to 2.50 s'],
    ['cut', 'Calls from web to payments went unanswered for up to 2.50 s'],
  ] as const)('says how long a call took that was %s, and nothing of a timeout', (ending, text) => {
    expect(said({ course: ofOrders(() => ({ tookMs: 2_502, calls: [{ tookMs: 2_500, ending }] })) })).toEqual([text])
  })
})

describe('the diagnosis of services', () => {
  const found = ({ diagnosis }: ReportModel) =>
    diagnosis!.incidents.flatMap(({ findings }) => findings.map(({ cause, links }) => `${cause} ${links.join()}`))
  const isRight = ({ diagnosis }: ReportModel) => diagnosis!.truth[0]!.said?.isRight
  const failing = { failure: { status: 500, error: '500' } }

  it('finds no incident in a healthy run, or if the fault misses', () => {
    expect([healthy, missed].map(({ diagnosis }) => diagnosis!.incidents)).toEqual([[], []])
  })

  it('finds no incident if a link falls quiet while all is well', () => {
    expect(judgeShop({ course: (_op, ms) => (ms > 20_000 ? { calls: [] } : undefined) }).diagnosis!.incidents).toEqual(
      [],
    )
  })

  it('names the link without answers first, and then the retries', () => {
    expect(found(slow)).toEqual(['no-answer web->payments', 'retry-storm web->payments'])
    expect(isRight(slow)).toBe(true)
  })

  it('names a slow dependency', () => {
    const model = judgeShop({ course: ofOrders(() => ({ tookMs: 302, calls: [{ tookMs: 300 }] })) })
    expect(found(model)).toEqual(['latency web->payments'])
    expect(isRight(model)).toBe(true)
  })

  it('is wrong if it names another link of the same caller', () => {
    expect(
      isRight(judgeShop({ fault: { link: 'web->cache' }, course: ofOrders((ms) => retrying(ms, 1)) })),
    ).toBeUndefined()
  })

  it('names the last link with errors, not those that pass them on', () => {
    const model = judgeShop({
      services: [service('web', ['payments']), service('payments', ['bank']), service('bank')],
      course(op, ms) {
        const status = isInFault(ms) ? 503 : 200
        const calls = [{ status }, { link: 'payments->bank', status, ending: 'injected' as const }]
        return op === 'order' ? { calls, ...(isInFault(ms) && failing) } : undefined
      },
    })
    expect(found(model)).toEqual(['error-answers payments->bank'])
  })

  it('names a process that has ended, not the link to it', () => {
    const sample = { node: 'payments', boot: 'a', role: 'running' as const, cpuMs: 0, rssBytes: 0, links: [] }
    const exit = { node: 'payments', pid: 101, code: null, signal: 'SIGKILL', expected: true }
    const model = judgeShop({
      fault: { kind: 'crash', node: 'payments' },
      course: ofOrders(() => REFUSED),
      events: [{ kind: 'node-exited', atNs: atNs(FROM_MS), ...exit }],
      nodeSamples: Array.from({ length: 17 }, (_, second) => ({ ...sample, atNs: atNs(second * 1_000) })),
    })
    expect(model.diagnosis!.incidents).toMatchObject([{ findings: [{ cause: 'crash', nodes: ['payments'] }] }])
    expect(isRight(model)).toBe(true)
    expect(duringFault(model).unseen).toBe('refused')
  })

  it('says that clients were affected even if few of their requests failed', () => {
    const course = ofOrders((ms) => ({ calls: [{ status: 503 }], ...(ms % 1_000 === 0 && failing) }))
    expect(judgeShop({ course }).diagnosis!.incidents).toMatchObject([{ symptom: { kind: 'errors' } }])
  })

  it('names a link that falls quiet while requests fail', () => {
    expect(found(judgeShop({ course: ofOrders(() => REFUSED) }))).toEqual(['no-answer web->payments'])
  })

  it('names a silent dependency that speaks no HTTP', () => {
    const model = judgeShop({ course: (_op, ms) => ({ isCacheSilent: isInFault(ms) }) })
    expect(found(model)).toEqual(['no-answer web->cache'])
  })
})
