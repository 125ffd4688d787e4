/**
 * The waits of a request as data, the inner ones inside the outer ones. Each row shows what happens if that call gets no
 * answer, while the calls before it are answered as usual. Times count from the request.
 */
import { calleeOf, callerOf } from '../../call-by-call/settings'
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import {
  type CallOnLink,
  type CallTimeouts,
  figuresOf,
  inheritsDeadline,
  type NestedCall,
  outerCalls,
  type RequestCalls,
  type Timeouts,
} from '../../timeouts/timeouts'
import { timesText, userText, waitText } from '../timeouts/phrases'

const say = texts.timeoutReport.waterfall

export interface Waterfall {
  title: string
  /** the end of the axis. It depends on the timeouts that were seen, so a wait without one doesn't shrink the others */
  toMs: number
  rows: WaterfallRow[]
}

export interface WaterfallRow {
  depth: number
  /** the link, or only its callee if the row above it names the caller */
  to: string
  /** '' = the link can't be read */
  call: string
  /** one for each attempt; none = the wait was not measured. One without a timeout lasts as long as it was watched, which may exceed the axis */
  bars: { fromMs: number; toMs: number }[]
  /** the caller was still waiting or trying when the lab stopped */
  isOpen: boolean
  /** when an outer caller gives up; null = none does before this wait ends */
  outlastsAtMs: number | null
  /** such as `1.50 s × 3` */
  timeout: string
  remarks: string[]
  /** '' = it was not measured with this request, or after the timeout that a fallback follows */
  user: string
}

/** A call at its place on the axis. */
interface Placed {
  /** `toMs` is Infinity if no timeout was seen */
  bars: WaterfallRow['bars']
  call: NestedCall
  figures: CallTimeouts | undefined
  parent: Placed | undefined
  fromMs: number
  /** the call whose fallback it is */
  replaced?: Placed
  /** it was not seen after a timeout of that call, so it is drawn from that call's start */
  isOnlyAfterError?: boolean
}

/** The axis is this much longer than the last timeout, so that an open end stands out. */
const ROOM = 1.15

/** Returns one for each request with a measured call. Those with the most to look at come first. */
export function waterfallsOf(timeouts: Timeouts): Waterfall[] {
  const weightOf = ({ rows }: Waterfall): number =>
    rows.some(({ outlastsAtMs }) => outlastsAtMs !== null) ? 2 : Number(rows.some(({ isOpen }) => isOpen))
  return timeouts.requests
    .filter(({ calls }) => calls.some((call) => figuresOf(timeouts, call)?.waits.answer))
    .map((request) => waterfallOf(request, timeouts))
    .toSorted((a, b) => weightOf(b) - weightOf(a))
}

function waterfallOf({ name, to, calls }: RequestCalls, timeouts: Timeouts): Waterfall {
  const placed: Placed[] = []
  for (const call of calls) placed.push(place(call, figuresOf(timeouts, call), placed))
  const rows = placed.map((one, i) => {
    const outer = outerCalls(calls, i).map((call) => placed[calls.indexOf(call)]!)
    return rowOf(one, outer, name)
  })
  const endsMs = rows.flatMap(({ bars }) => bars.map(({ toMs }) => toMs)).filter(Number.isFinite)
  // A wait without an end gets at least half of the axis.
  const openFromMs = rows.flatMap(({ bars }) => bars.flatMap(({ fromMs, toMs }) => (toMs === Infinity ? fromMs : [])))
  const watchedMs = placed.map(({ figures }) => figures?.waits.answer?.watched_ms ?? 0)
  const toMs =
    endsMs.length > 0 ? Math.max(ROOM * Math.max(...endsMs), ...openFromMs.map((ms) => 2 * ms)) : Math.max(...watchedMs)
  const watched = rows.map((row, i) => ({
    ...row,
    bars: row.bars.map((bar) => (bar.toMs < Infinity ? bar : { ...bar, toMs: bar.fromMs + watchedMs[i]! })),
  }))
  return { title: say.request(name, to), toMs: Math.max(1, toMs), rows: watched }
}

