import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { requestLines } from '../../../src-main/run/telemetry/files'
import { logLine, traceLine } from '../../../src-main/run/telemetry/otlp'
import { spansOf } from '../../../src-main/run/telemetry/spans'
import { TRACE, writeRecord } from './record'

/** The messages of opentelemetry-proto 1.x in their JSON mapping; strict, so that misspelt fields are found. */
const value = z.union([
  z.strictObject({ stringValue: z.string() }),
  z.strictObject({ boolValue: z.boolean() }),
  z.strictObject({ intValue: z.string().regex(/^-?\d+$/) }),
  z.strictObject({ doubleValue: z.number() }),
])
const attributes = z.array(z.strictObject({ key: z.string().min(1), value }))
const nanos = z.string().regex(/^\d{19}$/)
const traceId = z.string().regex(/^[\da-f]{32}$/)
const spanId = z.string().regex(/^[\da-f]{16}$/)
const resource = z.strictObject({ attributes })
const scope = z.strictObject({ name: z.string(), version: z.string() })
const span = z.strictObject({
  traceId,
  spanId,
  parentSpanId: spanId.optional(),
  name: z.string().min(1),
  kind: z.number().int().min(1).max(5),
  startTimeUnixNano: nanos,
  endTimeUnixNano: nanos,
  attributes,
  events: z.array(z.strictObject({ timeUnixNano: nanos, name: z.string() })),
  status: z.strictObject({ code: z.literal(2).optional(), message: z.string().optional() }),
})
const record = z.strictObject({
  timeUnixNano: nanos,
  observedTimeUnixNano: nanos,
  severityNumber: z.number().int().min(1).max(24),
  severityText: z.string(),
  body: value,
  attributes,
  traceId: traceId.optional(),
  spanId: spanId.optional(),
})
const traces = z.strictObject({
  resourceSpans: z.array(
    z.strictObject({ resource, scopeSpans: z.array(z.strictObject({ scope, spans: z.array(span) })) }),
  ),
})
const logs = z.strictObject({
  resourceLogs: z.array(
    z.strictObject({ resource, scopeLogs: z.array(z.strictObject({ scope, logRecords: z.array(record) })) }),
  ),
})

const origin = { name: '20260102-030405-abcd', version: '0.1.0', startedWallMs: 1_767_323_045_123 }

describe('OTLP/JSON', () => {
  it('has one export request per line, a resource for each process, and every span', () => {
    const spans = spansOf(writeRecord())
    const { resourceSpans } = traces.parse(JSON.parse(traceLine(TRACE, spans, origin)))
    const found = resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((one) => one.spans))
    expect(found.map(({ spanId }) => spanId).sort()).toEqual(spans.map(({ id }) => id).sort())
    expect(new Set(found.map(({ spanId }) => spanId)).size).toBe(spans.length)
    expect(resourceSpans.map((one) => one.resource.attributes[0])).toEqual(
      ['client', 'n2', 'n1'].map((name) => ({ key: 'service.name', value: { stringValue: name } })),
    )
  })

  it('keeps every time to the nanosecond', () => {
    const spans = spansOf(writeRecord({ client: { ...writeRecord().client!, settledNs: 12_345_678_901 } }))
    const { resourceSpans } = traces.parse(JSON.parse(traceLine(TRACE, spans, origin)))
    const { endTimeUnixNano } = resourceSpans[0]!.scopeSpans[0]!.spans[0]!
    expect(BigInt(endTimeUnixNano) - BigInt(origin.startedWallMs) * 1_000_000n).toBe(12_345_678_901n)
  })

  it('links log lines to their spans', () => {
    const known = new Set(spansOf(writeRecord()).map(({ id }) => id))
    const { resourceLogs } = logs.parse(JSON.parse(logLine(requestLines(writeRecord()), origin)))
    const found = resourceLogs.flatMap(({ scopeLogs }) => scopeLogs.flatMap(({ logRecords }) => logRecords))
    expect(found.map(({ body }) => body)).toEqual([
      { stringValue: 'put applied at index 8 of term 3' },
      { stringValue: 'put of k1: ok after 1.90 ms' },
    ])
    for (const line of found) expect([line.traceId, known.has(line.spanId!)]).toEqual([TRACE, true])
  })
})
