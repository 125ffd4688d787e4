/**
 * The timeline of a run: lanes of states and charts on one time axis. The window draws it interactively, reports as
 * SVG.
 */
import { drillWords, grammar, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import type { Debrief } from '../../run/drills/drill'
import { hasRun, type Span, type Timeline } from '../../run/timeline'
import type { FaultFamily, NodeState } from '../../vocabulary/runs'
import { alertOf } from '../words/alert-text'
import { entryText } from '../words/drill-words'
import { faultName } from '../words/fault-name'
import { duration, moment } from '../words/numbers'
import { availabilityChart, type Chart, type Points, requestsChart, responseChart } from './chart'
import { linkCharts } from './link-charts'

const say = words.timeline

export type Look = NodeState | 'led' | 'none' | 'phase' | 'fault' | 'page' | 'ticket' | 'violation'

/** An interval with one state. `look` determines its colour and pattern. */
export interface LaneSpan {
  /** for a fault its id */
  key: string
  fromMs: number
  toMs: number
  look: Look
  /** only for faults */
  family?: FaultFamily
  /** text inside the bar, if it fits; otherwise `shortLabel`, if that fits; '' = none */
  label: string
  shortLabel?: string
  /** full description, for tooltips and screen readers */
  title: string
}

/** A fault as planned. */
export interface LaneOutline extends Pick<LaneSpan, 'key' | 'fromMs' | 'toMs' | 'title'> {
  family: FaultFamily
}

export interface Lane {
  id: string
  /** '' = it continues the lane above */
  title: string
  group: 'phases' | 'faults' | 'checks' | 'alerts' | 'leader' | 'nodes' | 'trainee'
  spans: readonly LaneSpan[]
  outlines: readonly LaneOutline[]
}

export interface TimelineChart {
  timeline: Timeline
  /** the other runs, if several are compared */
  others?: readonly Timeline[]
  lanes: readonly Lane[]
  charts: readonly Chart[]
  caption: string
  summary: string
}

/** Returns null if no load was recorded. @param drill adds a lane with the trainee's moves */
export function timelineChart(timeline: Timeline, drill?: Debrief): TimelineChart | null {
  const { fromMs, toMs, bins, faults, availabilityWindowMs } = timeline
  if (toMs <= fromMs || bins.startMs.length === 0) return null
  return {
    timeline,
    lanes: [...lanesOf(timeline), ...(drill ? [traineeLane(drill, toMs)] : [])],
    charts: chartsOf(timeline, { fromMs, toMs }),
    caption: say.caption(duration(bins.widthMs), duration(availabilityWindowMs)),
    summary: (timeline.leadership.length > 0 ? say.summary : texts.impact.timelineSummary)(
      faults.length,
      moment(fromMs),
      moment(toMs),
    ),
  }
}

const BRIEF_FAULT_LANES_MAX = 3

/** Returns what is shown beside a player, whose map has the states of the nodes. */
export const inBrief = (whole: TimelineChart): TimelineChart => ({
  ...whole,
  lanes: [
    ...lanesOf(whole.timeline, BRIEF_FAULT_LANES_MAX).filter(({ group }) => group !== 'nodes' && group !== 'alerts'),
    ...whole.lanes.filter(({ group }) => group === 'trainee'),
  ],
  charts: whole.charts.filter(isBrief),
})

export const isBrief = ({ id }: Pick<Chart, 'id'>): boolean => id === 'requests' || id === 'latency'

export function lanesOf(timeline: Timeline, faultLanesMax = FAULT_LANES_MAX): Lane[] {
  const lane = (
    group: Lane['group'],
    id: string,
    title: string,
    spans: readonly LaneSpan[],
    outlines: readonly LaneOutline[] = [],
  ): Lane => ({ id, title, group, spans, outlines })
  return [
    lane(
      'phases',
      'phases',
      say.lanes.phases,
      timeline.phases.map(({ phase, ...span }) => ({
        key: phase,
        ...span,
        look: 'phase',
        ...described(say.phases[phase], span),
      })),
    ),
    ...faultLanes(timeline.faults, faultLanesMax).map(({ spans, outlines }, i) =>
      lane('faults', `faults-${i}`, i === 0 ? say.lanes.faults : '', spans, outlines),
    ),
    ...checkLanes(timeline).map(([check, spans]) => lane('checks', `check-${check}`, check, spans)),
    ...alertLanes(timeline).map((spans, i) =>
      lane('alerts', `alerts-${i}`, i === 0 ? words.objectives.alerts : '', spans),
    ),
    ...(timeline.leadership.length === 0
      ? []
      : [
          lane(
            'leader',
            'leader',
            say.lanes.leader,
            timeline.leadership.map((span, i) => ({
              key: String(i),
              ...span,
              look: span.state,
              ...described(leaderIn(timeline, span), span),
            })),
          ),
        ]),
    ...timeline.nodes.filter(hasRun).map(({ id, spans }) =>
      lane(
        'nodes',
        id,
        id,
        spans.map((span, i) => nodeSpan(id, span, String(i))),
      ),
    ),
  ]
}

const interval = ({ fromMs, toMs }: Pick<Span, 'fromMs' | 'toMs'>): string => say.interval(moment(fromMs), moment(toMs))
const described = (label: string, span: Pick<Span, 'fromMs' | 'toMs'>): { label: string; title: string } => ({
  label,
  title: grammar.clauses([label, interval(span)]),
})

/** States that are recognizable without a text. */
const UNLABELLED: readonly NodeState[] = ['follower', 'running', 'paused', 'down']

function nodeSpan(node: string, { fromMs, toMs, state, label }: Span<NodeState>, key: string): LaneSpan {
  const name = say.states[state]
  const title = grammar.clauses(
    [`${node} ${name}`, label && translated(label), interval({ fromMs, toMs })].filter((text) => text !== undefined),
  )
  return { key, fromMs, toMs, look: state, label: UNLABELLED.includes(state) ? '' : translated(label ?? name), title }
}

/** Returns for example "n2, term 1", several leaders if one followed the other without a gap, or "no leader". */
export function leaderIn(timeline: Timeline, span: Span<'led' | 'none'>): string {
  if (span.state === 'none') return say.noLeader
  if (span.label !== undefined) return translated(span.label)
  const claims = timeline.nodes.flatMap(({ id, spans }) =>
    spans
      .filter(({ state, fromMs, toMs }) => state === 'leader' && fromMs < span.toMs && toMs > span.fromMs)
      .map(({ fromMs, label }) => ({
        fromMs,
        name: label === undefined ? id : grammar.clauses([id, translated(label)]),
      })),
  )
  return [...new Set(claims.toSorted((a, b) => a.fromMs - b.fromMs).map(({ name }) => name))].join(' → ')
}

const FAULT_LANES_MAX = 12

export interface FaultLane {
  spans: LaneSpan[]
  outlines: LaneOutline[]
  /** end of the last fault in it */
  freeFromMs: number
}

/**
 * Arranges the faults on as few lanes as possible without overlaps. If there are too many, the last lane holds the
 * rest, without labels.
 */
export function faultLanes(faults: Timeline['faults'], lanesMax = FAULT_LANES_MAX): FaultLane[] {
  const lanes: FaultLane[] = []
  const startOf = ({ planned, effective }: Timeline['faults'][number]): number =>
    Math.min(planned?.[0] ?? Infinity, effective?.[0] ?? Infinity)
  for (const fault of faults.toSorted((a, b) => startOf(a) - startOf(b))) {
    const { id: key, family, planned, effective } = fault
    if (planned === null && effective === null) continue
    const endMs = Math.max(planned?.[1] ?? -Infinity, effective?.[1] ?? -Infinity)
    const free = lanes.find(({ freeFromMs }) => freeFromMs <= startOf(fault))
    const isCrowded = free === undefined && lanes.length === lanesMax
    const lane = free ?? (isCrowded ? lanes.at(-1)! : { spans: [], outlines: [], freeFromMs: endMs })
    if (free === undefined && !isCrowded) lanes.push(lane)
    lane.freeFromMs = Math.max(lane.freeFromMs, endMs)
    const name = say.faultOn(translated(faultName(key, fault.fault)), fault.targets)
    if (planned) {
      const [fromMs, toMs] = planned
      const problem = effective === null ? [say.noEffect] : []
      lane.outlines.push({
        key,
        family,
        fromMs,
        toMs,
        title: grammar.clauses([name, `${say.planned} ${interval({ fromMs, toMs })}`, ...problem]),
      })
    }
    if (effective) {
      const [fromMs, toMs] = effective
      const labels = isCrowded ? { label: '' } : { label: name, shortLabel: key }
      lane.spans.push({
        key,
        family,
        fromMs,
        toMs,
        look: 'fault',
        ...labels,
        title: grammar.clauses([name, `${say.effective} ${interval({ fromMs, toMs })}`]),
      })
    }
  }
  return lanes
}

/** Returns a lane for each check that is violated. A bar reaches from the first to the last violation near a fault. */
function checkLanes({ violations = [] }: Timeline): [check: string, spans: LaneSpan[]][] {
  return [...Map.groupBy(violations, ({ check }) => check)].map(([name, groups]) => [
    name,
    groups.map(({ count, fromMs, toMs }, i) => ({
      key: String(i),
      fromMs,
      toMs,
      look: 'violation',
      shortLabel: String(count),
      ...described(texts.declaredChecks.section.inLane(count), { fromMs, toMs }),
    })),
  ])
}

/** Returns a lane for each alert rule that fired. */
function alertLanes({ alerts = [] }: Timeline): LaneSpan[][] {
  return [...Map.groupBy(alerts, alertOf)].map(([name, fired]) =>
    fired.map(({ fromMs, toMs, severity }, i): LaneSpan => {
      const shortLabel = say.severity[severity]
      return {
        key: String(i),
        fromMs,
        toMs,
        look: severity,
        shortLabel,
        ...described(grammar.labelled(shortLabel, name), { fromMs, toMs }),
      }
    }),
  )
}

const shownMoves: ReadonlySet<string> = new Set(['declared', 'hypothesis', 'action'])

/** Shows each important move until the next one. */
function traineeLane({ entries }: Debrief, endMs: number): Lane {
  const moves = entries.flatMap((entry) => {
    const text = shownMoves.has(entry.what) ? entryText(entry) : null
    return text === null ? [] : [{ fromMs: entry.atMs, text }]
  })
  const spans = moves.map(({ fromMs, text }, i): LaneSpan => {
    const toMs = moves[i + 1]?.fromMs ?? endMs
    return { key: String(i), fromMs, toMs, look: 'phase', ...described(text, { fromMs, toMs }) }
  })
  return { id: 'trainee', title: drillWords.lane, group: 'trainee', spans, outlines: [] }
}

/** Names the requests that were ok but not good. */
export const lateName = ({ hasWrongValues }: Timeline['bins']): string =>
  hasWrongValues ? words.times.lateOrWrong : words.times.late

/** More columns can't be distinguished. */
const COLUMNS_MAX = 300

/**
 * Returns the charts for an interval of the run. Over long intervals, neighbouring bins are joined: counts are added,
 * ratios keep their lowest value and times their highest, because a mean of percentiles isn't a percentile.
 */
export function chartsOf(
  { bins, availabilityWindowMs, links = [] }: Timeline,
  { fromMs, toMs }: { fromMs: number; toMs: number },
): Chart[] {
  const perColumn = Math.max(1, Math.ceil((toMs - fromMs) / bins.widthMs / COLUMNS_MAX))
  const { widthMs, startMs } = bins
  const joined = (values: readonly (number | null)[], join: (known: number[]) => number): Points => {
    const points: [number, number][] = []
    for (let first = 0; first < startMs.length; first += perColumn) {
      const known = values.slice(first, first + perColumn).filter((value) => value !== null)
      points.push([startMs[first]!, known.length === 0 ? Number.NaN : join(known)])
    }
    const last = points.at(-1)
    return last === undefined ? [] : [...points, [startMs.at(-1)! + widthMs, last[1]]]
  }
  const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)
  const perSecond = (values: readonly number[]): Points =>
    joined(values, (known) => (sum(known) * 1_000) / (known.length * widthMs))
  const added = (...columns: (readonly number[])[]): number[] =>
    startMs.map((_, i) => sum(columns.map((column) => column[i]!)))
  const highest = (values: readonly (number | null)[]): Points => joined(values, (known) => Math.max(...known))
  const failed = bins.failedP50 && bins.failedMax && { p50: highest(bins.failedP50), max: highest(bins.failedMax) }
  const caption = say.slidingWindow(duration(availabilityWindowMs))
  return [
    requestsChart({
      ok: perSecond(bins.ok),
      good: bins.good && { points: perSecond(bins.good), others: lateName(bins) },
      withFail: perSecond(added(bins.ok, bins.fail)),
      withUnknown: perSecond(added(bins.ok, bins.fail, bins.unknown)),
    }),
    availabilityChart(
      joined(bins.availability, (known) => Math.min(...known)),
      caption,
    ),
    responseChart({ p50: highest(bins.p50), p99: highest(bins.p99), max: highest(bins.max), failed }, caption),
    ...linkCharts(links, highest),
  ]
}