function place(call: NestedCall, figures: CallTimeouts | undefined, earlier: readonly Placed[]): Placed {
  const parent = earlier.findLast((one) => one.call.depth === call.depth - 1)
  const replaced =
    call.is_fallback &&
    findReplaced(
      call,
      earlier.filter((one) => one.parent === parent),
    )
  const at = (fromMs: number): Placed => ({ call, figures, parent, fromMs, bars: barsOf(figures, fromMs) })
  if (!replaced) return at((parent?.fromMs ?? 0) + Math.max(0, call.at_ms - (parent?.call.at_ms ?? 0)))
  const endMs = replaced.bars.at(-1)?.toMs ?? Infinity
  const followsSilence = endMs < Infinity && replaced.figures!.after.silence?.fallbacks.some(isSame(call))
  return { ...at(followsSilence ? endMs : replaced.fromMs), replaced, isOnlyAfterError: !followsSilence }
}

const isSame =
  ({ link, call }: CallOnLink) =>
  (other: CallOnLink): boolean =>
    other.link === link && other.call === call

/** Returns the nearest call whose failure has led to this one. A call can be listed as the fallback of several. */
function findReplaced(call: NestedCall, siblings: readonly Placed[]): Placed | undefined {
  const usual = siblings.findLast((one) => !one.call.is_fallback)
  const taken = siblings.filter((one) => isSame(call)(one.call)).map(({ replaced }) => replaced)
  const leadsHere = (one: Placed): boolean =>
    !taken.includes(one) &&
    Object.values(one.figures?.after ?? {}).some(({ fallbacks }) => fallbacks.some(isSame(call)))
  return siblings.slice(usual ? siblings.indexOf(usual) : 0).findLast(leadsHere) ?? usual
}

function barsOf(figures: CallTimeouts | undefined, startMs: number): WaterfallRow['bars'] {
  const { waits: { answer } = {}, after: { silence } = {} } = figures ?? {}
  if (!answer) return []
  if (answer.ms === null)
    return [{ fromMs: startMs, toMs: answer.seen === 'canceled' ? startMs + answer.watched_ms : Infinity }]
  const bars = [{ fromMs: startMs, toMs: startMs + answer.ms }]
  while (bars.length < (silence?.attempts ?? 1)) {
    const fromMs = bars.at(-1)!.toMs + (silence!.pauses_ms[bars.length - 1] ?? 0)
    bars.push({ fromMs, toMs: fromMs + answer.ms })
  }
  return bars
}

/** @param outer the calls that wait for this one */
function rowOf(
  { call, figures, bars, replaced, isOnlyAfterError }: Placed,
  outer: readonly Placed[],
  request: string,
): WaterfallRow {
  const { waits: { answer } = {}, after: { silence } = {} } = figures ?? {}
  const noWait = call.no_wait ?? figures?.no_wait
  const isCanceled = answer?.seen === 'canceled'
  const isInherited = figures !== undefined && inheritsDeadline(figures)
  const endsWithOuter = isCanceled || isInherited
  const wasStillTrying = silence?.cut_short !== undefined && silence.cut_short !== 'canceled'
  const seenUntilMs = answer?.ms === null ? bars[0]!.fromMs + answer.watched_ms : (bars.at(-1)?.toMs ?? 0)
  const [outlasted] = outer
    .filter(
      (one) => typeof one.figures?.waits.answer?.ms === 'number' && one.bars[0]!.toMs < seenUntilMs && !endsWithOuter,
    )
    .toSorted((a, b) => a.bars[0]!.toMs - b.bars[0]!.toMs)
  const remarks = [
    answer && figures!.call !== call.call && say.borrowed(figures!.call ?? texts.timeoutReport.link.unnamedCall),
    replaced && say[isOnlyAfterError ? 'fallbackOnError' : 'fallback'](calleeOf(replaced.call.link)),
    outlasted && say.outlasts(callerOf(outlasted.call.link)),
    isCanceled && say.canceled,
    isInherited && say[figures.deadline!.outer!.inner === 'same' ? 'inherited' : 'withMargin'],
    typeof answer?.ms === 'number' && silence?.attempts === null && say.uncounted,
    figures?.kind === 'delivery' ? say.waitsForWork : !call.is_awaited && say.notAwaited,
  ].filter((remark) => typeof remark === 'string')
  return {
    depth: call.depth,
    to: call.depth === 0 ? call.link : calleeOf(call.link),
    call: call.call ?? '',
    bars,
    isOpen: answer?.seen === 'still-waiting' || (bars.length > 0 && wasStillTrying),
    outlastsAtMs: outlasted?.bars[0]!.toMs ?? null,
    timeout: answer
      ? translated(timesText(waitText(answer), silence))
      : noWait
        ? texts.timeoutReport.noWait[noWait]
        : texts.timeoutReport.notMeasured,
    remarks,
    user: silence?.user && figures!.request === request && !call.is_fallback ? translated(userText(silence.user)) : '',
  }
}
