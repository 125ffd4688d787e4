/** How processes stop, start and survive. Only what a service is to blame for may count. */
import { describe, expect, it } from 'vitest'
import type { Metric } from '@shared/plan/plan'
import type { LinkTraffic } from '@shared/run/records/calls'
import type { RunEvent } from '@shared/run/records/event'
import { atNs, expectation, TOTAL_MS } from './run'
import { callAt, type Course, FROM_MS, judgeShop, service, type Shop, TO_MS } from './shop'

function judged(metric: Metric, shop: Shop, limit = 0) {
  const expected = { ...expectation(metric, `<= ${limit}`, limit), relation: '<=' as const, fault: 'f' }
  const { report } = judgeShop({ ...shop, plan: { expect: [expected] } })
  return { ...report.expectations[0]!, unexercised: report.faults[0]!.unexercised }
}

const exited = (node: string, ms: number, more = {}): RunEvent => ({
  ...{ kind: 'node-exited', atNs: atNs(ms), node, pid: 1, code: 1, signal: null, expected: false },
  ...more,
})
const started = (node: string, ms: number): RunEvent => ({ kind: 'node-started', atNs: atNs(ms), node, pid: 2 })
const ready = (node: string, ms: number): RunEvent => ({ kind: 'node-ready', atNs: atNs(ms), node, pid: 2, boot: 'b' })

/** It is told to stop when the fault begins, and is ready again after 2 s. */
const restarting = (node: string): Shop => ({
  fault: { kind: 'rolling-restart', node },
  events: [
    exited(node, FROM_MS + 300, { expected: true, stoppingMs: 300 }),
    started(node, FROM_MS + 1_000),
    ready(node, FROM_MS + 2_000),
  ],
})
const ordersAt = (fromMs: number, toMs: number, course: Course): Shop => ({
  course: (op, ms) => (op === 'order' && ms >= FROM_MS + fromMs && ms < FROM_MS + toMs ? course : undefined),
})
const RESET: Course = { tookMs: 250, failure: { error: 'ECONNRESET' } }
const CUT = [{ tookMs: 240, ending: 'cut' as const }]
const ERROR: Course = { failure: { status: 503, error: '503' }, calls: [{ status: 503 }] }

it.each<[string, string, Shop, number | null]>([
  ['those that were open at SIGTERM', 'web', ordersAt(-200, 0, RESET), 2],
  ['none that came later', 'web', ordersAt(0, 1_000, RESET), 0],
  ['none that it turned away while it drained', 'web', ordersAt(0, 300, ERROR), 0],
  ['those that got a 500 while it drained', 'web', ordersAt(0, 1_000, { failure: { status: 500, error: '500' } }), 3],
  ['those whose open call was cut', 'payments', ordersAt(-200, 0, { ...RESET, calls: CUT }), 2],
  ['none that a retry has saved', 'payments', ordersAt(-200, 0, { tookMs: 250, calls: CUT }), 0],
  ['none whose call was answered', 'payments', ordersAt(-200, 0, RESET), 0],
  ['unknown if requests failed anyway', 'web', ordersAt(-1_000, 0, { failure: { error: 'ECONNRESET' } }), null],
])('dropped requests are %s', (_, node, shop, observed) =>
  expect(judged('shutdown.dropped', { ...restarting(node), ...shop }).observed).toBe(observed),
)

it.each<[string, string, Shop, number]>([
  ['after it is ready', 'web', ordersAt(2_000, 2_500, ERROR), 5],
  ['of a dependency after it is ready', 'payments', ordersAt(2_000, 2_500, ERROR), 5],
  ['before it is ready', 'payments', ordersAt(1_000, 2_000, ERROR), 0],
  ['of its caller’s open breaker', 'payments', ordersAt(2_000, 2_500, { ...ERROR, calls: [] }), 0],
])('errors %s (%s) count only if the service answered them when it was ready', (_, node, shop, observed) =>
  expect(judged('startup.errors', { ...restarting(node), ...shop }).observed).toBe(observed),
)

it('a start lasts until the process is ready, or at least until the end', () => {
  const shop = restarting('web')
  expect(judged('startup.time', shop, 2_000)).toMatchObject({ observed: 1_000, held: true })
  expect(judged('startup.time', { ...shop, events: shop.events!.slice(0, 2) }, 2_000)).toMatchObject({
    observed: null,
    held: false,
    places: ['web'],
  })
})

