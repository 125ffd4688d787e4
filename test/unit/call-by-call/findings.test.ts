/** One bug gives one finding, and a second bug is never hidden in the first. */
import { expect, it } from 'vitest'
import { translated } from '@shared/languages/translated'
import type { Expectation } from '@shared/plan/plan'
import { judgeEffectExpectations } from '../../../src-main/judge/expectations/findings'
import { call, killedAfter, lostAnswer, lostCall, Run, sent } from './recorded-attempts'

const order = call('orders->db INSERT INTO orders')
const ticket = call('orders->db INSERT INTO tickets')
const charge = call('orders->payments POST /charges')
const charged = call('payments->db INSERT INTO charges')
const push = call('orders->queue LPUSH jobs')
const pop = call('mailer->queue BRPOP jobs')
const mail = call('mailer->db INSERT INTO mails')
const stored = { orders: 1, tickets: 1 }
const unmailed = { ...stored, charges: 1 }
const whole = { ...unmailed, mails: 1 }
const paid = [order, ticket, charge, charged]
const shop = () => new Run().learns('order', sent(201, [...paid, push, pop, mail], whole))

it('a retry is blamed on the service that made it, wherever the fault was', () => {
  const retried = (...first: (typeof charge)[]) =>
    sent(201, [order, ticket, ...first, charge, charged, push, pop, mail], { ...whole, charges: 2 })
  const { findings, evidence } = shop()
    .confirms(retried({ ...charge, status: 500 }, lostAnswer(charged)))
    .tries(retried(lostAnswer(charge), charged))
    .judged()
  expect(findings).toMatchObject([{ kind: 'done-twice', also: [[{ call: charge.call }]] }])
  expect(evidence).toMatch(/^orders sent POST \/charges again after 2 ms, without an idempotency key\. The user/)
  expect(translated(findings[0]!.remedy)).toContain('each try of POST /charges')
})

it('a caller that has sent the same idempotency key is not advised to send it', () => {
  const remedyAfter = (first: string, second: string): string => {
    const tries = [lostAnswer({ ...charge, keyHash: first }), charged, { ...charge, keyHash: second }, charged]
    const run = shop().confirms(sent(201, [order, ticket, ...tries, push, pop, mail], { ...whole, charges: 2 }))
    return translated(run.judged().findings[0]!.remedy)
  }
  expect(remedyAfter('a', 'a')).toMatch(/^Let payments act only once/)
  expect(remedyAfter('a', 'b')).toMatch(/^Send the same Idempotency-Key/)
})

it('a retry and the repeat of the user that double the same are one finding only if the request has a key', () => {
  const usual = sent(201, [order], { orders: 1 })
  const judged = (isIdempotent: boolean) =>
    new Run()
      .learns('order', usual, { isIdempotent })
      .confirms(sent(201, [lostAnswer(order), order], { orders: 2 }))
      .confirms(sent(502, [killedAfter(order)], { orders: 1 }), usual, usual)
      .judged()
  expect(judged(false).findings).toHaveLength(2)
  expect(judged(true).findings.map(({ remedy }) => translated(remedy))).toEqual([
    expect.stringContaining('Recognize a repeat'),
  ])
  expect(judged(true).evidence).toContain(
    'Likewise, if orders is killed just after INSERT INTO orders and the user tries again',
  )
})

it('a statement that the request always sends twice is not called a retry', () => {
  const run = new Run().learns('order', sent(201, [ticket, ticket], { tickets: 2 }))
  const { evidence } = run.confirms(sent(201, [lostCall(ticket), ticket], { tickets: 1 })).judged()
  expect(evidence).toBe('The user got 201. After 3 s, db has 1 new row in tickets instead of 2.')
})

it('the same loss in two services is two findings, and that of a worker is shown with its kill', () => {
  const { sentences, findings } = shop()
    .confirms(sent(201, [...paid, lostCall(push)], unmailed))
    .confirms(sent(201, [...paid, push, pop, lostCall(mail)], unmailed))
    .confirms(sent(201, [...paid, push, killedAfter(pop)], unmailed))
    .judged()
  expect(sentences).toEqual([
    'order succeeds but loses an effect if LPUSH jobs is lost on its way from orders to queue.',
    'order succeeds but loses an effect if mailer is killed just after BRPOP jobs.',
  ])
  expect(findings[1]).toMatchObject({ id: 'order-lost-2', also: [[{ call: mail.call }]] })
  expect(translated(findings[1]!.remedy)).toContain('Keep a job in the queue')
})

