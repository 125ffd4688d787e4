/** The decisions of `warmup: until steady`, against services that are computed in virtual time. */
import { describe, expect, it } from 'vitest'
import { endOfWarmUp, loweredLoad } from '@shared/result/words/warm-up'
import type { OperationRecord } from '@shared/run/records/operation'
import { seededRandom } from '@shared/stats/random'
import { WarmUpWatch } from '../../../src-main/run/warm-up-watch'
import { validPlan } from '../plan/valid-plan'

const [WITHIN_MS, TIMEOUT_MS, REPORT_MS] = [500, 3_000, 200]

/** Returns how long an answer takes, or its error. */
type Service = (dueMs: number, op: string, count: number) => number | string

/** Serves one request at a time, even if its client has given up. */
function oneWorker(workMs: (atMs: number, count: number) => number): Service {
  let freeMs = 0
  return (dueMs, _op, count) => {
    const startMs = Math.max(freeMs, dueMs)
    freeMs = startMs + workMs(startMs, count)
    return freeMs - dueMs
  }
}

function warmUp(service: Service, rate = 'up to 40/s', ops = ['get'], wasSteady = false) {
  const watch = new WarmUpWatch(
    validPlan(`faultline: 1
title: Warm-up
load: { rate: ${rate} }
phases: { warmup: until steady }
slos: [{ name: a, objective: 99%, good: { within: ${WITHIN_MS}ms } }]`),
    wasSteady,
  )
  const rates = new Set<number>()
  let [inFlight, dueMs, count] = [[] as OperationRecord[], 0, 0]
  for (let atMs = REPORT_MS / 2; atMs < 60_000; atMs += REPORT_MS) {
    for (; dueMs < atMs; dueMs += 1_000 / watch.rates['client']!) {
      const op = ops[count % ops.length]!
      inFlight.push(recordOf(op, dueMs, service(dueMs, op, count++)))
    }
    const operations = inFlight
      .filter((one) => one.settled_ns <= atMs * 1e6)
      .sort((a, b) => a.settled_ns - b.settled_ns)
    inFlight = inFlight.filter((one) => !operations.includes(one))
    const agesMs = inFlight.map(({ intended_ns }) => atMs - intended_ns / 1e6)
    const late = agesMs.filter((ms) => ms > WITHIN_MS).length
    const result = watch.add({ operations, atNs: atMs * 1e6, oldestMs: agesMs[0] ?? null, late })
    if (result) return { ...result, tried: [...rates] }
    rates.add(watch.rates['client']!)
    dueMs = Math.min(dueMs, atMs + 1_000 / watch.rates['client']!)
  }
  return { ...watch.atLimit(), tried: [...rates] }
}

function recordOf(op: string, dueMs: number, answer: number | string): OperationRecord {
  const isTimedOut = typeof answer === 'number' && answer > TIMEOUT_MS
  const error = isTimedOut ? 'timeout' : typeof answer === 'string' ? answer : undefined
  const settled_ns = (dueMs + (typeof answer === 'number' ? Math.min(answer, TIMEOUT_MS) : 1)) * 1e6
  return {
    ...{ client: 'c1', op, node: null, attempts: 1, checked: true, censored: isTimedOut },
    ...{ intended_ns: dueMs * 1e6, start_ns: dueMs * 1e6, end_ns: settled_ns, settled_ns },
    ...(error === undefined ? { outcome: 'ok' } : { outcome: 'fail', error }),
  }
}

const SEEDS = Array.from({ length: 20 }, (_, seed) => seed)

describe('a system that is steady at once', () => {
  it.each([2, 100, 300])('has hardly more than the least warm-up if its answers take about %i ms', (ms) => {
    for (const seed of SEEDS) {
      const random = seededRandom(seed, 'times')
      const result = warmUp(() => ms * (0.7 + 0.6 * random()))
      expect(result).toMatchObject({ end: 'steady', rates: { client: 40 }, tried: [40] })
      expect(result.ms).toBeLessThanOrEqual(1_500)
    }
  })

  it('may have quick and slow requests', () => {
    expect(warmUp((_, op) => (op === 'get' ? 2 : 120), '40/s', ['get', 'put'])).toMatchObject({
      end: 'steady',
      ms: 1_000,
    })
  })
})

