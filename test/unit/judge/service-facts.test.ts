/** What each service did. The fault is in force from 17 s to 25 s, and web makes a call to payments every 100 ms. */
import { describe, expect, it } from 'vitest'
import { describeRun } from '@shared/result/describe'
import { plain } from '@shared/result/document'
import { factText, serviceFacts } from '@shared/result/sections/services'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import type { LinkTraffic } from '@shared/run/records/calls'
import type { RunEvent } from '@shared/run/records/event'
import type { LogRecord } from '@shared/run/records/logs'
import { ELSEWHERE, type ReportModel } from '@shared/run/report'
import { factLines } from '../../../src-main/cli/story'
import { atNs, TOTAL_MS } from './run'
import {
  callAt,
  type Course,
  FROM_MS,
  isInFault,
  judgeShop,
  ofOrders,
  REFUSED,
  service,
  type Shop,
  TO_MS,
} from './shop'

/** Returns the sentences of one kind, or of all. */
const said = (shop: Shop, kind?: ServiceFact['kind']): string[] =>
  judgeShop(shop)
    .report.service_facts!.flatMap(({ facts }) => facts)
    .filter((fact) => kind === undefined || fact.kind === kind)
    .map((fact) => plain(factText(fact)))

const exit = (ms: number, node: string, how: object = {}): RunEvent => ({
  ...{ kind: 'node-exited', atNs: atNs(ms), node, pid: 7 },
  ...{ code: null, signal: 'SIGKILL', expected: true, ...how },
})
const restart = (ms: number, node: string, readyMs = ms + 100): RunEvent[] => [
  { kind: 'node-started', atNs: atNs(ms), node, pid: 8 },
  { kind: 'node-ready', atNs: atNs(readyMs), node, pid: 8, boot: 'b' },
]
const between =
  (fromMs: number, toMs: number, course: Course, of = 'order'): Shop['course'] =>
  (op, ms) =>
    op === of && ms >= fromMs && ms < toMs ? course : undefined
const NO_CALL: Course = { calls: [] }
const CRASH = { kind: 'crash', node: 'payments' }
const every = <T>(stepMs: number, fromMs: number, toMs: number, make: (ms: number) => T): T[] =>
  Array.from({ length: (toMs - fromMs) / stepMs }, (_, i) => make(fromMs + i * stepMs))
const opened =
  (link: string, connections: number) =>
  (ms: number): LinkTraffic => ({ link, atNs: atNs(ms), connections, sentBytes: 0, receivedBytes: 0 })

it('nothing is said without a fault, or if the fault misses', () => {
  expect(judgeShop({ fault: null }).report.service_facts).toEqual([])
  expect(judgeShop().report.service_facts).toEqual([{ faults: ['f'], from_ms: FROM_MS, to_ms: TOTAL_MS, facts: [] }])
  expect(serviceFacts(judgeShop())!.summary).toBe('The records show nothing notable.')
})

describe('an exit', () => {
  it('says who ended the process, and when it was ready again. One that the lab did not cause comes first', () => {
    const own = exit(18_000, 'cache', { code: 3, signal: null, expected: false })
    expect(said({ fault: CRASH, events: [exit(FROM_MS, 'payments'), own, ...restart(TO_MS, 'payments')] })).toEqual([
      'cache exited by itself at 18.0 s with code 3. It was not back by the end of the run.',
      'Faultline ended payments at 17.0 s (SIGKILL). It was back at 25.1 s.',
    ])
  })

  it('is told without a fault too, but not if it is part of the cleanup', () => {
    const events = [exit(9_000, 'cache', { expected: false }), exit(TOTAL_MS + 50, 'web')]
    expect(judgeShop({ fault: null, events }).report.service_facts).toMatchObject([
      { faults: [], facts: [{ kind: 'exited', node: 'cache', by_lab: false, back_ms: null }] },
    ])
  })
})

