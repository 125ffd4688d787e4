/** How a check-up reports what its search call by call has found. The search is a recorded one. */
import { parse } from 'yaml'
import { describe, expect, it } from 'vitest'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import type { Effects } from '@shared/call-by-call/effects'
import { compareCheckups } from '@shared/checkup/document/changes'
import { withAccepted } from '@shared/checkup/accepted'
import type { Checkup } from '@shared/checkup/checkup'
import { verdictOf } from '@shared/checkup/document/weaknesses'
import { descriptionFor } from '@shared/descriptions/in-plan'
import { blindSpotsField } from '@shared/run/blind-spots'
import { linksRetriedWhenLate, oneAtATime, timeoutsRun } from '../../../src-main/checkup/experiments/one-at-a-time'
import { openQuestions } from '../../../src-main/judge/blind-spots/open-questions'
import { QUESTION, withQuestion } from '../../questions'
import { judgeRecord } from '../../records/judged'
import { checkedUp, examined } from './drawn'
import { drawTimeouts, GOOD } from './drawn-facts'

const { model } = judgeRecord('call-by-call/ticket-shop')
const found = model.report.effects!
const nothing = { ...found, findings: [] }

const searched = (search: Effects, isStrict = false) =>
  checkedUp(
    'ticket-shop',
    (id) => (id === 'call-by-call' ? { more: { effects: search, ...blindSpotsField(openQuestions(search)) } } : {}),
    { only: ['call-by-call'], isStrict },
  )

it('each finding of a search on a fresh system is a confirmed weakness, with a plan of its own', async () => {
  const { result, runs, row } = await searched(found)
  const ids = found.findings.map(({ id }) => `call-by-call-${id}`)
  expect(runs.map(({ variant }) => variant)).toEqual(['timeouts', 'call-by-call'])
  expect(runs.filter(({ report }) => report.continues)).toEqual([])
  expect(result.rows.map(({ id }) => id)).toEqual(['timeouts', ...ids])
  expect(result.answer).toBe('failed')
  expect(new Set(result.weaknesses!.map(({ id }) => id)).size).toBe(4)
  expect(result.weaknesses).toContainEqual(
    expect.objectContaining({ id: 'done-twice:order:orders->payments:lost-answer@post-charges', confirmed: true }),
  )
  const { plan, experiment } = row('call-by-call-order-done-twice')
  expect(experiment).toBe('call-by-call')
  expect(parse(plan!)).toMatchObject({ callByCall: { faults: [{ call: 'POST /charges' }] } })
  expect(parse(plan!).cluster).not.toHaveProperty('outline')
})

it('the matrix calls no service optional whose failure damages data, although users got good answers', async () => {
  const order = ['payments', 'queue'].map((service) => ({ link: `orders->${service}`, user: GOOD }))
  const timeouts = drawTimeouts({ order })
  const draw = (id: string) => ({ more: id === 'timeouts' ? { timeouts } : { effects: found } })
  const { services, requests } = (await checkedUp('ticket-shop', draw, { only: ['call-by-call'] })).result.matrix!
  expect(services).toEqual(['payments', 'db', 'queue'])
  expect(requests[0]).toEqual({ name: 'order', cells: Array(3).fill('damages-data') })
})

it('an entry that names damage by its check accepts the finding of the search, unless it fits two', async () => {
  const { rows, weaknesses = [] } = (await searched(found)).result
  const ids = ['done-twice:charged-once', 'half-done:orders-are-whole@db', 'lost-writes:ticket-is-mailed@payments']
  const entries = [...ids, 'lost-jobs:mailer'].map((weakness) => ({
    weakness,
    finding: 'lost-writes' as const,
    because: 'known',
  }))
  const open = (all: typeof weaknesses) => withAccepted(rows, all, entries).weaknesses.filter((one) => !one.accepted)
  const twice = weaknesses.find(({ kind }) => kind === 'done-twice')!
  expect(open(weaknesses)).toEqual([])
  expect(open([...weaknesses, { ...twice, id: 'done-twice:other' }])).toHaveLength(2)
})

it('answers also come late where a caller repeats a call only after its timeout', () => {
  const link = (name: string, reset: number, silence: number, ms: number | null = 500) => ({
    link: name,
    calls: [
      {
        waits: { answer: { ms } },
        after: { reset: { total: reset }, silence: { total: silence, attempts: silence, pauses_ms: [] } },
      },
    ],
  })
  const links = [link('a->late', 1, 2), link('a->always', 3, 3), link('a->never', 1, 1), link('a->slow', 1, 3, 7_000)]
  expect(linksRetriedWhenLate({ links } as never)).toEqual(['a->late'])
})