describe('a system that was steady in the run before', () => {
  const again = (service: Service) => warmUp(service, 'up to 40/s', ['get'], true)

  it('needs only a few good answers', () => expect(again(() => 5)).toMatchObject({ end: 'steady', ms: 300 }))

  it('gets the usual warm-up after a single bad one', () =>
    expect(again((_ms, _op, count) => (count === 2 ? '503' : 5)).ms).toBeGreaterThanOrEqual(1_000))

  it('is not steady while it fails', () => expect(again(() => '503').end).toBe('bad'))
})

describe('a cold start keeps its rate, and is over when the warm-up ends', () => {
  it.each<[string, () => Service, number]>([
    ['late answers for 4 s', () => (ms) => (ms < 4_000 ? 800 : 5), 4_000],
    ['errors for 8 s', () => (ms) => (ms < 8_000 ? '503' : 5), 8_000],
    ['good answers that get faster for 12 s', () => (ms) => Math.max(10, 400 - ms / 30), 11_700],
    ['one worker that is slow for 17 s', () => oneWorker((ms) => (ms < 17_000 ? 100 : 5)), 17_000],
    ['one worker that is slow for 150 requests', () => oneWorker((_, count) => (count < 150 ? 100 : 5)), 15_000],
    ['timeouts for 30 s', () => (ms) => (ms < 30_000 ? 9_000 : 5), 30_000],
    ['late answers for 30 s', () => (ms) => (ms < 30_000 ? 800 : 5), 30_000],
  ])('%s', (_, serviceOf, coldMs) => {
    const result = warmUp(serviceOf())
    expect(result).toMatchObject({ end: 'steady', rates: { client: 40 } })
    expect(loweredLoad(result)).toEqual([])
    expect(result.ms).toBeGreaterThan(coldMs)
    expect(result.ms).toBeLessThan(coldMs + 12_000)
  })
})

describe('too much load', () => {
  it.each([28, 50, 100, 300])('is lowered to about half of what a worker serves in %i ms a request', (workMs) => {
    const result = warmUp(oneWorker(() => workMs))
    expect(result).toMatchObject({ end: 'steady', overload: { rate_per_s: 40 } })
    expect((result.rates['client']! * workMs) / 1_000).toBeGreaterThan(0.4)
    expect((result.rates['client']! * workMs) / 1_000).toBeLessThanOrEqual(0.6)
  })

  it('is lowered even if its backlog takes most of the warm-up', () => {
    expect(
      warmUp(
        oneWorker(() => 200),
        'up to 150/s',
      ),
    ).toMatchObject({ end: 'steady', rates: { client: 2 } })
  })

  it('is lowered for a service that refuses it, and the result says why', () => {
    let nextMs = 0
    const result = warmUp((ms) => (ms < nextMs ? '429' : ((nextMs = ms + 99), 5)))
    expect(loweredLoad(result).map(String)).toEqual([
      'The load was lowered to 5 requests/s. At 40 requests/s, the system served 10 a second, and 75 % of the get requests failed, most often with "429".',
    ])
  })

  it('is never lowered if the plan gives the rate', () => {
    expect(
      warmUp(
        oneWorker(() => 100),
        '40/s',
      ),
    ).toMatchObject({ end: 'bad', tried: [40], trouble: { error: 'timeout' } })
  })
})

describe('requests that are bad at any rate are no overload', () => {
  it('one of five names', () => {
    const result = warmUp((_, op) => (op === 'cas' ? '404' : 5), undefined, ['get', 'put', 'cas', 'delete', 'append'])
    expect(result).toMatchObject({ end: 'bad', rates: { client: 40 }, trouble: { request: 'cas', error: '404' } })
  })

  it('a share of all', () => {
    for (const seed of SEEDS) {
      const random = seededRandom(seed, 'errors')
      expect(loweredLoad(warmUp(() => (random() < 0.3 ? '500' : 5))), `seed ${seed}`).toEqual([])
    }
  })

  it('answers that are always late', () => {
    expect(String(endOfWarmUp(warmUp(() => 800)))).toBe(
      'The system was still bad before any fault, after 60 s of warm-up: at 2 requests/s, 100 % of the get requests took longer than 500 ms.',
    )
  })
})
