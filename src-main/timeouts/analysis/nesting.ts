/** Lists the calls of each request inside the calls that cause them, with their fallbacks. */
import { traitsOf } from '@shared/protocols/protocols'
import { median } from '@shared/stats/quantiles'
import type { NestedCall, RequestCalls } from '@shared/timeouts/timeouts'
import { answersTo } from './calls'
import type { Survey } from './survey'
import { noWaitOf } from './targets'
import { endsWithin, keyOf, type Trace, type TracedCall } from './traces'

const tenths = (ms: number): number => Math.round(ms * 10) / 10

export function nestCalls(survey: Survey, names: readonly string[]): RequestCalls[] {
  return names.flatMap((name) => {
    const usual = survey.requests.get(name)!
    if (usual.traces.length === 0) return []
    // Only the first sending has the calls that a cache hides later.
    const hasCached = survey.targets.some(({ request, isCached }) => request === name && isCached)
    const trace = usual.traces.at(hasCached ? 0 : -1)!
    const later = usual.traces.slice(usual.traces.length > 1 ? 1 : 0)
    const usualMs = median(later.map(({ sending }) => sending.answer!.tookMs))!
    const own = trace.calls.filter((call) => !survey.background.has(keyOf(call)) || isTarget(survey, call, name))
    const top = own.filter(({ parent }) => !parent || !own.includes(parent))
    const calls = rowsOf(top, { survey, trace, own, depth: 0, failed: [] })
    return { name, to: trace.sending.to!, usual_ms: tenths(usualMs), calls }
  })
}

interface Place {
  survey: Survey
  trace: Trace
  /** the calls of the trace that are listed */
  own: readonly TracedCall[]
  depth: number
  /** the keys of the calls whose failure has led here */
  failed: readonly string[]
}

const isTarget = ({ targets }: Survey, call: TracedCall, name: string): boolean =>
  targets.some((target) => keyOf(target) === keyOf(call) && target.request === name)

const isWork = ({ kind }: TracedCall): boolean => kind === 'read' || kind === 'write' || kind === 'delivery'

/** Returns the calls of each row. Statements to one store share a row, unless each may have a timeout of its own. */
function groupsOf(siblings: readonly TracedCall[]): TracedCall[][] {
  const rowOf = (call: TracedCall): string => {
    const { callsApplication, timesEachCall } = traitsOf(call.protocol)
    if (callsApplication || (timesEachCall && isWork(call))) return keyOf(call)
    const work = timesEachCall && siblings.find((one) => one.link === call.link && isWork(one))
    return work ? keyOf(work) : call.link
  }
  return [...Map.groupBy(siblings, rowOf).values()]
}

function rowsOf(siblings: readonly TracedCall[], place: Place): NestedCall[] {
  const { trace, own, depth, failed } = place
  return groupsOf(siblings).flatMap((same) => {
    const first = same.find(({ kind }) => kind === 'read' || kind === 'write') ?? same.find(isWork) ?? same[0]!
    const noWait = noWaitOf(first)
    const target = place.survey.targets.find(
      (one) => keyOf(one) === keyOf(first) && one.request === trace.sending.request,
    )
    const row: NestedCall = {
      link: first.link,
      call: first.call,
      depth,
      is_awaited: target ? !target.isLate : endsWithin(first, first.parent),
      ...(failed.length > 0 && { is_fallback: true }),
      ...(noWait && { no_wait: noWait }),
      at_ms: tenths(first.atMs - trace.sending.atMs),
      usual_ms: tenths(first.tookMs),
    }
    const inner = own.filter(({ parent }) => parent !== null && same.includes(parent))
    return [row, ...rowsOf(inner, { ...place, depth: depth + 1 }), ...fallbackRows(first, place)]
  })
}

/** Returns the calls that the same caller makes instead. Those of outer callers follow the outer call. */
function fallbackRows(call: TracedCall, place: Place): NestedCall[] {
  const { survey, failed } = place
  const target = survey.targets.find((one) => keyOf(one) === keyOf(call))
  if (!target || target.request !== place.trace.sending.request || failed.includes(keyOf(call))) return []
  const traces = (['reset', 'error', 'refused'] as const).flatMap((kind) => answersTo(survey, target, kind))
  const trace = traces.find((one) => one.fallbacks.length > 0)
  if (!trace) return []
  const own = trace.fallbacks
  const instead = own.filter(({ parent }) => parent === trace.hits[0]!.parent)
  return rowsOf(instead, { ...place, trace, own, failed: [...failed, keyOf(call)] })
}