describe('a service that stops calling', () => {
  const silences = (shop: Shop): string[] => said(shop, 'stopped-calling')
  const crashed = (readyMs: number) => [exit(FROM_MS, 'payments'), ...restart(20_000, 'payments', readyMs)]

  it('is told with its last call and its next one', () => {
    expect(silences({ course: between(18_100, 28_000, NO_CALL) })).toEqual([
      'web stopped calling payments at 18.0 s, and called it again at 28.0 s.',
    ])
    expect(silences({ course: between(18_100, Infinity, NO_CALL) })).toEqual([
      'web stopped calling payments at 18.0 s, and never called it again before the run ended.',
    ])
  })

  it('is not told for a short pause, or on a link that has long pauses anyway', () => {
    expect(silences({ course: between(18_000, 18_700, NO_CALL) })).toEqual([])
    const seldom: Shop['course'] = (_op, ms) => (ms % 1_000 === 0 && ms !== 20_000 ? undefined : NO_CALL)
    expect(silences({ course: seldom })).toEqual([])
  })

  it('counts only from when the called service was ready, however long it took to start', () => {
    const course = between(FROM_MS, 30_000, REFUSED)
    expect(silences({ fault: CRASH, course, events: crashed(29_900) })).toEqual([])
    expect(silences({ fault: CRASH, course, events: crashed(21_000) })).toEqual([
      'web could have called payments again from 21.0 s, but did not until 30.0 s.',
    ])
  })

  it('is not told while the caller is down, or while a fault hides or resets its connections', () => {
    const course = ofOrders(() => REFUSED)
    expect(silences({ course, events: [exit(FROM_MS, 'web'), ...restart(TO_MS - 100, 'web')] })).toEqual([])
    for (const mode of ['drop', 'refuse'])
      expect(silences({ course, fault: { kind: 'partition', values: { mode } } })).toEqual([])
    expect(silences({ course, moreTraffic: every(200, FROM_MS, TO_MS, opened('web->payments', 2)) })).toEqual([])
  })

  it('may have tried, if its attempts to connect can still be waiting after a drop', () => {
    const fault = { kind: 'partition', values: { mode: 'drop' } }
    expect(silences({ fault, course: between(FROM_MS, 28_000, REFUSED) })).toEqual([
      'No call of web reached payments from 25.0 s until 28.0 s. The lab may not have seen its attempts to connect.',
    ])
  })

  it('has its calls that still wait counted', () => {
    const course = ofOrders((ms) => (ms < 17_400 ? { calls: [{ tookMs: TO_MS - ms }] } : REFUSED))
    expect(silences({ course })[0]).toMatch(/at 17\.3 s, .* 4 earlier calls were still waiting for an answer\.$/)
  })

  it('is not told of a service that nobody called at the time', () => {
    const services = [service('web', ['payments']), service('payments', ['bank']), service('bank')]
    const course: Shop['course'] = (op, ms) => ({
      calls: op !== 'order' || isInFault(ms) ? [] : [{}, { link: 'payments->bank' }],
    })
    expect(silences({ services, course })).toEqual([expect.stringMatching(/^web stopped calling payments/)])
  })
})

describe('a service that keeps sending without an answer', () => {
  const course = between(18_000, Infinity, { isCacheSilent: true }, 'search')

  it('is told, and has not stopped calling', () => {
    expect(said({ course })).toEqual([
      'web kept sending to cache without an answer from 18.0 s until the end of the run, and opened no new connection.',
    ])
  })

  it('is not told if it connects again', () => {
    expect(said({ course, moreTraffic: every(1_000, 19_000, TOTAL_MS, opened('web->cache', 1)) })).toEqual([])
  })
})

