/** A result opens with what was broken, what users noticed, and what to do. It says only what its run has shown. */
import { describe, expect, it } from 'vitest'
import { texts as chinese } from '@shared/languages/zh'
import { faultKinds } from '@shared/plan/faults'
import { describeRun } from '@shared/result/describe'
import { listFaultFacts } from '@shared/result/facts/faults'
import { accountOf } from '@shared/result/opening/account'
import { adviceFor } from '@shared/result/opening/advice'
import { toldFault } from '@shared/result/opening/told-fault'
import { GOOD_ANSWER } from '@shared/run/figures/slo'
import type { FaultRecord, FaultResult, ReportModel } from '@shared/run/report'
import { renderHtml } from '../../../src-main/report/html'
import { expectation } from '../judge/run'
import { judgeShop, ofOrders, REFUSED, retrying, type Shop } from '../judge/shop'
import { model as crashed } from './model'

const ofOrder = expectation('availability', '>= 90%', 0.9, { fault: 'f', during: 'fault', op: 'order' })
const shop = (more: Shop = {}): ReportModel =>
  judgeShop({ fault: { values: { latency: 6_000 } }, plan: { expect: [ofOrder] }, ...more })
const account = (model: ReportModel): string => String(accountOf(model))

describe('the account of a run', () => {
  it('names the fault, the requests that suffered, those that did not, and the missed limit', () => {
    expect(account(shop({ course: ofOrders(() => REFUSED) }))).toBe(
      'Traffic from web to payments had 6 s of extra delay for 8 s. ' +
        'Meanwhile, all 80 order requests failed with “503”; search kept working. ' +
        'Service was back when the fault ended. ' +
        'The share of good answers for order during the fault was 0.00 %, but the plan expects at least 90%.',
    )
  })

  it('claims no harm and no recovery if users noticed nothing', () => {
    expect(account(shop())).toMatch(/for 8 s\. None of the [\d,]+ requests failed\.$/)
  })

  it('quotes no error that only some requests had', () => {
    const mixed = ofOrders((ms) => (ms < 20_000 ? { failure: { status: 500, error: '500' }, calls: [] } : REFUSED))
    expect(account(shop({ course: mixed }))).toContain('all 80 order requests failed or took too long')
  })

  it('tells of requests that go on failing', () => {
    const stuck = shop({ course: (op, ms) => (op === 'order' && ms >= 17_000 ? REFUSED : undefined) })
    expect(account(stuck)).toMatch(/Requests still failed [\d.]+ s after the fault had ended\./)
  })

  it('tells no fault whose effect was not confirmed', () => {
    const { report, ...rest } = shop({ course: ofOrders(() => REFUSED) })
    const faults = report.faults.map((one) => ({ ...one, not_shown: 'the delay was too short' }))
    const told = account({ ...rest, report: { ...report, faults } })
    expect(told).not.toContain('extra delay')
    expect(told).toContain('has no confirmed effect (the delay was too short)')
  })

  it('gives only the reason for a run that allows no conclusion', () => {
    const broken = shop({ course: ofOrders(() => REFUSED) })
    const invalid = { ...broken, report: { ...broken.report, valid: false, invalid: ['the host slept'] } }
    expect(account(invalid)).toBe('The host slept.')
    expect(account(shop({ plan: { expect: [] } }))).toBe('The plan has no expectations to check.')
  })
})

describe('a fault', () => {
  const told = (fault: string, target: string, names: string[], values: Record<string, string> = {}): string => {
    const result = { id: 'f', fault, targets: names, effective_ms: 1_000, undone_ms: 4_020 } as FaultResult
    const record = {
      ...{ id: 'f', target, targets: names.map((name) => ({ name, role: name === 'n2' ? 'leader' : null })) },
      parameters: Object.entries(values).map(([name, value]) => ({ name, value })),
    } as FaultRecord
    const [facts] = listFaultFacts({ ...crashed, report: { ...crashed.report, faults: [result] }, faults: [record] })
    return String(toldFault(facts!))
  }

  it.each([
    ['leader', ['n2'], 'The network cut n2 (the leader) off for 3 s.'],
    ['leader<->follower', ['n2', 'n1'], 'No traffic got through between n2 (the leader) and n1 for 3 s.'],
    ['n1->n3', ['n1', 'n3'], 'No traffic got through from n1 to n3 for 3 s.'],
    ['web<->db', ['web<->db'], 'No traffic got through between web and db for 3 s.'],
    ['web->db', ['web1->db1', 'web2->db2'], 'No traffic got through from web to db for 3 s.'],
    ['1 of web', ['1 of web'], 'The network cut "1 of web" off for 3 s.'],
    ['*->db', ['db'], 'No traffic got through to db for 3 s.'],
    ['*->db', ['api->db', 'worker->db'], 'No traffic got through from api and worker to db for 3 s.'],
  ])('on %s is told where it acted', (target, names, sentence) => {
    expect(told('partition', target, names, { mode: 'drop' })).toBe(sentence)
  })

  it('of each kind has a sentence from the parameters that it always has, in both languages', () => {
    for (const { kind, parameters } of faultKinds) {
      const given = Object.entries(parameters).filter(([, { initial }]) => initial !== null)
      const values = Object.fromEntries(given.map(([name]) => [name, '1']))
      expect(told(kind, 'n1', ['n1'], values), kind).not.toMatch(/undefined|^The fault/)
      expect(chinese.toldFaults.kinds[kind]('n1', 3_000, values), kind).not.toContain('undefined')
    }
  })
})

describe('the advice', () => {
  it('follows from what the caller did, and is marked as untested', () => {
    const [retried, refused] = [
      ofOrders((ms) => retrying(ms, 3)),
      ofOrders(() => ({ ...REFUSED, calls: [{ status: 503 }] })),
    ]
    expect(String(adviceFor(shop({ course: retried })))).toMatch(
      /^Look at the calls on web→payments\. Give the call one deadline.*not tested here/,
    )
    expect(String(adviceFor(shop({ course: refused })))).toMatch(/a fallback.*not tested here/)
  })

  it('names no remedy for a run that held', () => {
    expect(String(adviceFor(shop()))).toMatch(/^Nothing needs fixing\./)
  })
})

it('the picture and the advice follow the account, and the expectations that were met are folded', () => {
  const [first, next] = describeRun(crashed).parts
  expect(first!.sections.map(({ id }) => id)).toEqual(['verdict', 'timeline', 'conclusion', 'evidence'])
  expect(next!.sections[0]).toMatchObject({ id: 'expectations', summary: '4 of 4 expectations met' })
  expect(renderHtml(crashed)).not.toContain('COMPLETED')
})

it('an objective is shown only if a person has set it', () => {
  const pageWith = (name: string): string => {
    const slos = [{ name, objective: 0.99, good: { outcome: 'ok' as const, withinMs: 500, check: null }, alerts: [] }]
    return renderHtml(shop({ course: ofOrders(() => REFUSED), plan: { slos, expect: [ofOrder] } }))
  }
  expect(pageWith('checkout')).toContain('error budget')
  expect(pageWith(GOOD_ANSWER)).not.toContain('error budget')
})
