/** Each piece of advice needs records that support it. The fault lasts from 17 s to 25 s. */
import { describe, expect, it } from 'vitest'
import { message } from '@shared/languages/message'
import { accountOf } from '@shared/result/opening/account'
import { adviceFor } from '@shared/result/opening/advice'
import { remedyFor } from '@shared/result/opening/remedies'
import type { DeclaredResult } from '@shared/run/figures/declared-checks'
import type { RunEvent } from '@shared/run/records/event'
import type { Report, ReportModel } from '@shared/run/report'
import { isBare } from '../../../src-main/applications/trial/requests'
import { atNs, expectation } from '../judge/run'
import { type Course, judgeShop, ofOrders, REFUSED, retrying, service, type Shop } from '../judge/shop'

const ofOrder = expectation('availability', '>= 99%', 0.99, { fault: 'f', during: 'fault', op: 'order' })
const shop = (more: Shop = {}): ReportModel => judgeShop({ plan: { expect: [ofOrder] }, ...more })
const advice = (model: ReportModel, more: Partial<Report> = {}): string =>
  String(adviceFor({ ...model, report: { ...model.report, ...more } }))
const forOrders = (course: (ms: number) => Course | undefined, more: Shop = {}): string =>
  advice(shop({ course: ofOrders(course), ...more }))
const exit = (node: string, ms: number, expected: boolean, more = {}): RunEvent => ({
  ...{ kind: 'node-exited', atNs: atNs(ms), node, pid: 1, code: 1, signal: null, expected, ...more },
})
const NO_REMEDY = /^Fix the cause: “Why\?”/

describe('for failed requests', () => {
  it('no timeout is advised to a caller that gives up too soon', () => {
    expect(forOrders((ms) => retrying(ms, 1, 200))).toMatch(NO_REMEDY)
    expect(forOrders((ms) => retrying(ms, 3, 100))).toMatch(NO_REMEDY)
  })

  it('a deadline is advised if users wait for a long timeout', () => {
    const waiting = (ms: number): Course => ({
      ...retrying(ms, 1, 2_000),
      failure: { error: 'timeout' },
      tookMs: 2_500,
    })
    expect(forOrders(waiting)).toContain('Give the call one deadline')
  })

  it('stray errors of a link that works get no remedy', () => {
    const cut: Course = { failure: { status: 502, error: '502' }, calls: [{ ending: 'cut' }] }
    expect(forOrders((ms) => (ms % 1_000 === 0 ? cut : undefined))).toMatch(NO_REMEDY)
  })

  it('a spare is advised only if the one replica of a service was broken', () => {
    const failing = (): Course => ({ ...REFUSED, calls: [{ status: 503 }] })
    expect(forOrders(failing)).not.toContain('spare')
    expect(forOrders(failing, { fault: { kind: 'pause', node: 'payments' } })).toContain('add a spare')
  })

  it('the service whose port has closed is named, and not a worker that has died too', () => {
    const services = [service('web', ['payments']), service('payments'), { ...service('mailer'), isWorker: true }]
    const events: RunEvent[] = [exit('mailer', 17_100, false), { kind: 'port-closed', atNs: atNs(17_200), node: 'web' }]
    expect(forOrders(() => REFUSED, { services, events })).toMatch(/^Find out from the log why web died\. Handle/)
    const told = String(accountOf(shop({ services, events, course: ofOrders(() => REFUSED) })))
    expect(told).toContain('web closed its port unexpectedly')
    expect(told).not.toContain('mailer')
    expect(advice(shop({ services, events }))).toMatch(/^The plan held, but mailer and web died/)
  })

  it('a lack of memory is not put down to a client library', () => {
    const events = [exit('web', 18_000, false, { isOutOfMemory: true })]
    expect(forOrders(() => REFUSED, { events })).toMatch(/^Find out from the log why web died\. After a change/)
  })
})