describe('a pile', () => {
  it('of calls and of requests has its peak, and that of the baseline', () => {
    expect(said({ course: ofOrders(() => ({ tookMs: 2_002, calls: [{ tookMs: 1_950 }] })) })).toEqual([
      'Calls of web to payments piled up: 20 were open at 18.9 s, against at most 1 in the baseline.',
      'Requests piled up at web: 21 were open at 18.9 s, against at most 1 in the baseline.',
    ])
  })

  it('of new connections is counted for a second', () => {
    expect(said({ moreTraffic: every(200, 18_000, 20_000, opened('web->cache', 6)) })).toEqual([
      'web opened 30 connections to cache in the second before 18.8 s, against none in a second of the baseline.',
    ])
  })

  it('is not told if it is small, brief, or as large as in the baseline', () => {
    expect(said({ course: ofOrders(() => ({ tookMs: 502, calls: [{ tookMs: 500 }] })) })).toEqual([])
    expect(said({ course: (_op, ms) => (ms >= 18_000 && ms < 18_400 ? { tookMs: 18_400 - ms } : undefined) })).toEqual(
      [],
    )
    expect(said({ course: () => ({ tookMs: 1_000 }) })).toEqual([])
  })
})

describe('an error', () => {
  const failing = (ending: 'answered' | 'injected'): Course => ({
    failure: { status: 500, error: '500 payment failed' },
    calls: [{ status: 503, ending }],
  })
  const line = (ms: number, text: string): LogRecord => ({ atNs: atNs(ms), process: 'payments', text })

  it('that a service answered is told for users and for callers', () => {
    expect(said({ course: ofOrders(() => failing('answered')) })).toEqual([
      'payments answered 80 calls of web (POST /charges) with this status, from 17.0 s: 503',
      'web answered 80 order requests with this error, from 17.0 s: 500 payment failed',
    ])
  })

  it('that the lab made up is no answer of a service', () => {
    expect(said({ course: ofOrders(() => failing('injected')) })).toEqual([expect.stringMatching(/^web answered/)])
    const fault = { kind: 'http-error', link: 'client->web', values: { status: 500 } }
    expect(said({ fault, course: ofOrders(() => failing('injected')) })).toEqual([])
  })

  it('is not told if the baseline had it as often', () => {
    expect(said({ course: (op, ms) => (op === 'order' && ms % 500 === 0 ? failing('answered') : undefined) })).toEqual(
      [],
    )
  })

  it('in the log is the commonest new line that reports trouble', () => {
    const logs = [
      ...every(1_000, 0, 30_000, (ms) => line(ms, `warning: slow query ${ms}`)),
      ...every(100, 18_000, 20_000, (ms) => line(ms, `retrying order ${ms}`)),
      line(17_500, 'error: connection lost'),
      ...every(500, 18_000, 20_000, (ms) => line(ms, `error: login ${ms} is failing (server_login_retry)`)),
    ]
    expect(said({ logs })).toEqual([
      'payments logged 4 lines like this, from 18.0 s: error: login 18000 is failing (server_login_retry)',
    ])
    expect(said({ logs: logs.slice(0, 50) })).toEqual([
      'payments logged 20 lines like this, from 18.0 s: retrying order 18000',
    ])
    expect(said({ logs: logs.slice(0, 32) })).toEqual([])
  })

  it('in the log has the last stack trace before an exit, unless that was logged without a fault too', () => {
    const trace = (ms: number, error: string, at: number) =>
      [`Error: ${error}`, `    at charge (/app/pay.js:${at}:3)`].map((text) => line(ms, text))
    const traceIn = (logs: LogRecord[], events: RunEvent[] = []) =>
      judgeShop({ logs, events })
        .report.service_facts!.flatMap(({ facts }) => facts)
        .flatMap((fact) => (fact.kind === 'logged' && fact.trace) || [])
    const logs = [trace(-900, 'no license', 5), trace(18_000, 'reset', 7), trace(19_000, 'closed', 9)].flat()
    expect(traceIn([...logs, ...trace(20_000, 'no license', 5)])).toEqual([
      { service: 'payments', error: 'Error: closed', place: 'app/pay.js:9' },
    ])
    expect(traceIn(logs, [exit(18_010, 'payments', { expected: false })])).toMatchObject([{ error: 'Error: reset' }])
  })
})