it('unfinished steps of one service are one finding with the fewest faults, which names and counts each result', () => {
  const effects = shop()
    .confirms(sent(201, [order, ticket, lostCall(charge), lostCall(charge)], stored))
    .confirms(sent(502, [order, ticket, killedAfter(charge), charged], unmailed))
    .confirms(sent(201, [...paid, lostCall(push)], unmailed))
    .judged()
  expect(effects.findings).toMatchObject([{ kind: 'lost', faults: [{ call: push.call }], also_kinds: ['half-done'] }])
  expect(effects.evidence).toContain(
    'from orders to payments twice in a row, the user gets 201, and db has no new row in charges and no new row in mails.',
  )
  expect(effects.evidence).toContain('if orders is killed just after POST /charges, the user gets 502')
  const none = (metric: string) => ({ metric, is: '== 0', relation: '==', value: 0 }) as Expectation
  const metrics = ['effects.findings', 'effects.lost', 'effects.half_done', 'effects.done_twice']
  const results = judgeEffectExpectations(metrics.map(none), { ...effects, inconclusive: null })
  expect(results.map(({ observed }) => observed)).toEqual([1, 1, 1, 0])
})

it('a missing transaction is not hidden in unfinished steps', () => {
  const { findings } = shop()
    .confirms(sent(500, [order, lostAnswer(ticket)], stored))
    .confirms(sent(500, [order, lostCall(ticket)], { orders: 1 }))
    .judged()
  expect(findings.map(({ remedy }) => translated(remedy))).toEqual([
    expect.stringContaining('Undo the first steps'),
    'Make the changes in db in one transaction.',
  ])
})

it('a finding of writes in a row names each different part that is left', () => {
  const seat = call('orders->db INSERT INTO seats')
  const { findings, evidence } = new Run()
    .learns('order', sent(201, [order, ticket, seat], { ...stored, seats: 1 }))
    .confirms(sent(500, [order, lostCall(ticket)], { orders: 1 }))
    .confirms(sent(500, [order, ticket, lostCall(seat)], stored))
    .judged()
  expect(findings).toHaveLength(1)
  expect(evidence).toContain('Likewise, if INSERT INTO seats is lost')
})

it('a finding is named by the write, and not by housekeeping or by the end of its transaction alone', () => {
  const [ping, multi, exec] = ['PING', 'MULTI', 'EXEC'].map((name) =>
    call(`orders->queue ${name}`, { isChanging: undefined }),
  )
  const learned = () =>
    new Run().learns('order', sent(201, [order, ping!, multi!, push, exec!], { orders: 1, jobs: 1 }))
  const losing = (...calls: (typeof order)[]) => sent(201, [order, ...calls], { orders: 1 })
  const run = learned().confirms(losing(ping!, multi!, lostCall(push)))
  expect(run.tries(losing(lostCall(ping!))).judged().sentences).toEqual([
    expect.stringContaining('if LPUSH jobs is lost'),
  ])
  expect(
    learned()
      .confirms(losing(ping!, multi!, push, lostCall(exec!)))
      .judged().sentences,
  ).toEqual([expect.stringContaining('if the EXEC of LPUSH jobs is lost')])
})

it('effects that go missing independently are findings of their own', () => {
  const { findings } = new Run()
    .learns('order', sent(201, [order, ticket], stored))
    .confirms(sent(201, [lostCall(order), ticket], { tickets: 1 }))
    .confirms(sent(201, [order, lostCall(ticket)], { orders: 1 }))
    .judged()
  expect(findings.map(({ id }) => id)).toEqual(['order-lost', 'order-lost-2'])
})

it('two fallbacks that leave out different content are two questions', () => {
  const [price, stock] = [call('app->prices GET /prices'), call('app->stock GET /stock')]
  const { findings, questions } = new Run()
    .learns('view', sent(200, [price, stock], {}, { shape: '{price:number,stock:number}' }), { isRead: true })
    .confirms(sent(200, [lostCall(price), stock], {}, { shape: '{price:null,stock:number}' }))
    .confirms(sent(200, [price, lostCall(stock)], {}, { shape: '{price:number,stock:null}' }))
    .judged()
  expect([findings, questions!.map(({ entry }) => entry.call)]).toEqual([[], ['GET /prices', 'GET /stock']])
})

it('the same wrong answer of several requests to the same fault is one finding', () => {
  const login = call('orders->db SELECT id FROM users')
  const run = new Run().learns('order', sent(201, [login, order], { orders: 1 }))
  run.learns('ticket', sent(201, [login, ticket], { tickets: 1 }))
  for (const name of ['order', 'ticket']) run.of(name).confirms(sent(401, [lostCall(login)]))
  expect(run.judged()).toMatchObject({
    findings: [{ request: 'order', also_in: ['ticket'] }],
    evidence: expect.stringContaining('The same happens to ticket.'),
  })
})
