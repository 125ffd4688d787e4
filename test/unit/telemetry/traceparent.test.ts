import { describe, expect, it } from 'vitest'
import { clientSpanOf, sampledParent, traceparentOf } from '@shared/run/records/trace'
import { traceIds } from '../../../src-main/load/groups'

const [TRACE, SPAN] = ['0af7651916cd43dd8448eb211c80319c', 'b7ad6b7169203331']

describe('traceparent', () => {
  it('is parsed as W3C Trace Context specifies', () => {
    const known = { trace: TRACE, parent: SPAN }
    expect(sampledParent(`00-${TRACE}-${SPAN}-01`)).toEqual(known)
    expect(sampledParent(`00-${TRACE}-${SPAN}-03`)).toEqual(known)
    expect(sampledParent(`cc-${TRACE}-${SPAN}-01-what-the-future-will-be-like`)).toEqual(known)
  })

  it.each([
    ['no header', undefined],
    ['not sampled', `00-${TRACE}-${SPAN}-00`],
    ['a version that is none', `ff-${TRACE}-${SPAN}-01`],
    ['more than version 00 has', `00-${TRACE}-${SPAN}-01-more`],
    ['capital letters', `00-${TRACE.toUpperCase()}-${SPAN}-01`],
    ['a trace of zeroes', `00-${'0'.repeat(32)}-${SPAN}-01`],
    ['a span of zeroes', `00-${TRACE}-${'0'.repeat(16)}-01`],
    ['two headers', `00-${TRACE}-${SPAN}-01, 00-${TRACE}-${SPAN}-01`],
  ])('is passed over: %s', (_what, header) => {
    expect(sampledParent(header)).toBeNull()
  })

  it('of the load identifies run and request, and its second half depends on the seed', () => {
    const [first, again, other] = [
      traceIds('00112233445566aa', 7, 'web'),
      traceIds('ffeeddccbbaa9988', 7, 'web'),
      traceIds('00112233445566aa', 8, 'web'),
    ].map((next) => [next()!, next()!])
    expect(first!.map(clientSpanOf)).toEqual(again!.map(clientSpanOf))
    expect(first).not.toEqual(other)
    expect(sampledParent(traceparentOf(first![0]!))).toEqual({ trace: first![0], parent: clientSpanOf(first![0]!) })
  })
})