describe('the result of services', () => {
  const model = judgeShop({ course: between(18_100, Infinity, REFUSED) })
  const why = (shown: ReportModel) => describeRun(shown).parts.find(({ id }) => id === 'why')!.sections

  it('shows facts in place of the diagnosis, which stays in the model, and the terminal has them too', () => {
    expect(model.diagnosis!.incidents).toHaveLength(1)
    expect(why(model).map(({ id }) => id)).toEqual(['services', 'course'])
    expect(plain(why(model)[0]!.summary!)).toMatch(/^web stopped calling payments/)
    expect(factLines(model.report)).toEqual(said({ course: between(18_100, Infinity, REFUSED) }))
  })

  it('says why it has no facts, if an earlier version judged it or it ran elsewhere', () => {
    const { service_facts: _facts, ...report } = model.report
    expect(why({ ...model, report })[0]!.summary).toMatch(/^An earlier version/)
    const host = { ...report.host, system: ELSEWHERE }
    expect(why({ ...model, report: { ...report, host } })[0]!.summary).toContain('ran elsewhere')
  })
})

describe('a port that closes', () => {
  const port = (kind: 'port-closed' | 'port-opened', ms: number): RunEvent => ({ kind, atNs: atNs(ms), node: 'web' })

  it('is a death, and the dead service is not said to have stopped calling', () => {
    const shop = { events: [port('port-closed', 18_000)], course: between(18_000, Infinity, NO_CALL) }
    expect(said(shop)).toEqual([
      'web closed its port at 18.0 s, although its process or container kept running. It was not back by the end of the run.',
    ])
    expect(said({ events: [...shop.events, port('port-opened', 20_000)] })[0]).toContain('It was back at 20.0 s.')
  })

  it('is not told beside the exit that it belongs to', () => {
    const own = exit(19_500, 'web', { code: 3, signal: null, expected: false })
    expect(said({ events: [port('port-closed', 18_000), own] })).toEqual([expect.stringContaining('exited by itself')])
  })
})

describe('a pool that closes an idle connection', () => {
  const goodbye = (link: string): LinkTraffic => ({ ...opened(link, 0)(30_000), sentBytes: 5 })
  const services = [service('web', ['payments', 'db']), service('payments'), service('db', [], 'postgresql')]
  const statement = { link: 'web->db', protocol: 'postgresql', request: 'INSERT INTO mails' } as const
  const course: Shop['course'] = (op, ms) => (op === 'order' && ms < FROM_MS ? { calls: [{}, statement] } : undefined)

  it('has not called again', () => {
    expect(said({ services, course, moreTraffic: [goodbye('web->db')] }, 'stopped-calling')).toEqual([
      'web stopped calling db at 17.0 s, and never called it again before the run ended.',
    ])
  })

  it('has not called again if it says QUIT', () => {
    const call = { link: 'web->db', protocol: 'redis', request: 'SET mail' } as const
    const shop: Shop = {
      services: [...services.slice(0, 2), service('db', [], 'redis')],
      course: (op, ms) => (op === 'order' && ms < FROM_MS ? { calls: [{}, call] } : undefined),
      moreCalls: [callAt(30_000, { ...call, request: 'QUIT' })],
    }
    expect(said(shop, 'stopped-calling')).toEqual([expect.stringContaining('never called it again')])
  })

  it('is not said to have called if its link can’t be read', () => {
    const moreTraffic = [
      ...every(200, 0, FROM_MS, (ms) => ({ ...goodbye('web->db'), atNs: atNs(ms) })),
      goodbye('web->db'),
    ]
    const unread = [...services.slice(0, 2), service('db', [], 'tcp')]
    const sentences = said({ services: unread, moreTraffic }, 'stopped-calling')
    expect(sentences).toContainEqual(expect.stringMatching(/^web sent nothing to db from 17.0 s until 30.0 s\./))
    expect(sentences.join()).not.toContain('called it again at')
  })
})
