/** When a try of a request counts as quiet, and how its calls are numbered. */
import { describe, expect, it } from 'vitest'
import type { IdleAttempt, SeenCall, Try } from '@shared/run/records/attempt'
import type { LinkCall } from '@shared/run/records/calls'
import { backgroundOf } from '../../../src-main/call-by-call/search/background'
import {
  type Knowledge,
  learnedPace,
  type Moment,
  QUIET_MS,
  quietFromMs,
  UNKNOWN_PACE,
  withAbandoned,
} from '../../../src-main/call-by-call/attempts/pace'
import { CallNames } from '../../../src-main/call-by-call/attempts/call-names'
import { keptCalls, seenCalls } from '../../../src-main/call-by-call/attempts/seen-calls'

const SETTLE_MS = 3_000
const ANSWERED_MS = 10

const call = (link: string, name: string, atMs: number, more: Partial<SeenCall> = {}): SeenCall => ({
  link,
  call: name,
  protocol: name.includes(' /') ? 'http' : link.endsWith('queue') ? 'redis' : 'postgresql',
  atMs,
  tookMs: 1,
  ending: 'answered',
  ...more,
})
const push = call('web->queue', 'LPUSH jobs', 5)
const poll = (atMs: number, more: Partial<SeenCall> = { isEmpty: true }) =>
  call('worker->queue', 'RPOP jobs', atMs, more)
const beat = (atMs: number) => call('web->db', 'SELECT ?', atMs)
const mail = (atMs: number, more?: Partial<SeenCall>) => call('worker->db', 'INSERT INTO mails', atMs, more)

const observed = { changes: [], unseen: [], stores: [] }
const idle: IdleAttempt = {
  ...{ kind: 'idle', forMs: 1_000, number: 1, atNs: 0, tookMs: 1_000 },
  seen: { ...observed, calls: [poll(100), beat(200)], watchedMs: 1_000 },
}
const unknown: Knowledge = {
  pace: UNKNOWN_PACE,
  background: backgroundOf([idle]),
  ofWorkers: new Set(['worker->queue', 'worker->db']),
  settleMs: SETTLE_MS,
}

function after(knowledge: Knowledge, calls: SeenCall[]): Knowledge {
  const answer = { outcome: 'ok', tookMs: ANSWERED_MS } as const
  const sent: Try = { ...observed, calls, answer, watchedMs: ANSWERED_MS + SETTLE_MS, isQuiet: true }
  return { ...knowledge, pace: learnedPace(sent, knowledge) }
}

const momentOf = (calls: SeenCall[], more: Partial<Moment>): Moment => ({
  nowMs: 20,
  answeredMs: ANSWERED_MS,
  calls,
  unreadMs: 0,
  restartedMs: null,
  isOk: true,
  isPlain: false,
  ...more,
})

const quietFrom = (knowledge: Knowledge, calls: SeenCall[], more: Partial<Moment> = {}): number =>
  quietFromMs(momentOf(calls, more), knowledge)

