/** Selects the log lines that may tell something about a fault. */
import { AROUND_FAULT_MS, type ProcessLine } from '../records/logs'
import type { Timeline } from '../timeline'
import { type FaultSpan, isIn } from './fault-spans'

type Interval = Pick<FaultSpan, 'fromMs' | 'toMs'>

const ARRIVES_WITHIN_MS = 50
/** A request that was due this shortly before a fault may have failed because of it. */
const IN_FLIGHT_MS = 500

/** What failed or was logged in this time may be the damage of an earlier fault. */
export const justBefore = ({ fromMs }: Interval): Interval => ({
  fromMs: fromMs - AROUND_FAULT_MS.before,
  toMs: fromMs - IN_FLIGHT_MS,
})

/** Returns the lines of a fault's time that are new since the baseline, and were not there just before it. */
export function newLinesIn(span: Interval, lines: readonly ProcessLine[], timeline: Timeline): ProcessLine[] {
  const [starts, before] = [startsOf(timeline), justBefore(span)]
  const known = new Set(lines.filter(({ atMs }) => isIn(before, atMs)).map(({ novelty }) => novelty))
  return lines.filter(
    (line) =>
      line.novelty !== undefined && isIn(span, line.atMs) && !known.has(line.novelty) && !isOfStart(line, starts),
  )
}

type Start = Interval & { node: string }

/** Returns the time from each start of a process until it was ready. A start that failed is not among them. */
function startsOf({ log }: Timeline): Start[] {
  const begun = new Map<string, number>()
  return log.flatMap(({ atMs, ...entry }) => {
    if (!('event' in entry)) return []
    const { event } = entry
    if (event.kind === 'node-started') begun.set(event.node, atMs)
    if (event.kind !== 'node-ready') return []
    return [{ node: event.node, fromMs: begun.get(event.node) ?? atMs, toMs: atMs + ARRIVES_WITHIN_MS }]
  })
}

/** What a process writes while it starts is new since the baseline, but explains no failure. */
const isOfStart = ({ process, atMs }: ProcessLine, starts: readonly Start[]): boolean =>
  starts.some((start) => start.node === process && isIn(start, atMs))