it.each<[string, RunEvent[], number[]]>([
  ['stays down', [exited('cache', 18_000)], [1, 1]],
  ['is started by the lab', [exited('cache', 18_000), started('cache', TO_MS)], [1, 0]],
  ['has a restart policy', [exited('cache', 18_000, { restarts: true })], [0, 0]],
  ['was killed by the lab', [exited('cache', 18_000, { expected: true })], [0, 0]],
  ['has exited before the fault', [exited('cache', 16_000)], [0, 0]],
])('a process that %s', (_, events, counts) =>
  expect((['exits', 'exits.final'] as const).map((metric) => judged(metric, { events }).observed)).toEqual(counts),
)

describe('a worker', () => {
  const services = [service('web', ['payments']), service('payments'), service('mail')]
  const worker = { ...service('worker', ['mail']), isWorker: true as const }
  const working = (isAt: (ms: number) => boolean) => {
    const timesMs = Array.from({ length: TOTAL_MS / 200 }, (_, at) => at * 200).filter(isAt)
    const moreCalls = timesMs.map((ms) => callAt(ms, { link: 'worker->mail' }))
    const fault = { kind: 'crash', node: 'mail' }
    return judged('workers.resumed', { services: [...services, worker], fault, moreCalls }, 4_000)
  }

  it('has resumed when it uses its link as before', () =>
    expect(working((ms) => ms < FROM_MS || ms >= TO_MS + 3_000).observed).toBe(3_000))

  it.each<[string, (ms: number) => boolean]>([
    ['is silent', () => false],
    ['only sends heartbeats', (ms) => ms % 2_000 === 0],
    ['only logs in again', (ms) => ms === TO_MS || ms === TO_MS + 200],
  ])('is stuck if it %s, which shows that the fault was exercised', (_, isAt) =>
    expect(working((ms) => ms < FROM_MS || isAt(ms))).toMatchObject({
      held: false,
      places: ['worker->mail'],
      unexercised: undefined,
    }),
  )

  describe('that sends a few bytes three times after the fault', () => {
    const stored = [service('db', [], 'redis'), { ...worker, calls: ['db'] }]
    const link = 'worker->db'
    const before = [800, 600, 400, 200].map((ms) => FROM_MS - ms)
    const after = [1_000, 1_200, 1_400].map((ms) => TO_MS + ms)
    const sending = (statementsMs: number[], more: Partial<LinkTraffic> = {}, later = 'BRPOP jobs') => {
      const moreCalls = statementsMs.map((ms) =>
        callAt(ms, { link, protocol: 'redis', request: ms < FROM_MS ? 'BRPOP jobs' : later }),
      )
      const bytes = { link, connections: 0, sentBytes: 5, receivedBytes: 0, ...more }
      const moreTraffic = [...before, ...after].map((ms) => ({ ...bytes, atNs: atNs(ms) }))
      return judged('workers.resumed', { services: [...services, ...stored], moreCalls, moreTraffic }, 4_000)
    }

    it('is stuck if they are no statements, as when its pool closes idle connections', () =>
      expect(sending(before)).toMatchObject({ held: false, places: [link] }))

    it('is stuck if they only say QUIT', () => expect(sending([...before, ...after], {}, 'QUIT').held).toBe(false))

    it('has resumed if they are statements', () => expect(sending([...before, ...after]).observed).toBe(1_000))

    it('has resumed if bytes are all that is known of its link', () => {
      expect(sending([]).observed).toBe(1_000)
      expect(sending(before, { unread: 'tls' }).observed).toBe(1_000)
    })
  })

  it('is not held to a link that it rarely used', () =>
    expect(working((ms) => ms < FROM_MS && ms % 1_000 === 0).observed).toBe(0))
})

it('a port that closes counts as an exit, unless it opens again', () => {
  const closed: RunEvent = { kind: 'port-closed', atNs: atNs(FROM_MS + 500), node: 'web' }
  const opened: RunEvent = { kind: 'port-opened', atNs: atNs(FROM_MS + 1_500), node: 'web' }
  expect(judged('exits.final', { events: [closed] })).toMatchObject({ observed: 1, places: ['web'] })
  expect(judged('exits', { events: [closed, opened] }).observed).toBe(0)
})
