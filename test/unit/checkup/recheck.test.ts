/** Which stored check-ups share a list, what a recheck runs, and what counts as examined. */
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Effects } from '@shared/call-by-call/effects'
import type { Checkup } from '@shared/checkup/checkup'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { trackWeaknesses } from '@shared/checkup/history/list'
import type { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import type { StudyRun } from '@shared/run/studies/study'
import { previewCheckup } from '../../../src-main/checkup/checkups'
import { coverageOf } from '../../../src-main/checkup/coverage'
import { CheckupDesign } from '../../../src-main/checkup/design'
import { asRecheck, chooseWeaknesses, comparingWithEarlier, requireWeaknesses } from '../../../src-main/checkup/history'
import { markdownOf } from '../../../src-main/report/markdown'
import type { Store } from '../../../src-main/store/store'
import { newFolder } from '../../folder'
import { model } from '../report/model'
import { checkedUp, examined } from './drawn'
import { drawTimeouts } from './drawn-facts'
import { checkupWith, fromFacts, fromLoad, fromSearch, LOST_ANSWER } from './history'

const WAIT = fromFacts('long-wait')
const of = (system: string, ...set: string[]) => ({ subject: { system, set, only: [] } })
const storeOf = (...results: (Checkup | null)[]) =>
  ({ studies: { list: () => results.map((result) => ({ result })) } }) as unknown as Store
const statesIn = (store: Store, system: string, ...set: string[]) =>
  requireWeaknesses(store, { system, set }).map(({ known }) => known.state)

it('check-ups with other values have their own list, whatever the order of the values and the seed', () => {
  const store = storeOf(checkupWith([WAIT], of('shop', 'a=1', 'b=2')), checkupWith([], of('shop', 'a=2')), null)
  expect(statesIn(store, 'shop', 'b=2', 'seed=7', 'a=1')).toEqual(['open'])
  expect(statesIn(store, 'shop', 'a=2')).toEqual([])
  const namesValues = ({ remedy }: FaultlineError) => `${remedy}`.includes('--set a=1 --set b=2 and with --set a=2')
  expect(() => statesIn(store, 'shop')).toThrow(expect.toSatisfy(namesValues))
})

it('a compose file keeps its list when it gets a description, or is reached through a link', () => {
  const [folder, other] = [newFolder(), newFolder()]
  const compose = join(folder, 'compose.yaml')
  for (const place of [folder, other]) writeFileSync(join(place, 'compose.yaml'), 'services: { web: { image: web } }\n')
  const store = storeOf(checkupWith([WAIT], of(compose)), checkupWith([], of(join(other, 'compose.yaml'))))
  writeFileSync(join(folder, 'system.yaml'), 'system: 1\ncompose: compose.yaml\n')
  symlinkSync(folder, join(other, 'link'))
  expect(statesIn(store, join(other, 'link', 'system.yaml'))).toEqual(['open'])
})

it('a recheck takes the open weaknesses, or those that a number or any of their ids names', () => {
  const weaknesses = [{ ...WAIT, other_ids: ['long-wait:*->pay'] }, fromLoad('died:web'), fromFacts('hard-dependency')]
  const all = trackWeaknesses(
    [checkupWith(weaknesses)],
    [{ weakness: 'died:web', finding: 'no-recovery', because: 'x' }],
  )
  const chosen = (...names: string[]) => chooseWeaknesses(all, names).map(({ known }) => known.id)
  expect(chosen()).toEqual([WAIT.id])
  expect(chosen('1', 'long-wait:*->pay', WAIT.id)).toEqual(['died:web', WAIT.id])
  expect(() => chosen('3')).toThrow('no weakness 3')
})

it('a recheck runs only what showed its weaknesses, and nothing for a place that is gone', async () => {
  const shop = await examined('shop')
  const idsFor = (...weaknesses: Parameters<typeof checkupWith>[0]) => {
    const graph = { services: [{ name: 'orders', nodes: [], calls: ['payments', 'mail'] }], entries: [] }
    const recheck = asRecheck(shop, trackWeaknesses([checkupWith(weaknesses, { graph })]))
    expect(recheck.asked).toHaveLength(weaknesses.length)
    return previewCheckup(recheck).experiments.map(({ id }) => id)
  }
  const twice = fromSearch('done-twice:order', [{ ...LOST_ANSWER, link: 'orders->payments' }])
  expect(idsFor(fromFacts('long-wait', 'orders->payments'))).toEqual(['timeouts'])
  expect(idsFor(twice)).toEqual(['call-by-call-again-1'])
  const both = { ...twice, other_retests: [{ kind: 'load' as const, experiment: 'payments-down' }] }
  expect(idsFor(both)).toEqual(expect.arrayContaining(['call-by-call-again-1', 'payments-down']))
  expect(idsFor(fromFacts('long-wait', 'orders->mail'))).toEqual([])
})

it('a recheck of a request that was removed needs no run, and doesn’t say that the weakness is gone', async () => {
  const removed = fromFacts('long-wait', 'orders->payments')
  removed.retest = { kind: 'timeouts', links: ['orders->payments'], requests: ['refund'] }
  const store = storeOf(checkupWith([removed]))
  const recheck = asRecheck(await examined('shop'), requireWeaknesses(store, { system: 'shop', set: [] }))
  const [design, soFar] = [new CheckupDesign(recheck), { seeds: [1], runs: [] }]
  expect(design.agenda(soFar).next).toBeNull()
  const header = { comparison: 'c', title: '', system: '', started: '2030', invalid: [], seconds: 0, seed: 1 }
  const result = comparingWithEarlier(store, recheck)(design.combine(soFar, { ...header, end: 'COMPLETED' }))
  expect(result.answer).toBe('open')
  expect(markdownOf(describeCheckup(result))).toMatch(/CAN’T TELL.*Can’t be checked.*no longer sends refund/s)
})

it('a recheck of a finding tries its other faults in the same run', async () => {
  const first = { ...LOST_ANSWER, link: 'orders->payments' }
  const also = [
    { ...first, fault: 'kill-caller' },
    { ...first, fault: 'lost-call' },
  ] as const
  const retest = { kind: 'call-by-call' as const, request: 'order', faults: [first], also: [...also] }
  const { allPlans } = await checkedUp('shop', undefined, { again: [{ weakness: 'a', retest }] })
  expect(allPlans).toMatchObject([{ callByCall: { faults: [first], also } }])
})

it('a wait that was watched for less than the longest time is recorded as cut short', async () => {
  const { plan } = await examined('shop')
  const cutAfter = (watched_ms: number) => {
    const waits = { answer: { ms: null, watched_ms, seen: 'still-waiting' as const } }
    const timeouts = drawTimeouts({ page: [{ link: 'web->pay', waits }] })
    return coverageOf({ plan, timeouts }, []).calls[0]!.cut_short
  }
  expect([cutAfter(2_000), cutAfter(7_990)]).toEqual([['silence'], undefined])
})

it('faults call by call count as tried only if they were hit, judged and harmless', async () => {
  const { plan } = await examined('shop')
  const tally = { fine: 1, failed_cleanly: 0, failed_but_done: 0, completed_by_repeat: 0, found: 0 }
  const brokenBy = (faults: object | null, request: object = {}, effects: object = {}, report: object = {}) => {
    const own = { name: 'order', footprint: { effects: [] }, not_tried: 0, ...request }
    const requests = [{ ...own, faults: { ...tally, unconfirmed: 0, not_hit: 0, unknown: 0, ...own.faults } }]
    const all = { findings: [], inconclusive: null, requests, ...effects } as Effects
    const run = { report: { ...model.report, valid: true, end: 'COMPLETED', faults: [], effects: all, ...report } }
    const variant = { plan: { callByCall: { faults } } as Plan, runs: [run as StudyRun] }
    return coverageOf({ plan, timeouts: null }, [variant]).broken.length
  }
  expect([brokenBy(null), brokenBy([LOST_ANSWER])]).toEqual([1, 1])
  expect([
    brokenBy(null, { not_tried: 1 }),
    brokenBy(null, { faults: { unknown: 1 } }),
    brokenBy(null, {}, { questions: [{ request: 'order' }] }),
    brokenBy(null, {}, { inconclusive: message.footprints.inconclusive.nothingVisible(['order']) }),
    brokenBy(null, {}, {}, { valid: false }),
    brokenBy([LOST_ANSWER], { faults: { fine: 0, not_hit: 1 } }),
    brokenBy([LOST_ANSWER], {}, { findings: [{}] }),
  ]).toEqual([0, 0, 0, 0, 0, 0, 0])
})
