/** The timelines of several runs on one axis, which starts with the load of each. */
import { words } from '../../languages'
import type { Timeline } from '../../run/timeline'
import { duration, moment } from '../words/numbers'
import { type Chart, comparedLooks, latencyAxis, type Points, rateAxis, type SeriesLook, type ValueAxis } from './chart'
import { chartsOf, type Lane, lanesOf, type TimelineChart } from './timeline'

const say = words.timeline

/** Returns the name of a compared run: A, B, … @param i in the order in which they are given */
export const letterOf = (i: number): string => String.fromCharCode(65 + i)

type Interval = Pick<Timeline, 'fromMs' | 'toMs'>

/** Returns null if no load was recorded in one of them. */
export function sharedTimeline(runs: readonly Timeline[]): TimelineChart | null {
  if (runs.some(({ fromMs, toMs, bins }) => toMs <= fromMs || bins.startMs.length === 0)) return null
  const interval = {
    fromMs: Math.min(...runs.map(({ fromMs }) => fromMs)),
    toMs: Math.max(...runs.map(({ toMs }) => toMs)),
  }
  const [first, ...others] = runs as [Timeline, ...Timeline[]]
  const timeline = { ...first, ...interval }
  const samePhases = others.every((run) => hasSamePhases(run, first))
  return {
    timeline,
    others,
    lanes: runs
      .flatMap((run, i) => runLanes(run, letterOf(i), samePhases && i > 0))
      .map((lane) => (samePhases && lane.group === 'phases' ? { ...lane, title: say.lanes.phases } : lane)),
    charts: chartsOfAll([timeline, ...others], interval),
    caption: say.caption(duration(first.bins.widthMs), duration(first.availabilityWindowMs)),
    summary: say.summary(
      runs.reduce((sum, { faults }) => sum + faults.length, 0),
      moment(interval.fromMs),
      moment(interval.toMs),
    ),
  }
}

/** Phases of the same plan begin within some ms of each other. */
const SAME_MS = 500

const hasSamePhases = ({ phases: a }: Timeline, { phases: b }: Timeline): boolean =>
  a.length === b.length &&
  a.every(
    ({ phase, fromMs, toMs }, i) =>
      phase === b[i]!.phase && Math.abs(fromMs - b[i]!.fromMs) < SAME_MS && Math.abs(toMs - b[i]!.toMs) < SAME_MS,
  )

/** Returns phases, faults and leader. The state of each node is in the result of the run. */
function runLanes(timeline: Timeline, name: string, isWithoutPhases: boolean): Lane[] {
  return lanesOf(timeline)
    .filter(({ group }) => (group === 'phases' && !isWithoutPhases) || group === 'faults' || group === 'leader')
    .map((lane) => ({ ...lane, id: `${name}-${lane.id}`, title: lane.title && `${lane.title} ${name}` }))
}

/** Returns the charts of a timeline for an interval of the run, or of all compared runs. */
export function chartsIn({ timeline, others }: TimelineChart, interval: Interval): Chart[] {
  return others === undefined ? chartsOf(timeline, interval) : chartsOfAll([timeline, ...others], interval)
}

/** Share of bins with requests that need a P99. With few requests, its line would consist of gaps. */
const P99_SHARE_MIN = 0.9

function hasP99({ bins: { max, p99 } }: Timeline): boolean {
  const withRequests = max.filter((ms) => ms !== null).length
  return p99.filter((ms) => ms !== null).length >= P99_SHARE_MIN * withRequests
}

/** A chart that compares runs: one series of the chart `of` from each run. */
interface Compared extends Pick<Chart, 'id' | 'title'> {
  of: Chart['id']
  look: SeriesLook
}

function comparedIn(runs: readonly Timeline[]): Compared[] {
  const slowest = runs.every(hasP99)
    ? ({ look: 'p99', title: say.p99 } as const)
    : ({ look: 'max', title: say.maxLatency } as const)
  const hasFailures = runs.some(({ bins }) => bins.failedP50?.some((ms) => ms !== null))
  return [
    { id: 'requests', of: 'requests', look: 'ok', title: say.okRequests },
    { id: 'availability', of: 'availability', look: 'availability', title: say.availability },
    { id: 'latency', of: 'latency', ...slowest },
    ...(hasFailures ? [{ id: 'failed', of: 'latency', look: 'failed-p50', title: say.failedP50 } as const] : []),
  ]
}

function chartsOfAll(runs: readonly Timeline[], interval: Interval): Chart[] {
  const charts = runs.map((timeline) => chartsOf(timeline, interval))
  return comparedIn(runs).map(({ id, of, look, title }): Chart => {
    const own = charts.map((all) => all.find((chart) => chart.id === of)!)
    const all = own.map(({ series }): Points => series.find((one) => one.look === look)?.points ?? [])
    return {
      id,
      title,
      caption: own[0]!.caption,
      axis: axisFor(own[0]!, all.flat()),
      series: all.map((points, run) => ({ look: comparedLooks[run]!, name: letterOf(run), kind: 'line', points })),
    }
  })
}

function axisFor({ id, axis }: Chart, points: Points): ValueAxis {
  if (id === 'requests') return rateAxis(points)
  return id === 'latency' ? latencyAxis(points) : axis
}
