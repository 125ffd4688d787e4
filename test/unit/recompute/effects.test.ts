/** Compares the judge's result for a recorded run of the ticket shop, call by call, with `test/recompute/effects.mjs`. */
import { findingPlan } from '@shared/plan/templates/finding-plan'
import { reasonOf } from '@shared/result/outcome'
import { expect, it } from 'vitest'
import { newFolder } from '../../folder'
import { faultsText, readAttempts, recomputeEffects } from '../../recompute/effects.mjs'
import { judgeRecord } from '../../records/judged'
import { unpackRecord } from '../../records/records'
import { parse } from 'yaml'

const path = unpackRecord('call-by-call/ticket-shop', newFolder())
const { report, planText } = judgeRecord('call-by-call/ticket-shop')
const effects = report.effects!
const own = recomputeEffects(readAttempts(path))
const HARMLESS = ['fine', 'failed_cleanly', 'failed_but_done']

it('the four bugs of the ticket shop are four findings', () => {
  expect(effects.findings.map(({ id, certainty, faults }) => `${id} ${certainty}: ${faultsText(faults)}`)).toEqual([
    'order-done-twice fact: lost-answer orders->payments 1 POST /charges',
    'order-lost fact: lost-call orders->queue 1 LPUSH jobs',
    'order-lost-2 fact: kill-caller mailer->queue 1 BRPOP jobs',
    'order-half-done fact: lost-call orders->db 1 INSERT INTO tickets VALUES (?, ?)',
  ])
  expect(report.expectations.map(({ observed }) => observed)).toEqual([4, 1, 2, 2, 0])
})

it('the figures of the run are recomputed', () => {
  const { attempts, faults_hit, took_ms } = own
  expect(effects).toMatchObject({ attempts, faults_hit, took_ms })
  expect(effects.not_hit).toHaveLength(own.not_hit)
  expect(effects.background.map(({ link, call }) => `${link} ${call}`).sort()).toEqual(own.background)
})

it.each(effects.requests)('the footprint and the tally of $name are recomputed', ({ name, footprint, faults }) => {
  expect(Object.fromEntries(footprint!.effects.map((one) => [one.name, one.count]))).toEqual(own.footprints.get(name))
  const tally = Object.fromEntries(Object.keys(faults).map((key) => [key, 0]))
  for (const { number } of own.hit.filter(({ request }) => request === name)) {
    const { kind } = own.outcomes.get(number)
    tally[HARMLESS.includes(kind) ? kind : 'found']!++
  }
  expect(faults).toEqual({ ...tally, not_hit: faults.not_hit })
})

it.each(effects.findings)('$id has shown twice, around a control that was fine', (finding) => {
  const { kind, attempts, control, differences } = finding
  const rows = Object.fromEntries(differences.map(({ name, count }) => [name, count]))
  expect(attempts.map((number) => own.outcomes.get(number))).toEqual([
    { kind, rows },
    { kind, rows },
  ])
  expect(own.outcomes.get(control).kind).toBe('fine')
  expect(attempts[0]! < control && control < attempts[1]!).toBe(true)
})

it('each fault that has done harm is in exactly one finding', () => {
  const harmful = own.hit.filter(({ number }) => !HARMLESS.includes(own.outcomes.get(number).kind))
  const reported = effects.findings.flatMap(({ faults, also }) => [faults, ...also])
  expect(reported.map(faultsText).sort()).toEqual(harmful.map(({ faults }) => faultsText(faults)).sort())
})

it.each(effects.findings)('the plan of $id has its faults, the same time to settle, and one expectation', (finding) => {
  expect(parse(findingPlan(planText, finding))).toMatchObject({
    cluster: { system: 'ticket-shop' },
    callByCall: { requests: ['order'], faults: finding.faults, orSimilar: true, settle: '1s' },
    expect: [{ metric: 'effects.findings', is: '== 0' }],
  })
})

it('the title of a plan names the fault, since findings can have the same headline', () => {
  const titles = effects.findings.map((finding) => (parse(findingPlan(planText, finding)) as { title: string }).title)
  expect(titles).toEqual(titles.map(() => expect.stringMatching(/^order .* if .*\.$/)))
})

it('a run without a finding says that it saw nothing only if nothing was intended or unconfirmed', () => {
  const reasonWith = (more: Partial<typeof effects>) =>
    reasonOf({ ...report, valid: true, verdict: 'HELD', effects: { ...effects, findings: [], ...more } })
  const requests = effects.requests.map((one) => ({ ...one, faults: { ...one.faults, unconfirmed: 1 } }))
  expect(reasonWith({})).toMatch(/saw nothing lost/)
  expect(reasonWith({ intended: effects.findings })).toMatch(/^No finding: .* intended or not confirmed\.$/)
  expect(reasonWith({ requests })).toMatch(/^No finding: .* intended or not confirmed\.$/)
})
