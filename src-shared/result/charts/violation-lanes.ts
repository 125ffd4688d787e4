/**
 * Lays out a linearizability violation as a chart with a lane for each client and a bar for each operation. The axis
 * shows the order of events, not their times, because a stale read may come seconds after writes that took
 * microseconds.
 */
import { texts } from '../../languages'
import type { Violation } from '../../run/figures/data-checks'
import type { Operation } from '../../run/records/operation'

const say = texts.histories.violation

export interface LaneBar {
  /** position in the violation's operations */
  position: number
  /** request and response */
  label: string
  /** indexes in `momentsNs`; `to` is null if there was no response, so the bar has no end */
  from: number
  to: number | null
  /** whether it is part of the longest order */
  isExplained: boolean
}

export interface ClientLane {
  client: string
  /** by ascending start, without overlaps */
  bars: LaneBar[]
}

export interface Lanes {
  lanes: ClientLane[]
  /** start and end times of all operations, ascending */
  momentsNs: number[]
}

/** Arranges the operations. A client with concurrent operations has several lanes below each other. */
export function layOut({ operations, longest_order }: Violation): Lanes {
  const momentsNs = [
    ...new Set(operations.flatMap(({ start_ns, end_ns }) => (end_ns === null ? [start_ns] : [start_ns, end_ns]))),
  ]
  momentsNs.sort((a, b) => a - b)
  const rank = new Map(momentsNs.map((atNs, index) => [atNs, index]))
  const shorten = shortenerFor(operations)
  const lanes: ClientLane[] = []
  for (const [position, operation] of operations.entries()) {
    const bar: LaneBar = {
      position,
      label: describe(operation, shorten),
      from: rank.get(operation.start_ns)!,
      to: operation.end_ns === null ? null : rank.get(operation.end_ns)!,
      isExplained: longest_order.includes(position),
    }
    const own = lanes.find(({ client, bars }) => client === operation.client && endOf(bars.at(-1)!) <= bar.from)
    if (own !== undefined) {
      own.bars.push(bar)
      continue
    }
    const above = lanes.findLastIndex(({ client }) => client === operation.client)
    lanes.splice(above < 0 ? lanes.length : above + 1, 0, { client: operation.client, bars: [bar] })
  }
  return { lanes, momentsNs }
}

function endOf({ to }: LaneBar): number {
  return to ?? Infinity
}

function describe(operation: Operation, shorten: (value: string | null) => string): string {
  const { op, value = '', expect = null, outcome, result, swapped, prior } = operation
  const before = prior === undefined ? '' : say.replaced(shorten(prior))
  const answer = outcome === 'unknown' ? ` → ${say.unknown}` : before
  switch (op) {
    case 'get':
      return `get → ${outcome === 'ok' ? shorten(result ?? null) : say.unknown}`
    case 'delete':
      return `delete${answer}`
    case 'put':
    case 'append':
      return `${op} ${shorten(value)}${answer}`
    case 'cas':
      return say.cas(shorten(expect), shorten(value), outcome === 'ok' ? swapped === true : null) + answer
  }
}

const SHOWN_MIN = 12
const SHOWN_MAX = 60

/** Shortens long values as far as they remain distinguishable. */
function shortenerFor(operations: readonly Operation[]): (value: string | null) => string {
  const values = new Set<string>()
  for (const { value, expect, result, prior } of operations) {
    for (const one of [value, expect, result, prior]) if (typeof one === 'string') values.add(one)
  }
  let shown = SHOWN_MIN
  while (shown < SHOWN_MAX && new Set([...values].map((value) => value.slice(0, shown))).size < values.size) shown++
  return (value) => {
    if (value === null) return say.absent
    return value.length > shown ? `"${value.slice(0, shown)}…"` : `"${value}"`
  }
}

/** Leaves room for a number of two digits in the shortest bar. */
const COLUMNS_A_MOMENT = 4

/** Formats a violation as text: lanes with numbered bars, then the operations by number. */
export function violationLines(violation: Violation): string[] {
  const { key, operations, longest_order, prefix } = violation
  const { lanes } = layOut(violation)
  const bars = lanes.flatMap((lane) => lane.bars).sort((a, b) => a.position - b.position)
  const labelWidth = Math.max(...bars.map(({ label }) => label.length))
  return [
    say.noOrder(prefix.operations, key, inMs(prefix.until_ns)),
    say.shownBy(operations.length),
    '',
    ...laneLines(violation),
    '',
    ...bars.map(({ position, label }) => {
      const { start_ns, end_ns } = operations[position]!
      return `  ${numberOf(position).padStart(2)}  ${label.padEnd(labelWidth)}  ${say.lasted(inMs(start_ns), end_ns === null ? null : inMs(end_ns))}`
    }),
    '',
    say.longestOrder(longest_order.map(numberOf)),
  ]
}

/** Formats only the lanes. */
export function laneLines(violation: Violation): string[] {
  const { lanes, momentsNs } = layOut(violation)
  const nameWidth = Math.max(...lanes.map(({ client }) => client.length))
  return lanes.map((lane) => `  ${lane.client.padEnd(nameWidth)}  ${drawn(lane, momentsNs.length)}`)
}

function drawn({ bars }: ClientLane, moments: number): string {
  const cells = Array.from({ length: moments * COLUMNS_A_MOMENT }, () => ' ')
  for (const { position, from, to } of bars) {
    const first = from * COLUMNS_A_MOMENT
    const last = to === null ? cells.length - 1 : to * COLUMNS_A_MOMENT
    cells.fill('-', first, last)
    cells[first] = '|'
    cells[last] = to === null ? '>' : '|'
    const number = numberOf(position)
    const at = first === last ? first : first + Math.ceil((last - first - number.length) / 2)
    cells.splice(at, number.length, ...number)
  }
  return cells.join('').trimEnd()
}

function numberOf(position: number): string {
  return String(position + 1)
}

function inMs(ns: number): string {
  return (ns / 1e6).toFixed(3)
}