describe('for late requests', () => {
  const slos = [
    { name: 'availability', objective: 0.99, good: { outcome: 'ok' as const, withinMs: 500, check: null }, alerts: [] },
  ]
  const twoInARow: Course = { tookMs: 610, calls: [{ tookMs: 302 }, { afterMs: 304, tookMs: 302 }] }
  const delayed = (course: Course, values: object = {}, kind = 'latency'): ReportModel =>
    shop({
      plan: { slos, expect: [ofOrder] },
      fault: { kind, values: { latency: 300, ...values } },
      course: ofOrders(() => course),
    })

  it('the account and the remedy name the limit', () => {
    const model = delayed(twoInARow)
    expect(String(accountOf(model))).toContain('all 80 order requests took longer than the limit of 500 ms')
    expect(advice(model)).toMatch(/^Give the delayed calls a deadline below 500 ms/)
  })

  it('a result without a stored limit names none', () => {
    const model = delayed(twoInARow)
    const earlier = { ...model, timeline: { ...model.timeline, timeLimitMs: undefined } }
    expect(String(accountOf(earlier))).toContain('all 80 order requests were answered too late')
    expect(advice(earlier)).toMatch(NO_REMEDY)
  })

  it('calls are not blamed without a delay on them, or if their caller has a timeout already', () => {
    const retried: Course = { tookMs: 610, calls: [{ tookMs: 200, ending: 'given-up' }, { afterMs: 600 }] }
    expect(advice(delayed(twoInARow, { path: 'client' }))).toMatch(NO_REMEDY)
    expect(advice(delayed(twoInARow, {}, 'loss'))).toMatch(NO_REMEDY)
    expect(advice(delayed(retried))).not.toContain('delayed calls')
    expect(advice(delayed(REFUSED))).not.toContain('delayed calls')
  })
})

describe('durable writes are advised', () => {
  const back: RunEvent = { kind: 'node-ready', atNs: atNs(19_000), node: 'cache', pid: 2, boot: 'b' }
  const events = [exit('cache', 18_000, true), back]
  const missingUntil = (lastMs: number): Partial<Report> => {
    const around = [{ faults: ['f'], when: 'before', violations: 5, first_ms: 16_000, last_ms: lastMs }]
    return { checks: [{ name: 'kept', kind: 'effect', verdict: 'violated', around } as DeclaredResult] }
  }

  it('for writes that were acknowledged before a store ended', () => {
    expect(advice(shop({ events }), missingUntil(17_900))).toContain('only when it is durable')
  })

  it('not for later writes, and not without an exit', () => {
    expect(advice(shop({ events }), missingUntil(30_000))).not.toContain('durable')
    expect(advice(shop(), missingUntil(17_900))).not.toContain('durable')
  })

  it('not while a consumer has stopped', () => {
    const model = shop({ events, course: (_, ms) => (ms >= 17_000 ? { calls: [] } : undefined) })
    expect(advice(model, missingUntil(17_900))).toMatch(/twice\. Find out why web no longer calls payments\.$/)
  })
})

it('a request is asked for only if the fault has lacked one', () => {
  const model = shop()
  const unexercised = (why: Report['faults'][number]['not_shown']): string =>
    advice(model, { faults: [{ ...model.report.faults[0]!, unexercised: true, not_shown: why! }] })
  expect(unexercised(message.links.unexercised.noData(['web->payments']))).toMatch(/^Add a request/)
  expect(unexercised(message.links.unexercised.noClose(['web->payments']))).not.toContain('request')
})

it('a check-up advises no deadline for a wait that no link is blamed for', () => {
  const { report } = shop()
  expect(remedyFor('long-wait', report, {})).toBeUndefined()
  expect(remedyFor('long-wait', report, { link: 'web->payments' })).toBeDefined()
})

it('credentials are asked for only if a request has no place for any', () => {
  const http = { method: 'GET', path: '/menu', headers: { Accept: '*/*' }, basicAuth: null }
  expect(isBare({ http, body: null })).toBe(true)
  for (const more of [{ headers: { 'X-Ticket': 'a' } }, { basicAuth: 'a:b' }, { path: '/menu?key=1' }])
    expect(isBare({ http: { ...http, ...more }, body: null })).toBe(false)
  expect(isBare({ http, body: { kind: 'text', text: 'user=a' } })).toBe(false)
})
