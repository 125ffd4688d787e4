/** Writes `traces.jsonl` and `logs.jsonl`: at once after a run, and continuously for a cluster of `faultline up`. */
import { existsSync } from 'node:fs'
import { sentenceOf } from '@shared/result/words/events'
import type { RunEvent } from '@shared/run/records/event'
import { clientSpanOf, type NodeRequest, type TraceRecord } from '@shared/run/records/trace'
import { appender } from '../../files/write'
import { type ExportedLogLine, logLine, type Origin, traceLine } from './otlp'
import { CLIENT, requestSpanId, spansOf } from './spans'

const TRACES = 'traces.jsonl'
const LOGS = 'logs.jsonl'
const CHUNK_LINES = 500
const FLUSH_MS = 500

export interface TelemetryRecords {
  events: readonly RunEvent[]
  traces: readonly TraceRecord[]
}

/** Returns the text of both files for a finished run, in pieces. */
export function telemetryFiles(origin: Origin, { events, traces }: TelemetryRecords): Record<string, Iterable<string>> {
  const lines = [...events.flatMap((event) => eventLine(event) ?? []), ...traces.flatMap(requestLines)]
  lines.sort((a, b) => a.atNs - b.atNs)
  return { [LOGS]: logChunks(lines, origin), [TRACES]: traceLines(traces, origin) }
}

/** Appends new records every 500 ms, for a collector that follows the files. */
export class TelemetryFiles {
  private events: RunEvent[] = []
  private traces: TraceRecord[] = []
  private readonly timer = setInterval(() => this.tryFlush(), FLUSH_MS)
  private hasFailed = false
  private readonly appendLog: (text: string) => void
  private readonly appendTrace: (text: string) => void

  constructor(
    private readonly dir: string,
    private readonly origin: Origin,
    private readonly onFailure: (error: unknown) => void,
  ) {
    this.appendLog = appender(dir, LOGS, 'telemetry')
    this.appendTrace = appender(dir, TRACES, 'telemetry')
  }

  event(event: RunEvent): void {
    if (!this.hasFailed) this.events.push(event)
  }

  trace(record: TraceRecord): void {
    if (!this.hasFailed) this.traces.push(record)
  }

  close(): void {
    clearInterval(this.timer)
    this.tryFlush()
  }

  /** Reports the first error and then stops writing. The cluster continues. */
  private tryFlush(): void {
    if (this.hasFailed) return
    try {
      this.flush()
    } catch (error) {
      this.hasFailed = true
      clearInterval(this.timer)
      this.onFailure(error)
    }
  }

  private flush(): void {
    if (!existsSync(this.dir)) return // a temporary folder is removed before the last flush
    const { origin } = this
    const [events, traces] = [this.events.splice(0), this.traces.splice(0)]
    const logs = [...events.flatMap((event) => eventLine(event) ?? []), ...traces.flatMap(requestLines)]
    if (logs.length > 0) this.appendLog(`${logLine(logs, origin)}\n`)
    for (const line of traceLines(traces, origin)) this.appendTrace(line)
  }
}

/**
 * Lines are created while they are written, because all lines together need several times the memory of the records.
 */
function* logChunks(lines: readonly ExportedLogLine[], origin: Origin): Generator<string> {
  for (let from = 0; from < lines.length; from += CHUNK_LINES)
    yield `${logLine(lines.slice(from, from + CHUNK_LINES), origin)}\n`
}

function* traceLines(traces: readonly TraceRecord[], origin: Origin): Generator<string> {
  for (const record of traces) yield `${traceLine(record.trace, spansOf(record), origin)}\n`
}

const WARNINGS: ReadonlySet<RunEvent['kind']> = new Set([
  'quorum-lost',
  'truncated',
  'suspected',
  'disk-stalled',
  'guard',
])

/** @returns null for events that are not logged */
function eventLine(event: RunEvent): ExportedLogLine | null {
  const sentence = sentenceOf(event)
  if (sentence === null) return null
  const process = 'node' in event ? event.node : 'engine'
  return {
    process,
    atNs: event.atNs,
    level: levelOf(event),
    text: String(sentence.text),
    attributes: { 'event.name': `faultline.${event.kind}` },
    span: null,
  }
}

/** Lines of a request name its span. */
export function requestLines({ trace, client, requests }: TraceRecord): ExportedLogLine[] {
  const lines: ExportedLogLine[] = requests.map((request) => ({
    process: request.node,
    atNs: request.answeredNs,
    ...outcomeOf(request),
    attributes: {},
    span: { trace, id: requestSpanId(trace, request) },
  }))
  if (!client) return lines
  const { op, key, outcome, error, settledNs, intendedNs } = client
  const text = `${op} of ${key}: ${outcome}${error === undefined ? '' : ` (${error})`} after ${((settledNs - intendedNs) / 1e6).toFixed(2)} ms`
  const level = outcome === 'ok' ? 'info' : 'warning'
  return [
    ...lines,
    { process: CLIENT, atNs: settledNs, level, text, attributes: {}, span: { trace, id: clientSpanOf(trace) } },
  ]
}

function levelOf(event: RunEvent): ExportedLogLine['level'] {
  if (event.kind === 'note') return event.level
  if (
    event.kind === 'instrument' ||
    (event.kind === 'cleanup' && !event.ok) ||
    (event.kind === 'node-exited' && !event.expected)
  )
    return 'error'
  return WARNINGS.has(event.kind) ? 'warning' : 'info'
}

function outcomeOf({ op, answer, reason, index, term }: NodeRequest): Pick<ExportedLogLine, 'level' | 'text'> {
  switch (answer) {
    case 'done':
      return { level: 'info', text: `${op} applied at index ${index} of term ${term}` }
    case 'read':
      return { level: 'info', text: `${op} completed` }
    case 'not-leader':
      return { level: 'info', text: `${op} refused: this node is not the leader` }
    case 'unknown':
      return { level: 'warning', text: `${op} may or may not take effect: ${reason}` }
    default:
      return { level: 'warning', text: `${op} refused: ${reason ?? answer}` }
  }
}
