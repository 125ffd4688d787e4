/** What the judge makes of one set of faults: the table of outcomes, its controls, and what it can't tell. */
import { describe, expect, it } from 'vitest'
import type { WorkloadRequest } from '@shared/workload/workload'
import { call, killedAfter, lostAnswer, lostCall, Run, sent } from './recorded-attempts'

const user = call('app->db SELECT name FROM users')
const order = call('app->db INSERT INTO orders')
const ticket = call('app->db INSERT INTO tickets')
const charge = call('app->bank POST /charges')
const whole = { orders: 1, tickets: 1 }
const usual = sent(201, [user, order, ticket], whole)
const shop = (declared: Partial<WorkloadRequest> = {}) => new Run().learns('order', usual, declared)
const paying = (one = charge, declared: Partial<WorkloadRequest> = {}) =>
  new Run().learns('order', sent(201, [one, order], { orders: 1 }), declared)

const torn = sent(500, [user, order, lostCall(ticket)], { orders: 1 })
const forgotten = sent(201, [user, order, lostCall(ticket)], { orders: 1 })
const failedButDone = sent(500, [user, order, lostAnswer(ticket)], whole)

describe('the answer and the footprint decide', () => {
  it('success with the whole footprint is fine', () => {
    const { tally } = shop()
      .tries(sent(201, [user, lostCall(order), order, ticket], whole))
      .judged()
    expect(tally).toEqual({ fine: 1 })
  })

  it('an error that leaves nothing has failed cleanly', () => {
    const run = shop().tries(sent(500, [user, lostCall(order)]), usual)
    expect(run.judged().tally).toEqual({ failed_cleanly: 1 })
  })

  it('an error with the whole footprint is no finding if the repeat is refused', () => {
    const run = shop().tries(failedButDone, sent(409, [user]))
    expect(run.judged().tally).toEqual({ failed_but_done: 1 })
  })

  it('an error with the whole footprint is done twice if the repeat does it again', () => {
    const { sentences, evidence } = shop().confirms(failedButDone, usual, usual).judged()
    expect(sentences).toEqual([
      'order is done twice if the answer to INSERT INTO tickets is lost and the user tries again.',
    ])
    expect(evidence).toContain('The user got 500 although the work was done')
    expect(evidence).toContain('Any repeat does that, also without a fault.')
  })

  it('an error with a part is half done', () => {
    const { sentences, evidence } = shop()
      .confirms(torn, sent(400, [user]))
      .judged()
    expect(sentences).toEqual(['order is left half done if INSERT INTO tickets is lost on its way from app to db.'])
    expect(evidence).toBe(
      'The user got 500. Now db has 1 new row in orders, but no new row in tickets. The user tried again and got 400, but the rest was not done.',
    )
  })

  it('a part that the repeat completes is half done, unless the request is idempotent', () => {
    const completing = sent(201, [user, order, ticket], { tickets: 1 })
    expect(shop().confirms(torn, completing).judged().evidence).toContain('which completed the work')
    expect(shop({ isIdempotent: true }).tries(torn, completing).judged().tally).toEqual({ completed_by_repeat: 1 })
  })

  it('success with a part has lost an effect', () => {
    const { findings, evidence } = shop().confirms(forgotten).judged()
    expect(findings).toMatchObject([{ kind: 'lost', certainty: 'fact', attempts: [6, 8], control: 7 }])
    expect(evidence).toBe('The user got 201. After 3 s, db has no new row in tickets.')
  })

  it('more than the footprint is done twice', () => {
    const twice = sent(201, [user, lostAnswer(order), order, ticket], { orders: 2, tickets: 1 })
    expect(shop().confirms(twice).judged().evidence).toBe(
      'app sent INSERT INTO orders again after 1 ms. The user got 201. Now db has 2 new rows in orders instead of 1.',
    )
  })

  it('a 401 for a fault of the system is a wrong answer, and a 429 is not', () => {
    const answering = (status: number) => shop().confirms(sent(status, [lostCall(user)]), usual)
    expect(answering(401).judged().findings).toMatchObject([{ kind: 'wrong-answer' }])
    expect(answering(429).judged().findings).toEqual([])
  })

  it('success with an empty list is a wrong answer', () => {
    const run = new Run().learns('list', sent(200, [user], {}, { shape: '{items:[{id:number}]}' }), { isRead: true })
    run.confirms(sent(200, [lostCall(user)], {}, { shape: '{items:[]}' }))
    expect(run.judged().evidence).toContain('The user got 200, but the answer has no value in items')
  })

  it('a row that is added and removed again has left nothing', () => {
    const undone = sent(500, [user, order, lostCall(ticket)], { orders: { gained: 1, lost: 1 } })
    expect(shop().tries(undone, usual).judged().tally).toEqual({ failed_cleanly: 1 })
  })
})

