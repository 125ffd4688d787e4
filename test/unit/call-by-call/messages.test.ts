/** What the judge makes of messages and gRPC calls whose work no store shows. `bakery.test.ts` has real runs. */
import { describe, expect, it } from 'vitest'
import { translated } from '@shared/languages/translated'
import { candidatesOf } from '../../../src-main/call-by-call/search/candidates'
import { explainLoss, linksAwaitingMessages } from '../../../src-main/call-by-call/search/messages'
import { call, lostAnswer, lostCall, Run, sent } from './recorded-attempts'

const message = (...risks: string[]) => ({ hash: 'a', ...(risks.length > 0 && { risks }) })
const amqp = (text: string, facts: object) => call(text, { protocol: 'amqp', connection: 1, ...facts })
const publish = amqp('app->broker PUBLISH orders', { kind: 'write', message: message() })
const deliver = amqp('worker->broker DELIVER orders', {
  ...{ kind: 'delivery', isPushed: true, isChanging: undefined },
  message: message(),
})
const insert = call('worker->db INSERT INTO orders')
const held = (one) => ({ ...lostCall(one), broken: 'restart-broker' })

describe('a message', () => {
  it('counts as an effect only at the last place at which it can be seen', () => {
    const effectsOf = (usual) => new Run().learns('order', usual).judged().requests[0]!.footprint!.effects
    expect(effectsOf(sent(202, [publish]))).toMatchObject([{ at: 'app->broker', name: 'PUBLISH orders' }])
    expect(effectsOf(sent(202, [publish, deliver]))).toMatchObject([{ at: 'broker->worker' }])
    expect(effectsOf(sent(202, [publish, deliver, insert], { orders: 1 }))).toMatchObject([{ at: 'db' }])
  })

  it('is refused only if a fault can do that', () => {
    const faultsOn = (one: typeof publish): number =>
      new Run().learns('order', sent(202, [one])).judged().requests[0]!.not_tried
    expect(faultsOn({ ...publish, message: { hash: 'a', isUnrefusable: true } })).toBe(faultsOn(publish) - 1)
  })

  it('with a risk on the wire is no finding until a fault has lost it', () => {
    const risky = { ...publish, ending: 'sent', message: message('no-confirms') }
    const run = new Run().learns('order', sent(202, [risky, deliver]))
    expect(run.tries(sent(503, [lostCall(risky)])).judged().findings).toEqual([])
    const losing = new Run().learns('order', sent(202, [risky, deliver])).confirms(sent(202, [lostCall(risky)]))
    expect(losing.judged().evidence).toMatch(/worker has not taken the message.* app publishes without confirms/)
  })

  it('that comes twice is only a question if nothing shows what its consumer does', () => {
    const again = sent(202, [publish, { ...lostAnswer(deliver), broken: 'lost-ack' }, deliver])
    const { findings, questions } = new Run()
      .learns('order', sent(202, [publish, deliver]))
      .confirms(again)
      .judged()
    expect(findings).toEqual([])
    expect(translated(questions![0]!.evidence)).toContain('broker delivered the message to worker again')
  })

  it('that is rejected may be in a dead-letter queue', () => {
    const rejected = sent(202, [publish, { ...deliver, error: 'REJECTED' }, lostCall(insert)])
    const usual = sent(202, [publish, deliver, insert], { orders: 1 })
    expect(new Run().learns('order', usual).confirms(rejected).judged().findings).toMatchObject([{ certainty: 'risk' }])
  })

  it.each([
    ['is the reply to the service’s own', [{ ...publish, link: 'worker->broker' }, deliver, lostCall(insert)]],
    ['was put into a queue for retries', [publish, deliver, lostCall(insert), { ...publish, link: 'worker->broker' }]],
  ])('that %s explains no loss', (_what, calls) => {
    const sending = sent(202, calls)
    expect(explainLoss(sending.faults, sending)).toEqual([])
    const plain = sent(202, [publish, deliver, lostCall(insert)])
    expect(explainLoss(plain.faults, plain)).toEqual([{ why: 'early-ack', link: 'worker->broker' }])
  })

  it('that comes twice is a fact, whatever its consumer announces when it connects again', () => {
    const hello = amqp('worker->broker PUBLISH events online', { kind: 'write', message: { hash: 'hello' } })
    const twice = [publish, { ...lostAnswer(deliver), broken: 'lost-ack' }, insert, hello, deliver, insert]
    const run = new Run().learns('order', sent(202, [publish, deliver, insert], { orders: 1 }))
    expect(run.confirms(sent(202, twice, { orders: 2 })).judged().findings).toMatchObject([{ certainty: 'fact' }])
  })

  it('that is lost for want of a confirm is another bug than one that is never published', () => {
    const store = call('app->db INSERT INTO users')
    const run = new Run()
      .learns('order', sent(202, [store, publish, deliver, insert], { users: 1, orders: 1 }))
      .confirms(sent(202, [store, lostCall(publish)], { users: 1 }))
      .confirms(sent(500, [lostAnswer(store)], { users: 1 }))
    expect(run.judged().findings.map(({ kind }) => kind)).toEqual(['lost', 'half-done'])
  })

  describe('that a request fetches', () => {
    const subscribe = amqp('worker->broker basic.consume orders', { kind: 'housekeeping', isChanging: undefined })
    const run = () => new Run().learns('fetch', sent(200, [subscribe, deliver, insert], { orders: 1 }))

    it('is not lost if it doesn’t come, because the next request gets it', () => {
      const empty = sent(200, [subscribe, { ...lostCall(deliver), broken: 'lost-delivery' }])
      expect(run().confirms(empty).judged()).toMatchObject({ findings: [], tally: { unknown: 1 } })
    })

    it('is lost if it is acknowledged before its work fails', () => {
      const { evidence } = run()
        .confirms(sent(500, [subscribe, deliver, lostCall(insert)]), sent(200, [subscribe]))
        .judged()
      expect(evidence).toContain('worker acknowledged the message although')
    })
  })

  it('is awaited after a fault on its consumer’s link, until it has come again', () => {
    const usual = sent(202, [publish, deliver]).calls
    expect(linksAwaitingMessages(sent(202, [publish, lostCall(deliver)]), usual)).toEqual(['worker->broker'])
    expect(linksAwaitingMessages(sent(202, [publish, lostCall(deliver), deliver]), usual)).toEqual([])
    expect(linksAwaitingMessages(sent(202, [lostCall(publish)]), usual)).toEqual([])
  })

  it('is awaited if a fault on its consumer’s own publish has ended the connection before the acknowledgement', () => {
    const onward = amqp('worker->broker PUBLISH mails', { kind: 'write', message: { hash: 'b' } })
    const usual = sent(202, [publish, deliver, onward]).calls
    const cut = sent(202, [publish, { ...deliver, ending: 'cut' }, lostCall(onward)])
    expect(linksAwaitingMessages(cut, usual)).toEqual(['worker->broker'])
  })

  it('is awaited on the links of all consumers after a restart of their broker', () => {
    const usual = sent(202, [publish, deliver, { ...deliver, link: 'mailer->broker' }]).calls
    const restarted = sent(202, [publish, held(deliver), deliver])
    expect(linksAwaitingMessages(restarted, usual, ['broker'])).toEqual(['mailer->broker'])
  })

  it('that no consumer takes counts, also if another one is delivered', () => {
    const audit = amqp('app->broker PUBLISH audit', { kind: 'write', message: { hash: 'b' } })
    const run = new Run().learns('order', sent(202, [audit, publish, deliver, insert], { orders: 1 }))
    run.confirms(sent(202, [lostCall(audit), publish, deliver, insert], { orders: 1 }))
    expect(run.judged().evidence).toContain('broker has not taken the message (PUBLISH audit)')
  })

  it('in a transaction counts only with its commit', () => {
    const pending = { ...publish, ending: 'sent', transaction: 1 }
    const commit = amqp('app->broker tx.commit', { kind: 'transaction', transactionStep: 'commit', transaction: 1 })
    const usual = sent(202, [pending, commit])
    const after = (status: number) =>
      new Run().learns('order', usual).confirms(sent(status, [pending, lostCall(commit)]), usual)
    expect(after(503).judged().findings).toEqual([])
    expect(after(202).judged().findings).toMatchObject([{ kind: 'lost' }])
  })

  it('that was consumed before a restart doesn’t explain the loss of another one', () => {
    const [risky, unconfirmed] = [{ hash: 'b', risks: ['transient-message'] }, message('no-confirms')]
    const first = [
      { ...publish, call: 'PUBLISH audit', message: risky },
      { ...deliver, call: 'DELIVER audit', message: risky },
      { ...publish, message: unconfirmed },
    ]
    const lost = sent(202, [...first, held(deliver)])
    expect(explainLoss(lost.faults, lost)).toEqual([{ why: 'no-confirms', link: 'app->broker' }])
  })

  it('that is published after the answer is lost by its publisher if the broker has gone by then', () => {
    const restart = { link: 'app->broker', call: 'PUBLISH orders', nth: 1, fault: 'restart-callee' } as const
    expect(explainLoss([restart], sent(202, []), sent(202, [publish]).calls)).toEqual([
      { why: 'unheeded-confirm', link: 'app->broker' },
    ])
  })

  it('doesn’t explain what its consumer has lost before it came', () => {
    const lost = sent(202, [lostCall(insert), publish, deliver])
    expect(explainLoss(lost.faults, lost)).toEqual([])
  })

  it('for which the user waits in vain says nothing about a restart, which is never made', () => {
    const order = call('app->db INSERT INTO carts')
    const run = new Run().learns('order', sent(200, [order, publish, deliver, insert], { carts: 1, orders: 1 }))
    const { findings, tally } = run.confirms(sent(504, [order, publish, held(deliver)], { carts: 1 })).judged()
    expect({ findings, tally }).toEqual({ findings: [], tally: { unknown: 1 } })
  })

  it('belongs to the request that has published it, also if the idle system gets such messages', () => {
    const idle = sent(200, [{ ...deliver, message: { hash: 'tick' } }])
    const late = { ...deliver, atMs: 50 }
    const { footprint } = new Run(idle).learns('order', sent(202, [publish, late])).judged().requests[0]!
    expect(footprint!.calls.map((one) => one.call)).toEqual(['PUBLISH orders', 'DELIVER orders'])
  })
})