describe('a try', () => {
  /** The worker finds the job 200 ms after the answer. */
  const withWorker = after(unknown, [push, poll(209, {}), mail(215)])
  const direct = after(unknown, [push])

  it('of a new request is watched for the whole time to settle', () => {
    expect(quietFrom(unknown, [push], { isPlain: true })).toBe(ANSWERED_MS + SETTLE_MS)
  })

  it('is quiet soon after the answer, whatever the idle system does', () => {
    const waiting = poll(15, { ending: 'open' })
    expect(quietFrom(direct, [push, poll(12), beat(18), waiting], { isPlain: true })).toBe(ANSWERED_MS + QUIET_MS)
  })

  it('is not quiet while one of its calls waits', () => {
    expect(quietFrom(direct, [{ ...push, ending: 'open' }])).toBe(Infinity)
    expect(quietFrom(direct, [poll(-500, { ending: 'open', hitBy: 0 })])).toBe(Infinity)
  })

  it('waits for the calls that usually come late, and no longer', () => {
    expect(quietFrom(withWorker, [push])).toBe(ANSWERED_MS + 2 * 200 + 100)
    expect(quietFrom(withWorker, [push], { isPlain: true })).toBe(ANSWERED_MS + SETTLE_MS)
    expect(quietFrom(withWorker, [push, poll(50, {}), mail(59)])).toBe(60 + QUIET_MS)
  })

  it('stops expecting a call that only the first try has made', () => {
    expect(quietFrom(after(withWorker, [push]), [push], { isPlain: true })).toBe(ANSWERED_MS + QUIET_MS)
  })

  it('waits for a worker to repeat a broken call', () => {
    const broken = [push, poll(50, {}), mail(59, { hitBy: 0, ending: 'cut' })]
    expect(quietFrom(withWorker, broken)).toBe(60 + SETTLE_MS)
    expect(quietFrom(withWorker, [...broken, mail(999)])).toBe(1_000 + QUIET_MS)
  })

  it('waits for the repeat of a change only until its caller was seen to give up', () => {
    const broken = [{ ...push, isChanging: true, hitBy: 0, ending: 'cut' } as const]
    const seenUntil = (nowMs: number, calls: SeenCall[]): Knowledge => ({
      ...direct,
      pace: withAbandoned(momentOf(calls, { nowMs }), direct),
    })
    const settledMs = ANSWERED_MS + SETTLE_MS
    expect(quietFrom(direct, broken)).toBe(settledMs)
    expect(quietFrom(seenUntil(settledMs, broken), broken)).toBe(ANSWERED_MS + QUIET_MS)
    expect(quietFrom(seenUntil(settledMs - 1, broken), broken)).toBe(settledMs)
    expect(quietFrom(seenUntil(settledMs, [...broken, mail(1_000)]), broken)).toBe(settledMs)
  })

  it('waits for a restarted service only until it was seen to resume nothing', () => {
    const killed = [{ ...push, isChanging: true, hitBy: 0, ending: 'given-up' } as const]
    const restart = { restartedMs: 500, isOk: false }
    expect(quietFrom(direct, killed, restart)).toBe(500 + SETTLE_MS)
    const pace = withAbandoned(momentOf(killed, { ...restart, nowMs: 500 + SETTLE_MS }), direct)
    expect(quietFrom({ ...direct, pace }, killed, restart)).toBe(500 + QUIET_MS)
  })

  it('does not learn a long pause from a stray call', () => {
    const strayed = after(withWorker, [push, poll(209, {}), mail(215), mail(2_000)])
    expect(strayed.pace).toEqual(withWorker.pace)
  })

  it('forgets the pause before a call that has turned out not to be usual', () => {
    const work = [push, poll(209, {}), mail(215)]
    const timer = call('worker->queue', 'EVAL delayed', 2_000)
    expect(after(after(unknown, [...work, timer]), work).pace).toEqual(withWorker.pace)
  })

  it('counts bytes on a link whose calls are unknown', () => {
    expect(quietFrom(direct, [push], { unreadMs: 100 })).toBe(100 + QUIET_MS)
  })
})

describe('the calls of a try', () => {
  const tapped = (link: string, request: string, atMs: number, more: Partial<LinkCall> = {}): LinkCall => ({
    ...{ link, request, atNs: atMs * 1e6, tookMs: 1, ending: 'answered' },
    ...more,
  })
  const seen = (calls: LinkCall[], names = new CallNames(String)): SeenCall[] =>
    seenCalls(
      { calls, open: [], hits: [], lastTrafficNs: null, isTruncated: false },
      { sentNs: 0, nowNs: 1e9, names, background: unknown.background, wasStarting: () => false },
    )

  it('are numbered as a fault counts them: by name without ids, and a poll only if it has found work', () => {
    const calls = seen([
      tapped('worker->queue', 'RPOP jobs', 1, { isEmpty: true }),
      tapped('web->api', 'GET /items/7', 2),
      tapped('web->api', 'GET /items/8', 3, { fault: '1' }),
      tapped('worker->queue', 'RPOP jobs', 4),
    ])
    expect(calls.map(({ call: name, nth, hitBy }) => [name, nth, hitBy])).toEqual([
      ['RPOP jobs', undefined, undefined],
      ['GET /items/{id}', 1, undefined],
      ['GET /items/{id}', 2, 1],
      ['RPOP jobs', 1, undefined],
    ])
  })

  it('are stored without secrets, and can still be broken', () => {
    const names = new CallNames((text) => text.replace('sesame', '${env.KEY}'))
    const [{ call: name }] = seen([tapped('web->api', 'POST /hooks/sesame', 1)], names) as [SeenCall]
    expect([name, names.inTap(name)]).toEqual(['POST /hooks/${env.KEY}', 'POST /hooks/sesame'])
  })

  it('are limited, first by leaving out empty polls', () => {
    const own = { ...push, nth: 1 }
    expect(keptCalls([...Array.from({ length: 5_000 }, () => poll(1)), own])).toEqual({ calls: [own] })
    expect(keptCalls(Array.from({ length: 2_500 }, () => own)).leftOut).toBe(500)
  })
})