it('the search waits less for effects if all work is over just after the answer', async () => {
  const settleMsWith = async (is_awaited: boolean, at_ms: number, attempts: number) => {
    const call = { link: 'orders->payments', call: 'POST /charges' }
    const requests = ['order', 'view', 'browse'].map((name) => ({
      ...{ name, to: 'gateway' },
      calls: name === 'order' ? [{ ...call, depth: 0, is_awaited, at_ms }] : [],
    }))
    const figures = { ...call, request: 'order', waits: { answer: { ms: 500 } }, after: { reset: { attempts } } }
    const links = [{ link: call.link, protocol: 'http', calls: [figures] }]
    const basis = { ...(await examined('shop')), faultMs: 3_000, control: null, timeouts: { links, requests } }
    const description = descriptionFor(basis.plan, basis.systems)
    return parse(oneAtATime(basis.plan)[1]!.planText!({ ...basis, description } as never)).callByCall.settle
  }
  expect([await settleMsWith(true, 900, 3), await settleMsWith(false, 30, 1)]).toEqual(['1s', '1s'])
  expect([await settleMsWith(false, 900, 1), await settleMsWith(false, 30, 2)]).toEqual([undefined, undefined])
})

it('a finding after a restart is a weakness of the service', async () => {
  const faults = [{ link: 'user->orders', call: 'order', nth: 1, fault: 'restart-callee' as const }]
  const { result } = await searched({ ...found, findings: [{ ...found.findings[0]!, faults }] })
  expect(result.weaknesses).toMatchObject([{ service: 'orders', confirmed: true }])
  expect(result.weaknesses![0]).not.toHaveProperty('link')
})

it('a search without a finding counts its faults, and one that ran out of time says so', async () => {
  const requests = nothing.requests.map((one) => ({ ...one, not_tried: 7 }))
  const [whole, cut] = [await searched(nothing), await searched({ ...nothing, requests })]
  expect(whole.row('call-by-call').state).toBe('survived')
  expect(translated(whole.row('call-by-call').sentence)).toContain(`${found.faults_hit} faults hit`)
  const gaps = [whole, cut].map(({ result }) =>
    result.not_examined!.some(({ sentence }) => translated(sentence).includes('Not every call')),
  )
  expect(gaps).toEqual([false, true])
})

it('a question is no weakness, but the headline counts it, and the result says how to answer it', async () => {
  const { result, row } = await searched(withQuestion(model, './system.yaml').report.effects!, true)
  expect([result.weaknesses, result.answer]).toEqual([[], 'passed'])
  expect(verdictOf(result)).toMatchObject({ tone: 'weak', sentence: expect.stringContaining('1 question about order') })
  const notes = result.not_examined!.map(({ sentence }) => sentence).join()
  expect(notes).toContain(
    `raised twice? To answer it, run \`faultline answer ${row('call-by-call').runs[0]} ${QUESTION}\``,
  )
  expect(translated(row('call-by-call').sentence)).not.toContain('Nothing was seen')
})

it('a search that has hit no call is not exercised', async () => {
  const { row, result } = await searched({ ...nothing, faults_hit: 0 })
  expect([row('call-by-call').state, result.answer]).toEqual(['not-exercised', 'open'])
})

it('the weaknesses of the timeouts don’t make up for a chosen search that tells nothing', async () => {
  const timeouts = drawTimeouts({ order: [{ link: 'orders->payments', timeoutMs: null }] })
  const draw = (id: string) => ({ more: id === 'timeouts' ? { timeouts } : { effects: { ...nothing, faults_hit: 0 } } })
  const { result } = await checkedUp('shop', draw, { only: ['call-by-call'] })
  expect(result.weaknesses).not.toEqual([])
  expect(result.answer).toBe('open')
})

describe('a search with findings', () => {
  const expectations = [{ metric: 'effects.findings', held: false }]
  const ending = (end: string, options: Parameters<typeof checkedUp>[2] = {}) => {
    const more = { effects: found, expectations, end, stopped_by: end === 'CANCELED' ? 'person' : null } as never
    const draw = (id: string) => (id === 'call-by-call' ? { more } : {})
    return checkedUp('ticket-shop', draw, { only: ['call-by-call'], ...options })
  }

  it('that has ended with an error is not judged, and keeps them', async () => {
    const { row, result } = await ending('ERRORED')
    expect([row('call-by-call').state, result.weaknesses!.length]).toEqual(['unknown', 4])
  })

  it('that was stopped keeps them, and is repeated when the check-up continues', async () => {
    const stopped = await ending('CANCELED', { stopAfter: 2 })
    expect([stopped.result.end, stopped.result.weaknesses!.length]).toEqual(['CANCELED', 4])
    const { runs, row } = await ending('COMPLETED', { stored: stopped.runs })
    expect(runs.map(({ variant }) => variant)).toEqual(['timeouts', 'call-by-call', 'call-by-call'])
    expect(row('call-by-call')).toBeUndefined()
  })

  it('keeps them if a larger budget has no time to repeat it', async () => {
    const first = await ending('COMPLETED', { budgetMs: 22_000 })
    const { result, runs } = await ending('COMPLETED', { budgetMs: 25_000, stored: first.runs })
    expect(runs).toEqual(first.runs)
    expect([result.answer, result.weaknesses!.length]).toEqual(['failed', 4])
  })

  it('is not repeated with a smaller budget', async () => {
    const { runs } = await ending('COMPLETED')
    expect((await ending('COMPLETED', { budgetMs: 60_000, stored: runs })).runs).toEqual(runs)
  })
})