describe('a call to a service whose data is not read', () => {
  const retried = (first: typeof charge, second: typeof charge) => sent(201, [first, second, order], { orders: 1 })

  it('is a risk if it arrives twice without a key', () => {
    const { sentences, evidence } = paying()
      .confirms(retried(lostAnswer(charge), charge))
      .judged()
    expect(sentences).toEqual(['order may be done twice if the answer to POST /charges is lost.'])
    expect(evidence).toContain('without an idempotency key')
  })

  it('counts once with the same idempotency key, and twice with another one', () => {
    const withKey = (keyHash: string) => ({ ...charge, keyHash })
    const judged = (second: string) =>
      paying(withKey('a'))
        .confirms(retried(lostAnswer(withKey('a')), withKey(second)))
        .judged()
    expect(judged('a').findings).toEqual([])
    expect(judged('b').evidence).toContain('with another idempotency key')
  })

  it('does not count if the lost answer was a refusal', () => {
    const run = paying().tries(retried(lostAnswer(charge, 409), charge))
    expect(run.judged().tally).toEqual({ fine: 1 })
  })

  it('is only a question if it arrives twice with the same answer, as a preview or a search does', () => {
    const search = call('app->bank POST /search', { fingerprints: { request: { body: 'a' }, answer: { body: 'b' } } })
    const { findings, questions } = paying(search)
      .confirms(retried(lostAnswer(search), search))
      .judged()
    expect([findings, questions]).toMatchObject([[], [{ entry: { finding: 'done-twice', effect: 'POST /search' } }]])
  })

  it('may be repeated if it is a PUT', () => {
    const safe = call('app->bank PUT /charges/:id')
    const run = paying(safe).tries(retried(lostAnswer(safe), safe))
    expect(run.judged().tally).toEqual({ fine: 1 })
  })
})

describe('a suspicion is no finding', () => {
  it('before it is confirmed', () => {
    expect(shop().tries(forgotten).judged()).toMatchObject({ findings: [], whyInconclusive: expect.any(String) })
  })

  it('if it does not repeat', () => {
    const fine = sent(201, [user, order, lostCall(ticket), ticket], whole)
    const run = shop().tries(forgotten).tries(usual).tries(fine).tries(usual).tries(fine)
    expect(run.judged()).toMatchObject({ tally: { unconfirmed: 1 }, notSeen: expect.stringContaining('Not confirmed') })
  })

  it('if requests without a fault differ too', () => {
    const lacking = sent(201, [user, order], { orders: 1 })
    const run = shop().tries(forgotten).tries(lacking).tries(lacking).tries(lacking)
    expect(run.judged()).toMatchObject({ findings: [], tally: { unconfirmed: 1 } })
  })

  it('if the missing work arrives during the control', () => {
    const withLateWork = sent(201, [user, order, ticket, ticket], { orders: 1, tickets: 2 })
    const run = shop().tries(forgotten).tries(withLateWork).tries(usual).tries(forgotten)
    expect(run.judged()).toMatchObject({ findings: [], notSeen: expect.stringContaining('Raise callByCall.settle') })
  })

  it('if the footprint was learned while a job was still in its queue', () => {
    const run = new Run().learns('order', sent(201, [user, order], { jobs: 1 }))
    run.confirms(sent(201, [lostCall(user), order], { mails: 1 }))
    expect(run.judged().findings).toHaveLength(1)
    const judged = run.tries(sent(201, [user, order], { mails: 1 })).judged()
    expect(judged.findings).toEqual([])
    expect(judged.notSeen).toContain('work went on after the time to settle')
  })

  it('if the data could not be read, or the system was still at work', () => {
    const unseen = [{ store: 'db', table: 'tickets', extent: 'all' as const, why: 'locked' }]
    for (const blind of [
      { ...forgotten, unseen },
      { ...forgotten, isQuiet: false },
    ])
      expect(shop().tries(blind).tries(blind).judged().tally).toEqual({ unknown: 1 })
  })
})

describe('a finding is only a risk', () => {
  it('if the fault has led to a call that may undo the work', () => {
    const refunded = sent(500, [user, order, lostCall(ticket), call('app->db UPDATE orders SET state = ?')], {
      orders: 1,
    })
    const { sentences, evidence } = shop().confirms(refunded).judged()
    expect(sentences[0]).toContain('may be left half done')
    expect(evidence).toContain('The fault also led to UPDATE orders.')
  })

  it('if work may be waiting in a table', () => {
    const waiting = sent(201, [user, order, lostCall(ticket)], { orders: 1, outbox: 1 })
    expect(shop().confirms(waiting).judged().evidence).toContain('Something is left in outbox.')
  })

  it('if the second call came from a start, whose other calls are not shown', () => {
    const ofStart = [call('app->db CREATE TABLE orders'), ticket].map((one) => ({ ...one, isOfStart: true as const }))
    const restarted = sent(502, [user, order, killedAfter(ticket), ...ofStart], { orders: 1, tickets: 2 })
    const [finding] = shop().confirms(restarted).judged().findings
    expect(finding).toMatchObject({ kind: 'done-twice', certainty: 'risk' })
    expect(finding!.sending.calls.map((one) => one.call)).toEqual([user, order, ticket, ticket].map((one) => one.call))
  })
})

