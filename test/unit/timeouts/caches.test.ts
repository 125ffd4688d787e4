/** What a cache does to single requests: it hides calls, and may keep a failure. */
import { describe, expect, it } from 'vitest'
import type { SeenAnswer } from '@shared/run/records/attempt'
import type { RoundCall, Sending } from '@shared/run/records/round'
import { causeOfRepeat } from '../../../src-main/timeouts/analysis/repeats'
import type { Trace } from '../../../src-main/timeouts/analysis/traces'
import { cacheOf } from '../../../src-main/timeouts/analysis/uses'
import { ReadValues } from '../../../src-main/timeouts/rounds/read-values'

const GOOD: SeenAnswer = { outcome: 'ok', status: 200, tookMs: 10 }
const failed = (status: number): SeenAnswer => ({ outcome: 'fail', status, tookMs: 10 })

const call = (link: string, more: Partial<RoundCall> = {}): RoundCall => ({
  ...{ link, call: 'GET /item', atMs: 2, tookMs: 1, ending: 'answered' },
  ...more,
})
const GET = call('web->cache', { protocol: 'redis', kind: 'read' })
const SET = call('web->cache', { protocol: 'redis', kind: 'write' })
const [STOCK, TIPS] = [call('web->stock'), call('web->tips')]
const traceOf = (answer: SeenAnswer, ...calls: RoundCall[]) =>
  ({ sending: { request: 'page', answer }, calls }) as Trace

describe('a read that has got a 404 while stock failed', () => {
  const sending = { atMs: 0, answer: failed(404), question: { target: STOCK } } as unknown as Sending
  const HIT = { ...STOCK, hitFor: 0 }

  it.each<[string, string | null, RoundCall[], Trace]>([
    ['works', null, [HIT], traceOf(GOOD, STOCK)],
    ['fails without the call', 'remembered', [HIT], traceOf(failed(404), GET)],
    ['fails alike although the call works', 'unrelated', [HIT], traceOf(failed(404), GET, STOCK)],
    ['fails alike, and never got to the fault', 'unrelated', [GET], traceOf(failed(404), GET)],
    ['fails because the call still does', null, [HIT], traceOf(failed(404), { ...STOCK, status: 500 })],
    ['fails in another way', null, [HIT], traceOf(failed(410), STOCK)],
  ])('and whose repeat %s has the cause %s', (_what, cause, calls, repeat) => {
    expect(causeOfRepeat(sending, calls, repeat)).toBe(cause)
  })
})

describe('a store of keys', () => {
  const cachesOf = (...plain: Trace[]) => [STOCK, TIPS].map(({ link }) => cacheOf({ plain }, { request: 'page', link }))
  const MISS = traceOf(GOOD, GET, TIPS, STOCK, SET)

  it('is the cache of the call that a hit saves, and not of one beside it', () => {
    expect(cachesOf(MISS, traceOf(GOOD, GET, TIPS))).toEqual(['web->cache', undefined])
  })

  it.each<[string, Trace[]]>([
    ['no hit was seen', [MISS, traceOf(failed(404), GET, TIPS)]],
    ['each request writes to it, as for a session', [MISS, traceOf(GOOD, GET, TIPS, SET)]],
    ['nothing fills it', [traceOf(GOOD, GET, TIPS, STOCK), traceOf(GOOD, GET, TIPS)]],
  ])('is no cache if %s', (_why, plain) => {
    expect(cachesOf(...plain)).toEqual([undefined, undefined])
  })
})

describe('the values of a read', () => {
  const read = (key: string) => ({ name: 'page', values: [key] })
  function chosen(answers: Record<string, SeenAnswer | undefined>, avoidsCaches: boolean): string {
    const values = new ReadValues()
    const keys = Object.keys(answers).sort()
    for (const [key, answer] of Object.entries(answers)) values.note(read(key), answer)
    let turn = 0
    const draw = () => read(keys[turn++ % keys.length]!)
    return values.choose(draw(), draw, avoidsCaches).values[0]!
  }

  it('are none that have failed or had no answer, unless all have', () => {
    expect(chosen({ a: failed(404), b: undefined, c: GOOD }, false)).toBe('c')
    expect(chosen({ a: failed(404), b: failed(404) }, true)).toBe('a')
  })

  it('are, for a question, those that were used longest ago', () => {
    expect([true, false].map((avoids) => chosen({ c: failed(404), b: GOOD, a: GOOD }, avoids))).toEqual(['b', 'a'])
  })
})