it('timeouts that have run out of time are not survived, and the search then waits as long as ever', async () => {
  const gap = { sentence: message.timeouts.notMeasured.overBudget(12_000) }
  const calls = [{ link: 'orders->payments', user: GOOD, timeoutMs: 100 }]
  const timeouts = drawTimeouts({ order: calls }, { not_measured: [gap], inconclusive: gap.sentence })
  const draw = (id: string) => (id === 'timeouts' ? { more: { timeouts } } : {})
  const { row, allPlans } = await checkedUp('shop', draw, { only: ['call-by-call'] })
  expect([row('timeouts').state, allPlans[1]!.callByCall!.settleMs]).toEqual(['unverified', 3_000])
})

it('timeouts that have run out of time say so beside the weaknesses that they have shown', async () => {
  const inconclusive = message.timeouts.notMeasured.overBudget(12_000)
  const timeouts = drawTimeouts({ order: [{ link: 'orders->payments', timeoutMs: null }] }, { inconclusive })
  const { row, result } = await checkedUp('shop', () => ({ more: { timeouts } }), { only: ['timeouts'] })
  expect(result.weaknesses!.map(({ id }) => id)).toContain('long-wait:orders->payments')
  expect(row('timeouts').state).toBe('unverified')
})

it('a long promised wait gets the budget for several such waits', () => {
  const budgetMsWith = (waitsMs: number): number =>
    timeoutsRun({ links: ['web->db'] }).lengthMs({ description: { promises: { waitsMs, stated: ['waits'] } } } as never)
  expect(budgetMsWith(2_000)).toBe(39_000)
  expect(budgetMsWith(30_000)).toBeGreaterThan(4 * 30_000)
})

it('a search that has left the system broken is not judged', async () => {
  const { row, result } = await searched({ ...nothing, inconclusive: message.footprints.inconclusive.broken })
  expect([row('call-by-call').state, result.answer]).toEqual(['unknown', 'open'])
})

it('a search that could see no effect says so', async () => {
  const inconclusive = message.footprints.inconclusive.nothingVisible(['order'])
  const { result } = await searched({ ...nothing, inconclusive })
  expect(result.not_examined!.map(({ sentence }) => sentence).join()).toContain('no effect of order can be seen')
})

it('an inconclusive search is not survived, and does not pass a strict check-up', async () => {
  const inconclusive = message.footprints.inconclusive.nothingVisible(['order'])
  const { result, row, allPlans } = await searched({ ...nothing, inconclusive }, true)
  expect([row('call-by-call').state, result.answer]).toEqual(['unverified', 'open'])
  expect(result.blind_spots).toMatchObject([{ kind: 'inconclusive-search' }])
  expect(allPlans[1]!.callByCall!.budget.timeMs).toBe(600_000)
  expect((await searched(nothing, true)).result.answer).toBe('passed')
})

describe('two findings of one request on one link', () => {
  const FORMER = 'done-twice:order:orders->payments'
  const charge = found.findings.find(({ id }) => id === 'order-done-twice')!
  const refund = { ...charge, id: 'order-done-twice-2', faults: [{ ...charge.faults[0]!, call: 'POST /refunds' }] }
  const resultOf = async (...findings: Effects['findings']) => (await searched({ ...found, findings })).result
  const acceptedBy = ({ rows, weaknesses }: Checkup, ...ids: string[]): boolean[] =>
    withAccepted(
      rows,
      weaknesses!,
      ids.map((weakness) => ({ weakness, because: 'known' })),
    ).weaknesses.map((one) => one.accepted !== undefined)

  it('keep their ids when the other one is gone', async () => {
    const [both, one] = [await resultOf(charge, refund), await resultOf({ ...refund, id: charge.id })]
    expect(one.weaknesses![0]!.id).toBe(both.weaknesses![1]!.id)
    expect(acceptedBy(one, both.weaknesses![0]!.id)).toEqual([false])
  })

  it('stay accepted if the search shows them by another of their faults', async () => {
    const [{ id }] = (await resultOf(charge)).weaknesses!
    expect(acceptedBy(await resultOf({ ...refund, also: [charge.faults] }), id)).toEqual([true])
  })

  it('are accepted by the ids of earlier versions only where those can mean nothing else', async () => {
    const both = await resultOf(refund, charge)
    expect(acceptedBy(await resultOf(charge), FORMER)).toEqual([true])
    expect(acceptedBy(both, FORMER, `${FORMER}:2`)).toEqual([true, true])
    expect(acceptedBy(both, FORMER)).toEqual([false, false])
  })

  it('are the same as in a check-up that an earlier version has stored', async () => {
    const now = await resultOf(charge, refund)
    const weaknesses = now.weaknesses!.map(({ former_id: id, ...one }, at) => ({ ...one, id: at ? `${id}:2` : id! }))
    expect(compareCheckups({ ...now, weaknesses }, now).weaknesses!.map(({ change }) => change)).toEqual([
      'same',
      'same',
    ])
  })
})