describe('what the description declares as intended', () => {
  const because = 'it is on purpose'

  it('is listed with its reason, and is no finding', () => {
    const run = shop({ intended: [{ effect: 'tick*', because }] }).confirms(forgotten)
    expect(run.judged()).toMatchObject({ findings: [], intended: [{ kind: 'lost', intended: because }] })
  })

  it('does not excuse another effect', () => {
    const run = shop({ intended: [{ effect: 'tickets', because }] }).confirms(sent(201, [user, lostCall(order)]))
    expect(run.judged().findings).toMatchObject([{ differences: [{ name: 'orders' }] }])
  })

  it('also excuses what shows only after an excused effect is left out', () => {
    const event = call('app->stats POST /events')
    const tracked = sent(201, [order, event], { orders: 1 })
    const judged = (...more: NonNullable<WorkloadRequest['intended']>) =>
      new Run()
        .learns('order', tracked, { intended: [{ effect: 'POST /events', because: 'it may be dropped' }, ...more] })
        .confirms(sent(500, [lostAnswer(order)], { orders: 1 }), tracked, tracked)
        .judged()
    expect(judged().findings).toMatchObject([{ kind: 'done-twice' }])
    expect(judged({ byRepeat: true, because })).toMatchObject({ findings: [], intended: [{ intended: because }] })
  })

  it('applies with undoneBy only if that call was accepted', () => {
    const judged = (status: number) =>
      paying(charge, { intended: [{ undoneBy: 'POST /refunds', because }] })
        .confirms(sent(500, [charge, lostCall(order), call('app->bank POST /refunds', { status })]))
        .judged()
    expect(judged(200).findings).toEqual([])
    expect(judged(500).findings).toMatchObject([{ kind: 'half-done' }])
  })

  it('applies with the path of a call to each of its operations', () => {
    const { findings } = paying(charge, { intended: [{ undoneBy: 'POST /rpc', because }] })
      .confirms(sent(500, [charge, lostCall(order), call('app->bank POST /rpc refund', { status: 200 })]))
      .judged()
    expect(findings).toEqual([])
  })

  it('excuses with byRepeat the repeat of the user, and not a retry of the service', () => {
    const { findings, intended } = shop({ intended: [{ byRepeat: true, because }] })
      .confirms(failedButDone, usual, usual)
      .confirms(sent(201, [user, lostAnswer(order), order, ticket], { orders: 2, tickets: 1 }))
      .judged()
    expect(intended).toMatchObject([{ faults: [{ call: ticket.call }] }])
    expect(findings).toMatchObject([{ faults: [{ call: order.call }] }])
  })
})

it('given faults hold only when each of those under `also` has been tried too', () => {
  const [first, other] = [user, order].map(({ link, call }) => ({ link, call, nth: 1, fault: 'lost-call' }))
  const section = { faults: [first], also: [other], orSimilar: true }
  const run = shop().tries(sent(500, [lostCall(user)]), usual)
  expect(run.judged(section).whyInconclusive).toBe('the run ended with 1 fault left to try')
  run.tries(sent(500, [user, lostCall(order)]), usual)
  expect(run.judged(section)).toMatchObject({ inconclusive: null, findings: [] })
})

describe('a given fault whose call is not made', () => {
  const gone = { link: 'app->db', call: 'INSERT INTO seats', nth: 1, fault: 'lost-call' } as const
  const missed = { ...usual, faults: [{ ...gone, isHit: false }] }
  const missing = () => shop().tries(missed).tries(missed)

  it('is listed, and shows nothing', () => {
    expect(missing().judged({ faults: [gone] })).toMatchObject({
      not_hit: [{ request: 'order', faults: [gone] }],
      faults_hit: 0,
      whyInconclusive: 'no fault met its call',
    })
  })

  it('does not count another kind of fault under `also` as the same fault on another call', () => {
    const also = [{ link: order.link, call: order.call, nth: 1, fault: 'lost-answer' }]
    const run = missing().tries(sent(500, [user, lostAnswer(order)]), usual)
    expect(run.judged({ faults: [gone], also }).notSeen).not.toContain('the same fault was tried')
    run.tries(sent(500, [lostCall(user)]), usual)
    expect(run.judged({ faults: [gone], also, orSimilar: true }).notSeen).toContain('tried on 1 other call of app')
  })

  it('holds with orSimilar only when each other call of its caller has been broken', () => {
    const section = { faults: [gone], orSimilar: true }
    const run = missing().tries(sent(500, [lostCall(user)]), usual)
    run.tries(sent(500, [user, lostCall(order)]), usual)
    expect(run.judged(section).whyInconclusive).toBe('the run ended with 1 fault left to try')
    run.tries(sent(500, [user, order, lostCall(ticket)]), usual)
    expect(run.judged(section)).toMatchObject({ inconclusive: null, findings: [] })
  })
})
