/** The figures of a link to a broker, on which some calls have no answer, and the broker begins others. */
import { expect, it } from 'vitest'
import { calls as callsSection } from '@shared/result/sections/links'
import { ServiceWindow } from '../../../src-main/run/live-services'
import { plan } from './run'
import { type Call, callAt, isInFault, judgeShop, service } from './shop'

const call = (request: string, more: Call): Call =>
  ({ link: 'web->broker', protocol: 'amqp', request, status: undefined, tookMs: 0.5, ...more }) as Call
const publish = (more: Call = {}): Call => call('PUBLISH jobs', { kind: 'write', isChanging: true, ...more })
const delivery = (more: Call = {}): Call => call('DELIVER jobs', { kind: 'delivery', isPushed: true, ...more })

/** Judges a shop that makes these calls for each order under the fault. */
function judged(...calls: Call[]) {
  const model = judgeShop({
    services: [service('web', ['broker']), service('broker', [], 'amqp')],
    fault: { link: 'web->broker' },
    course: (op, ms) => (op !== 'order' ? undefined : { calls: isInFault(ms) ? calls : [publish()] }),
  })
  return { model, period: model.report.links![0]!.periods[1]! }
}

it('a consumer that works for long, or never acknowledges, is neither a slow broker nor a timeout', () => {
  const { period } = judged(delivery({ tookMs: 3_000 }), delivery({ ending: 'given-up', tookMs: 300 }))
  expect(period).toMatchObject({ calls: 160, failed: 0, given_up: 0 })
  expect([period.timeout, period.waited_ms]).toEqual([undefined, undefined])
})

it('a nack of the broker counts as failed, but not one of a consumer', () => {
  const { period } = judged(
    publish({ error: 'NACK' }),
    delivery({ error: 'REQUEUED' }),
    delivery({ error: 'REJECTED' }),
  )
  expect(period).toMatchObject({ failed: 80, errors: { NACK: 80, REQUEUED: 80, REJECTED: 80 } })
})

it('a publish without confirms counts as a call, and a notice of the broker only as an error', () => {
  const notice = call('channel.close', { kind: 'housekeeping', isPushed: true, ending: 'sent', error: 'NOT_FOUND' })
  const { model, period } = judged(publish({ ending: 'sent' }), notice)
  expect(period).toMatchObject({ calls: 80, failed: 0, errors: { NOT_FOUND: 80 } })
  expect(JSON.stringify(callsSection(model))).not.toContain('statement')
})

it.each([
  ['a publish', undefined, publish({ message: { hash: 'a' } })],
  ['a publish of AMQP 1.0', true, publish({ message: { hash: 'a', isUnrefusable: true } })],
  ['a publish in a transaction', true, publish({ message: { hash: 'a' }, transaction: 1 })],
  ['a delivery', true, delivery({ message: { hash: 'a' } })],
])('a link with %s has `unrefusable: %s`', (_name, unrefusable, one) => {
  expect(judged(one).model.report.links![0]!.unrefusable).toBe(unrefusable)
})

it('the live view takes its times and give-ups only from the calls on which the caller has waited', () => {
  const usual = plan()
  const services = [service('web', ['broker']), service('broker', [], 'amqp')]
  const frameOf = (...calls: Call[]) => {
    const window = new ServiceWindow({ ...usual, cluster: { ...usual.cluster, services } })
    window.turn(0)
    window.addLinks(
      calls.map((one) => callAt(1, one)),
      [],
    )
    window.turn(1_000)
    return window.now().calls[0]
  }
  const others = [publish({ ending: 'sent', tookMs: 0 }), delivery({ ending: 'given-up', tookMs: 900 })]
  expect(frameOf(...others)).toMatchObject({ medianMs: null, givenUpPerS: 0, failedPerS: 0 })
  expect(frameOf(...others, publish({ tookMs: 4 }))).toMatchObject({ medianMs: 4 })
})

it.each([
  ['gets no message for a time has not stopped calling', delivery(), 0],
  ['publishes nothing for a time has stopped calling', publish(), 1],
])('a service that %s', (_name, usual, count) => {
  const { report } = judgeShop({
    services: [service('web', ['broker']), service('broker', [], 'amqp')],
    fault: { node: 'web' },
    course: (op, ms) => (op !== 'order' ? undefined : { calls: isInFault(ms) ? [] : [usual] }),
  })
  const facts = report.service_facts?.flatMap(({ facts }) => facts) ?? []
  expect(facts.filter(({ kind }) => kind === 'stopped-calling')).toHaveLength(count)
})

it.each([
  ['go on', ['worker']],
  ['end too', ['web']],
])('if deliveries end for good and the publishes %s, %j has stopped calling', (publishes, stopped) => {
  let hasBegun = false
  const { report } = judgeShop({
    services: [service('web', ['broker']), service('worker', ['broker']), service('broker', [], 'amqp')],
    fault: { node: 'web' },
    course(op, ms) {
      if (op !== 'order') return undefined
      hasBegun ||= isInFault(ms)
      if (!hasBegun) return { calls: [publish(), delivery({ link: 'worker->broker' })] }
      return { calls: publishes === 'go on' ? [publish()] : [] }
    },
  })
  const facts = report.service_facts?.flatMap(({ facts }) => facts) ?? []
  expect(facts.filter(({ kind }) => kind === 'stopped-calling').map(({ service }) => service)).toEqual(stopped)
})
