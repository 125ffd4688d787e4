/** Merges the logs of a run's processes, marks the lines that are new since the baseline, and selects within a limit. */
import { faultSpans } from '@shared/run/figures/fault-spans'
import {
  AROUND_FAULT_MS,
  IN_RESULT,
  IN_WINDOW,
  type LogLimit,
  type LogRecord,
  patternOf,
  type ProcessLine,
  type ProcessLogs,
} from '@shared/run/records/logs'
import type { ReportModel } from '@shared/run/report'
import { type Interval, roundToUs } from './intervals'

type Judged = Pick<ReportModel, 'report' | 'timeline'>

/** @param loadStartNs since the run's origin; null = load never started */
type Select = (records: Iterable<LogRecord>, loadStartNs: number | null, model: Judged) => ProcessLogs

/** Returns the lines round each fault. Of a run without faults, any line can be among them. */
export const logsOfResult: Select = (records, loadStartNs, model) => {
  const { entries, ...logs } = merged(records, loadStartNs, model)
  const hasFaults = faultSpans(model).length > 0
  const near = entries.filter(({ isNearFault }) => isNearFault || !hasFaults)
  return { lines: selected(near, IN_RESULT), ...logs }
}

export const logsOfWholeRun: Select = (records, loadStartNs, model) => {
  const { entries, ...logs } = merged(records, loadStartNs, model)
  return { lines: selected(entries, IN_WINDOW), ...logs }
}

interface Entry {
  line: ProcessLine
  isNearFault: boolean
  /** it is new, and the first with its pattern since the last fault began */
  isFirst: boolean
  /** how many lines of its process had its pattern earlier in the same second */
  repeats: number
  /** to the nearest start or end of a fault */
  distanceMs: number
}

function merged(
  records: Iterable<LogRecord>,
  loadStartNs: number | null,
  model: Judged,
): Omit<ProcessLogs, 'lines'> & { entries: Entry[] } {
  const all = [...records].sort((a, b) => a.atNs - b.atNs)
  const spans = faultSpans(model)
  const calm = calmOf(model, spans)
  const edges = spans.flatMap(({ fromMs, toMs }) => [fromMs, toMs])
  const usual = new Set<string>()
  const novelties = new Map<string, number>()
  const last = new Map<string, { second: number; repeats: number; begun: number }>()
  const entries = all.flatMap(({ atNs, text, ...source }): Entry[] => {
    if (text === undefined) return []
    const atMs = roundToUs((atNs - (loadStartNs ?? 0)) / 1e6)
    const pattern = `${source.process} ${patternOf(text)}`
    if (atMs >= calm.fromMs && atMs < calm.toMs) usual.add(pattern)
    const isNew = calm.toMs > calm.fromMs && atMs >= calm.toMs && atMs <= model.timeline.toMs && !usual.has(pattern)
    if (isNew && !novelties.has(pattern)) novelties.set(pattern, novelties.size)
    const [second, before] = [Math.floor(atMs / 1_000), last.get(pattern)]
    const begun = spans.findLastIndex(({ fromMs }) => fromMs <= atMs)
    const repeats = before?.second === second ? before.repeats + 1 : 0
    last.set(pattern, { second, repeats, begun })
    const isNearFault = spans.some(
      ({ fromMs, toMs }) => atMs >= fromMs - AROUND_FAULT_MS.before && atMs <= toMs + AROUND_FAULT_MS.after,
    )
    const line = { atMs, ...source, text, ...(isNew && { novelty: novelties.get(pattern)! }) }
    const distanceMs = edges.reduce((least, ms) => Math.min(least, Math.abs(ms - atMs)), Number.MAX_VALUE)
    return [{ line, isNearFault, isFirst: isNew && before?.begun !== begun, repeats, distanceMs }]
  })
  const thinned = new Set(all.flatMap(({ process, text }) => (text === undefined ? process : [])))
  return { entries, recorded: entries.length, thinned: [...thinned].sort() }
}

/** Returns the time under load before the first fault. Without faults, it ends with the baseline. */
function calmOf({ report, timeline }: Judged, spans: readonly Interval[]): Interval {
  const starts = [...spans.map(({ fromMs }) => fromMs), ...report.faults.flatMap(({ requested_ms: ms }) => ms ?? [])]
  const baselineEndMs = timeline.phases.find(({ phase }) => phase === 'baseline')?.toMs ?? 0
  return { fromMs: 0, toMs: starts.length > 0 ? Math.min(...starts) : baselineEndMs }
}

/** Keeps first the start of each new pattern, then one line of each pattern and second near a fault, then two, … */
function selected(entries: readonly Entry[], limit: LogLimit): ProcessLine[] {
  const ranked = entries.toSorted(
    (a, b) =>
      Number(b.isFirst) - Number(a.isFirst) ||
      Number(b.isNearFault) - Number(a.isNearFault) ||
      a.repeats - b.repeats ||
      a.distanceMs - b.distanceMs,
  )
  const kept = new Set<Entry>()
  let bytes = 0
  for (const entry of ranked.slice(0, limit.lines)) {
    bytes += Buffer.byteLength(entry.line.text)
    if (bytes > limit.bytes) break
    kept.add(entry)
  }
  return entries.filter((entry) => kept.has(entry)).map(({ line }) => line)
}
