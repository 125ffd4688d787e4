/** A fault that no request has met is not exercised, whatever kind of fault it is. */
import { describe, expect, it } from 'vitest'
import type { PlanCheck } from '@shared/workload/plan-check'
import { workloadOf } from '@shared/workload/workload'
import { describeRun } from '@shared/result/describe'
import type { LinkTraffic } from '@shared/run/records/calls'
import { markdownOf } from '../../../src-main/report/markdown'
import { atNs, expectation, fault, TOTAL_MS } from './run'
import { callAt, isInFault, judgeShop, ofOrders, REFUSED, service, type Shop } from './shop'

const SERVICES = [
  service('web', ['payments', 'cache', 'spare', 'db']),
  service('payments'),
  service('cache', [], 'tcp'),
  service('spare'),
  service('db', [], 'tcp'),
  service('worker', ['payments']),
]
const available = { ...expectation('availability', '>= 99%', 0.99), fault: 'f' }
const judged = (shop: Shop) => judgeShop({ services: SERVICES, plan: { expect: [available] }, ...shop })
const crash = (node: string) => ({ fault: { kind: 'crash', node } })

const every = (ms: number): number[] => Array.from({ length: TOTAL_MS / ms }, (_, at) => at * ms + 10)
const healthChecks = every(700).map((ms) => callAt(ms, { link: 'web->spare', request: 'GET /health' }))
const ownWork = every(130).map((ms) => callAt(ms, { link: 'worker->payments' }))
const sentToDb = (timesMs: number[]): LinkTraffic[] =>
  timesMs.map((ms) => ({ link: 'web->db', atNs: atNs(ms), connections: 0, sentBytes: 6, receivedBytes: 6 }))

it.each<[string, Shop]>([
  ['a delay on a link that requests use', {}],
  ['the crash of a service that requests use', crash('cache')],
  [
    'the crash of a database that requests use at irregular times',
    { ...crash('db'), moreTraffic: sentToDb([1, 2, 6, 7, 15, 17, 28].map((s) => s * 1e3)) },
  ],
  ['the crash of a worker, if requests fail', { ...crash('worker'), course: ofOrders(() => REFUSED) }],
])('%s is exercised', (_, shop) => {
  const { faults, verdict } = judged(shop).report
  expect(faults[0]).not.toHaveProperty('not_shown')
  expect(verdict).not.toBe('INCONCLUSIVE')
})

it.each<[string, Shop, RegExp]>([
  ['the crash of a database that nothing uses', crash('db'), /no request was seen to lead to db/],
  [
    'the crash of a database that only gets pings',
    { ...crash('db'), moreTraffic: sentToDb(every(1_000)) },
    /lead to db/,
  ],
  [
    'the crash of a fallback that only gets health checks',
    { ...crash('spare'), moreCalls: healthChecks },
    /lead to spare/,
  ],
  [
    'a delay of health checks',
    { fault: { link: 'web->spare' }, moreCalls: healthChecks },
    /no call on web->spare was seen/,
  ],
  ['the crash of a worker', { ...crash('worker'), moreCalls: ownWork }, /no request was seen to lead to worker/],
  ['a delay of the calls of a worker', { fault: { link: 'worker->payments' }, moreCalls: ownWork }, /lead to worker/],
  [
    'a delay on a link whose breaker is open',
    { course: (_, ms) => (isInFault(ms) || isInFault(ms + 2_000) ? { calls: [] } : undefined) },
    /no call on web->payments was seen/,
  ],
])('%s is not exercised', (_, shop, why) => {
  const { faults, verdict } = judged(shop).report
  expect(faults[0]!.unexercised).toBe(true)
  expect(`${faults[0]!.not_shown}`).toMatch(why)
  expect(verdict).toBe('INCONCLUSIVE')
})

