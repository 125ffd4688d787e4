/** The figures and sentences of links that carry gRPC. */
import { expect, it } from 'vitest'
import { translated } from '@shared/languages/translated'
import type { Speaks } from '@shared/protocols/protocols'
import { listFaultFacts } from '@shared/result/facts/faults'
import { toldFault } from '@shared/result/opening/told-fault'
import { serviceAnswerOf } from '@shared/run/records/call-outcomes'
import type { ReportModel } from '@shared/run/report'
import { subscriptionTest } from '../../../src-main/judge/links/seen'
import { type Call, isInFault, judgeShop, service, type Shop } from './shop'

const grpc = (more: Call = {}): Call =>
  ({ link: 'web->pay', protocol: 'grpc', kind: 'opaque', request: 'GRPC /a.Pay/Charge', status: 200, ...more }) as Call
const PLAIN = { link: 'web->pay', request: 'GET /rates' } as Call
const UNAVAILABLE = { status: 503, error: 'UNAVAILABLE' }

const judged = (underFault: Call[], speaks: Speaks = 'grpc', fault: Shop['fault'] = {}): ReportModel =>
  judgeShop({
    services: [service('web', ['pay']), service('pay', [], speaks)],
    fault: { ...fault, link: 'web->pay' },
    course: (op, ms) => (op !== 'order' ? undefined : { calls: isInFault(ms) ? underFault : [grpc()] }),
  })
const underFault = ({ report }: ReportModel) => report.links![0]!.periods[1]!

it.each(['grpc', 'http', 'tcp'] as const)('a link that speaks %s counts gRPC and plain calls together', (speaks) => {
  const model = judged([grpc(), grpc(UNAVAILABLE), grpc({ status: 404, error: 'NOT_FOUND' }), PLAIN], speaks)
  expect(model.report.links![0]!.protocol).toBe('grpc')
  expect(underFault(model)).toMatchObject({ calls_per_request: 4, failed: 80 })
  expect(underFault(model).errors).toEqual({ UNAVAILABLE: 80, NOT_FOUND: 80 })
})

it('a stream of messages is neither a long wait nor a call that was given up', () => {
  const seen = (more: Call) => [
    underFault(judged([grpc({ tookMs: 2_000, ...more })])).waited_ms,
    underFault(judged([grpc({ tookMs: 2_000, ending: 'given-up', ...more })])).given_up || 0,
  ]
  expect(seen({})).toEqual([2_000, 80])
  expect(seen({ isStreaming: true })).toEqual([undefined, 0])
})

it('a silent stream that was open before the load makes a subscription of its method', () => {
  const watch = grpc({ request: 'GRPC /a.Pay/Watch', tookMs: 20_000 })
  const isSubscription = (first: Call): boolean[] => {
    const test = subscriptionTest({ calls: [{ ...watch, atMs: -100, ...first }] } as never)
    return [watch, grpc()].map((call) => test({ ...call, atMs: 9_000 } as never))
  }
  expect(isSubscription({})).toEqual([true, false])
  for (const other of [{ tookMs: 150 }, { deadlineMs: 30_000 }]) expect(isSubscription(other)).toEqual([false, false])
})

it('an http-error is told with the code that the caller got', () => {
  const model = judged([grpc({ ...UNAVAILABLE, ending: 'injected' })], 'grpc', {
    kind: 'http-error',
    values: { status: 503 },
  })
  model.faults[0]!.parameters = [
    { name: 'status', value: '503' },
    { name: 'share', value: '100%' },
  ]
  expect(translated(toldFault(listFaultFacts(model)[0]!))).toContain('with UNAVAILABLE')
})

it('the reset of a stream is no answer, so its call may have acted', () => {
  expect(serviceAnswerOf({ protocol: 'grpc', ending: 'cut', error: 'INTERNAL_ERROR' })).toBeNull()
})
