import { describe, expect, it } from 'vitest'
import type { OperationRecord } from '@shared/run/records/operation'
import type { NodeRequest, TraceRecord } from '@shared/run/records/trace'
import { TraceCollector } from '../../../src-main/run/telemetry/collector'

const RUN_HALF = '00112233445566aa'
const ms = (n: number): number => n * 1e6
/** trace ids: HIGH is sampled at every rate, LOW only at 100 % */
const [HIGH, LOW] = [`${RUN_HALF}ffffffffffffffff`, `${RUN_HALF}ff00000000000000`]

function collector(more: { most?: number; sample?: number } = {}): {
  collector: TraceCollector
  traces: TraceRecord[]
} {
  const traces: TraceRecord[] = []
  const { most = 100, sample = 0.01 } = more
  const options = {
    rule: { sample, slowMs: 50 },
    runHalf: RUN_HALF,
    longestMs: 4_000,
    most,
    onTrace: (trace: TraceRecord) => traces.push(trace),
  }
  return { collector: new TraceCollector(options), traces }
}

function put(trace: string, tookMs: number, outcome: OperationRecord['outcome'] = 'ok'): OperationRecord {
  const times = { intended_ns: 0, start_ns: 0, end_ns: ms(tookMs), settled_ns: ms(tookMs) }
  return {
    client: 'c1',
    key: 'k',
    op: 'put',
    outcome,
    ...times,
    censored: false,
    checked: true,
    node: 'n1',
    attempts: 1,
    trace,
  }
}

function answered(trace: string, more: Partial<NodeRequest> = {}): NodeRequest {
  return {
    trace,
    parent: trace.slice(16),
    op: 'put',
    receivedNs: ms(1),
    answeredNs: ms(3),
    answer: 'done',
    index: 5,
    term: 1,
    ...more,
  }
}

const report = (...requests: NodeRequest[]) => ({ requests, moments: [], leftOut: 0 })

describe('the trace collector keeps', () => {
  it.each([
    ['a failed request', put(LOW, 3, 'fail'), 'error'],
    ['a request with an unknown outcome', put(LOW, 3, 'unknown'), 'error'],
    ['a slow request', put(LOW, 50), 'slow'],
    ['a sampled request', put(HIGH, 3), 'sampled'],
    ['no other request', put(LOW, 49), undefined],
  ])('%s', (_what, operation, kept) => {
    const { collector: target, traces } = collector()
    target.addReport('n1', report(answered(operation.trace!)))
    target.addOperations([operation], ms(100))
    target.finish()
    expect(traces[0]?.kept).toBe(kept)
  })

  it('all requests at a rate of 100 %, and no good and fast ones at 0', () => {
    for (const [sample, count] of [
      [1, 2],
      [0, 0],
    ] as const) {
      const { collector: target, traces } = collector({ sample })
      target.addOperations([put(LOW, 1), put(HIGH, 1)], 0)
      target.finish()
      expect(traces).toHaveLength(count)
    }
  })

  it('requests of other clients that ask for it in their header', () => {
    const { collector: target, traces } = collector()
    const foreign = 'f'.repeat(32)
    target.addReport('n2', report(answered(foreign, { answer: 'not-leader' })))
    target.addReport('n1', report(answered(foreign)))
    target.collect(ms(2_000))
    expect(traces).toMatchObject([{ trace: foreign, client: null, requests: [{ node: 'n2' }, { node: 'n1' }] }])
  })

  it('no more traces than the limit, and counts the others', () => {
    const { collector: target, traces } = collector({ most: 1 })
    target.addOperations([put(LOW, 1, 'fail'), put(HIGH, 1, 'fail')], 0)
    target.finish()
    expect([traces.length, target.leftOut]).toEqual([1, 1])
  })
})

describe('a trace', () => {
  const entries = { first: 4, last: 6, term: 1 }

  it('includes followers that report after the client has its response, and uses one clock for all', () => {
    const { collector: target, traces } = collector()
    target.addReport('n1', {
      requests: [answered(HIGH)],
      moments: [{ what: 'proposed', atNs: ms(2), ...entries }],
      leftOut: 0,
    })
    target.addOperations([put(HIGH, 4)], ms(100))
    target.collect(ms(110))
    expect(traces).toEqual([])
    target.addReport('n3', {
      requests: [],
      moments: [{ what: 'durable', atNs: ms(180), ...entries, diskMs: 1 }],
      leftOut: 0,
    })
    target.collect(ms(1_200))
    expect(traces).toMatchObject([
      {
        client: { settledNs: ms(104) },
        moments: [
          { node: 'n1', what: 'proposed' },
          { node: 'n3', what: 'durable' },
        ],
      },
    ])
  })

  it('has the first moment of each kind, and none of another entry or term', () => {
    const { collector: target, traces } = collector()
    const moments = [
      { what: 'arrived' as const, atNs: ms(2), first: 1, last: 4, term: 1 },
      { what: 'arrived' as const, atNs: ms(2), first: 5, last: 5, term: 2 },
      { what: 'arrived' as const, atNs: ms(3), ...entries },
      { what: 'arrived' as const, atNs: ms(4), ...entries },
    ]
    target.addReport('n3', { requests: [], moments, leftOut: 0 })
    target.addReport('n1', report(answered(HIGH)))
    target.addOperations([put(HIGH, 4)], 0)
    target.finish()
    expect(traces[0]!.moments).toEqual([{ node: 'n3', what: 'arrived', atNs: ms(3), ...entries }])
  })
})
