/** Which request a call belongs to, if messages carry the work or no tap sees the call. */
import { expect, it } from 'vitest'
import type { RoundCall, Sending } from '@shared/run/records/round'
import { isWhole } from '../../../src-main/timeouts/analysis/reactions'
import { traceRound } from '../../../src-main/timeouts/analysis/traces'
import { mayBeDueToPool, readWait } from '../../../src-main/timeouts/analysis/waits'

const sent = (atMs: number, tookMs = 5, more = {}): Sending =>
  ({ request: 'order', to: 'web', atMs, answer: { outcome: 'ok', tookMs }, ...more }) as Sending

const call = (link: string, name: string, atMs: number, more: Partial<RoundCall> = {}): RoundCall => ({
  ...{ link, call: name, atMs, tookMs: 2, ending: 'answered' },
  ...more,
})
const publish = (atMs: number, hash: string) => call('web->broker', 'PUBLISH jobs', atMs, { message: { hash } })
const deliver = (atMs: number, hash: string) =>
  call('worker->broker', 'DELIVER jobs', atMs, { message: { hash }, isPushed: true, tookMs: 50 })
const work = (atMs: number) => call('worker->store', 'POST /mails', atMs)

function timesOfWork(calls: RoundCall[], background: string[] = []): number[][] {
  const { traces } = traceRound({ sendings: [sent(0), sent(100)], calls, tookMs: 9_000 }, new Set(background))
  return traces.map((trace) => trace.calls.flatMap(({ link, atMs }) => (link === 'worker->store' ? atMs : [])))
}

it('the work for a message belongs to the request that has published it, however late it comes', () => {
  const calls = [publish(1, 'a'), publish(101, 'b'), deliver(200, 'b'), work(210), deliver(5_000, 'a'), work(5_010)]
  expect(timesOfWork(calls)).toEqual([[5_010], [210]])
})

it('equal messages are delivered in the order of their publishes', () => {
  const calls = [publish(1, 'a'), publish(101, 'a'), deliver(200, 'a'), work(210), deliver(300, 'a'), work(310)]
  expect(timesOfWork(calls)).toEqual([[210], [310]])
})

it('the work for a message that no request has published stays in the background', () => {
  const calls = [publish(1, 'a'), deliver(10, 'other'), work(20), deliver(70, 'a'), work(80)]
  expect(timesOfWork(calls, ['worker->broker DELIVER jobs', 'worker->store POST /mails'])).toEqual([[80], []])
})

it('a brief question needs no round of its own if its request still waits for the first attempt', () => {
  const target = { link: 'web->pay', call: 'GET /price' }
  const isEnough = (more: Partial<Sending>, held: Partial<RoundCall> = {}): boolean => {
    const asked = sent(10, 0, { question: { kind: 'silence', target }, answer: undefined, ...more })
    const calls = [call(target.link, target.call, 12, { ending: 'open', hitFor: 1, ...held })]
    return isWhole(traceRound({ sendings: [sent(0, 50), asked], calls, tookMs: 8_000 }, new Set()).traces[1]!)
  }
  expect(isEnough({ isBrief: true })).toBe(true)
  expect(isEnough({})).toBe(false)
  expect(isEnough({ isBrief: true }, { ending: 'given-up' })).toBe(false)
  expect(isEnough({ isBrief: true, answer: { outcome: 'ok', tookMs: 20 } })).toBe(false)
})

it('the wait for a service that is down ends with the answer of its caller, less the usual work', () => {
  const target = { link: 'web->db', call: 'find items', outer: [], sinceOuterMs: 100, usualMs: 5, outerMs: 305 }
  const waitWith = (sending: Partial<Sending>) => {
    const sendings = [sent(0, 1_300, { question: { kind: 'refused', target }, patienceMs: 4_000, ...sending })]
    return readWait(traceRound({ sendings, calls: [], tookMs: 5_000 }, new Set()).traces[0]!)
  }
  expect(waitWith({})).toMatchObject({ ms: 1_000, seen: 'answered' })
  expect(waitWith({ answer: { outcome: 'fail', tookMs: 1_300 } })).toMatchObject({ ms: 1_200 })
  expect(waitWith({ answer: { outcome: 'ok', tookMs: 4_600 }, endMs: 4_200 })).toMatchObject({ ms: null })
  expect(waitWith({ answer: undefined })).toEqual({ ms: null, watched_ms: 4_000, seen: 'still-waiting' })
})

it('a caller that goes on from a late attempt to connect, or at once, may show its pool and no timeout', () => {
  const target = { link: 'web->db', call: 'SELECT item', atMs: 2, usualMs: 1, nextMs: 2, outerMs: 4 }
  const isDoubted = (connectsAtMs: number, answersAtMs: number) => {
    const answer = { outcome: 'fail', tookMs: answersAtMs }
    const sendings = [sent(0, 0, { question: { kind: 'connect', target }, answer })]
    const polled = { afterMs: connectsAtMs - 5, lastSeenMs: 4_000 }
    const calls = [call(target.link, target.call, connectsAtMs, { ending: 'open', hitFor: 0, polled })]
    return mayBeDueToPool(traceRound({ sendings, calls, tookMs: 4_000 }, new Set()).traces[0]!)
  }
  expect([isDoubted(10, 800), isDoubted(750, 2_500), isDoubted(10, 120)]).toEqual([false, true, true])
})
