/**
 * Encodes spans and log lines as OTLP/JSON, one export request per line, for Jaeger and the collector's file receiver.
 * Ids are in hex, and times are strings of nanoseconds since 1970. OpenTelemetry's own serializer is not used, because
 * it accepts only spans that its SDK created.
 */
import type { Attributes, Span } from './spans'

/** The source of all records in a file. */
export interface Origin {
  /** id of the run or the cluster */
  name: string
  version: string
  /** wall-clock time of the origin, ms since 1970; all other times count from the origin */
  startedWallMs: number
}

export interface ExportedLogLine {
  /** name of the process that the line is about */
  process: string
  atNs: number
  level: 'info' | 'warning' | 'error'
  text: string
  attributes: Attributes
  /** the span that the line belongs to; null = none */
  span: { trace: string; id: string } | null
}

/** SeverityNumber of the log data model */
const SEVERITY = {
  info: { severityNumber: 9, severityText: 'INFO' },
  warning: { severityNumber: 13, severityText: 'WARN' },
  error: { severityNumber: 17, severityText: 'ERROR' },
}
const KIND = { internal: 1, server: 2, client: 3 }
const STATUS_ERROR = 2

export function traceLine(trace: string, spans: readonly Span[], origin: Origin): string {
  const resourceSpans = byProcess(spans, origin, (own, scope) => ({
    scopeSpans: [{ scope, spans: own.map((span) => spanOf(trace, span, origin)) }],
  }))
  return JSON.stringify({ resourceSpans })
}

export function logLine(lines: readonly ExportedLogLine[], origin: Origin): string {
  const resourceLogs = byProcess(lines, origin, (own, scope) => ({
    scopeLogs: [{ scope, logRecords: own.map((line) => recordOf(line, origin)) }],
  }))
  return JSON.stringify({ resourceLogs })
}

function byProcess<T extends { process: string }, R extends object>(
  all: readonly T[],
  origin: Origin,
  make: (own: T[], scope: object) => R,
): object[] {
  const scope = { name: 'faultline', version: origin.version }
  return [...new Set(all.map(({ process }) => process))].map((process) => {
    const attributes = attributesOf({
      'service.name': process,
      'service.namespace': 'faultline',
      'faultline.run': origin.name,
    })
    return {
      resource: { attributes },
      ...make(
        all.filter((one) => one.process === process),
        scope,
      ),
    }
  })
}

function spanOf(
  traceId: string,
  { id, parent, name, kind, startNs, endNs, attributes, events, error }: Span,
  origin: Origin,
): object {
  return {
    traceId,
    spanId: id,
    ...(parent !== null && { parentSpanId: parent }),
    name,
    kind: KIND[kind],
    startTimeUnixNano: unixNano(startNs, origin),
    endTimeUnixNano: unixNano(endNs, origin),
    attributes: attributesOf(attributes),
    events: events.map((event) => ({ timeUnixNano: unixNano(event.atNs, origin), name: event.name })),
    status: error === null ? {} : { code: STATUS_ERROR, message: error },
  }
}

function recordOf({ atNs, level, text, attributes, span }: ExportedLogLine, origin: Origin): object {
  return {
    timeUnixNano: unixNano(atNs, origin),
    observedTimeUnixNano: unixNano(atNs, origin),
    ...SEVERITY[level],
    body: { stringValue: text },
    attributes: attributesOf(attributes),
    ...(span !== null && { traceId: span.trace, spanId: span.id }),
  }
}

function attributesOf(attributes: Attributes): object[] {
  return Object.entries(attributes).map(([key, value]) => ({ key, value: valueOf(value) }))
}

/** The JSON mapping of protocol buffers writes 64-bit integers as strings. */
function valueOf(value: string | number | boolean): object {
  if (typeof value === 'string') return { stringValue: value }
  if (typeof value === 'boolean') return { boolValue: value }
  return Number.isInteger(value) ? { intValue: String(value) } : { doubleValue: value }
}

/** Uses BigInt, because a double can't hold these numbers exactly. */
function unixNano(ns: number, { startedWallMs }: Origin): string {
  return String(BigInt(Math.round(startedWallMs)) * 1_000_000n + BigInt(Math.round(ns)))
}