describe('a gRPC call', () => {
  const grpc = (method: string, answer: object) =>
    call(`app->till GRPC /Till/${method}`, {
      ...{ protocol: 'grpc', kind: 'opaque', isChanging: undefined },
      fingerprints: { request: { body: 'same' }, answer },
    })

  it('counts if it returns nothing or something new, and is named as not judged otherwise', () => {
    const sendings = ['a', 'b', 'c', 'd'].map((receipt) =>
      sent(200, [grpc('Price', { body: '250' }), grpc('Charge', { body: receipt }), grpc('Notify', {})]),
    )
    const { requests, notSeen } = new Run().learns('pay', sendings).judged()
    expect(requests[0]!.footprint!.effects.map(({ name }) => name)).toEqual(['GRPC /Till/Charge', 'GRPC /Till/Notify'])
    expect(notSeen).toContain('nothing shows that these calls change anything: GRPC /Till/Price')
  })

  it.each([
    ['ends before the answer', { atMs: 1, tookMs: 2 }, true],
    ['is noted just after the answer', { atMs: 1, tookMs: 6, stream: 1 }, true],
    ['has no stream, and ends just after the answer', { atMs: 1, tookMs: 6 }, false],
    ['ends long after the answer', { atMs: 1, tookMs: 200, stream: 1 }, false],
    ['begins after the answer', { atMs: 6, tookMs: 1, stream: 1 }, false],
  ])('leads to a restart of its service only if the user has waited for it: it %s', (_when, times, isRestarted) => {
    const { calls } = sent(200, [{ ...grpc('Like', {}), ...times }])
    const example = { answer: { tookMs: 5 } }
    const candidates = candidatesOf([], {
      section: { faults: null, as: 'reset', late: [] },
      footprint: { calls, writes: calls, effects: [], views: ['likes'], example, background: { calls: new Map() } },
      request: { name: 'like', to: 'app' },
      cluster: { services: [{ name: 'till', control: 'signals' }] },
    } as never)
    expect(candidates.flat().some(({ fault }) => fault === 'restart-callee')).toBe(isRestarted)
  })

  it('has only read if its service has used a store and left it as it was', () => {
    const usual = sent(200, [grpc('Find', {}), call('till->db SELECT * FROM items'), insert], { orders: 1 })
    expect(new Run().learns('pay', usual).judged().requests[0]!.footprint!.effects).toMatchObject([{ at: 'db' }])
  })
})