describe('a fault on a worker without a port', () => {
  const services = SERVICES.map((one) => (one.name === 'worker' ? { ...one, isWorker: true as const } : one))
  const faultIn = (shop: Shop) => judged({ services, moreCalls: ownWork, ...shop }).report.faults[0]!

  it.each([crash('worker'), { fault: { link: 'worker->payments' } }])(
    'is not exercised by its own calls (%#)',
    (shop) => {
      expect(`${faultIn(shop).not_shown}`).toMatch(/worker sent data on worker->payments .* whether its jobs got done/)
    },
  )

  it.each<[string, boolean, PlanCheck['later'], number]>([
    ['reads where the only worker writes', true, { readIn: 'web' }, 1],
    ['names it', true, { readIn: 'web', by: 'worker' }, 2],
    ['is not about later work', false, undefined, 1],
    ['reads where the worker does not write', false, { readIn: 'cache' }, 1],
    ['may be about another worker', false, { readIn: 'web' }, 2],
    ['names another worker', false, { readIn: 'web', by: 'other' }, 2],
  ])('with a check that %s, is exercised: %s', (_, isExercised, later, workers) => {
    const requests = ['order', 'search'].map((name) => ({ name, isRead: false, to: 'web' }))
    const { unexercised } = faultIn({
      ...crash('worker'),
      services: [...services, { ...service('other', ['payments']), isWorker: true }],
      moreCalls: [...ownWork, ...(workers > 1 ? ownWork.map((call) => ({ ...call, link: 'other->payments' })) : [])],
      plan: { workload: workloadOf(requests, [{ name: 'done', kind: 'finally', withinMs: 0, later }]) },
      readings: [{ name: 'done', found: 'holds', atNs: 99e9, waitedMs: 0 }],
    })
    expect(unexercised !== true).toBe(isExercised)
  })

  it('is said to have sent data if the worker only polls', () => {
    const polls = every(700).map((ms) => callAt(ms, { link: 'worker->payments', request: 'GET /health' }))
    expect(`${faultIn({ ...crash('worker'), moreCalls: polls }).not_shown}`).toContain('worker sent data')
  })

  it('is not said to have met traffic if the worker sent nothing', () => {
    expect(`${faultIn({ ...crash('worker'), moreCalls: [] }).not_shown}`).toMatch(
      /no request was seen to lead to worker/,
    )
  })

  it('is not exercised by requests that are only slower while it is down', () => {
    expect(faultIn({ ...crash('worker'), course: ofOrders(() => ({ tookMs: 54 })) }).unexercised).toBe(true)
  })

  it('is exercised if requests fail while no other fault is in force', () => {
    expect(faultIn({ ...crash('worker'), course: ofOrders(() => REFUSED) })).not.toHaveProperty('not_shown')
  })

  it.each<Shop>([crash('worker'), { fault: { link: 'worker->payments', values: { latency: 50 } } }])(
    'is not exercised by the failures of another fault (%#)',
    (shop) => {
      const stages = { requested: 20_000, acknowledged: 20_000, observed: 20_000, undone: 22_000 }
      const { faults } = judged({
        ...shop,
        services,
        moreCalls: ownWork,
        moreFaults: [{ id: 'g', fault: 'crash', values: {}, target: { text: 'web', kind: 'node', node: 'web' } }],
        events: fault('g', stages, ['web']),
        course: (_, ms) => (ms >= 19_980 && ms < 22_000 ? REFUSED : undefined),
      }).report
      expect(faults.map(({ unexercised }) => unexercised)).toEqual([true, undefined])
    },
  )

  it('is exercised if requests that wait for its jobs are slower', () => {
    const fault = { link: 'worker->payments', values: { latency: 50 } }
    expect(faultIn({ fault, course: ofOrders(() => ({ tookMs: 54 })) })).not.toHaveProperty('not_shown')
  })
})

describe('an expectation about a fault that was not exercised', () => {
  it('keeps its value, but is not met', () => {
    const model = judged(crash('db'))
    expect(model.report.expectations).toMatchObject([{ observed: 1, held: null, unexercised: true }])
    expect(`${model.report.summary}`).not.toContain('no value')
    const page = markdownOf(describeRun(model))
    expect(page).toContain('not exercised')
    expect(page).not.toMatch(/✓ met|no outage/)
  })

  it('is met if it is about the time before the fault', () => {
    const before = { ...available, fault: null, phase: 'baseline' as const }
    expect(judged({ ...crash('db'), plan: { expect: [before] } }).report.expectations[0]!.held).toBe(true)
  })
})

it('a link is unused if it carries nothing, or only health checks', () => {
  const { report } = judged({ fault: null, plan: {}, moreCalls: [...healthChecks, ...ownWork] })
  expect(report.unused_links).toEqual(['web->spare', 'web->db'])
})

it('a link is used by one upload that began before the load and still sends', () => {
  const upload = callAt(-500, { link: 'web->db', request: 'PUT /stream', isChanging: true, tookMs: TOTAL_MS + 500 })
  const shop = { moreCalls: [upload], moreTraffic: sentToDb(every(200)) }
  expect(judged({ ...shop, fault: null, plan: {} }).report.unused_links).not.toContain('web->db')
  expect(judged({ ...shop, fault: { link: 'web->db' } }).report.faults[0]).not.toHaveProperty('unexercised')
})

it('an answer is wrong if it claims success, and an error or a late answer is not', () => {
  const wrong = { ...expectation('wrong_answers', '== 0', 0), fault: 'f' }
  const observed = (course: Shop['course']) =>
    judged({ course, plan: { expect: [wrong] } }).report.expectations[0]!.observed
  expect(observed(ofOrders(() => ({ failure: { status: 200, error: '200, but paid is false' } })))).toBe(80)
  expect(observed(ofOrders(() => REFUSED))).toBe(0)
  expect(observed(ofOrders(() => ({ tookMs: 900 })))).toBe(0)
})
