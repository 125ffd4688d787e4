/** Groups the bad requests of a run by reason, with their numbers over time and some examples. */
import { type BadRequest, type BadRequests, WRONG_VALUE } from '@shared/run/figures/bad-requests'
import { type FaultSpan, faultSpans } from '@shared/run/figures/fault-spans'
import type { ReportModel } from '@shared/run/report'
import { roundToUs } from './intervals'
import { type Good, errorOf, type Request, requestsIn } from './requests'

const REASONS_MAX = 30
const EXAMPLES_MAX = 40

/** Returns the largest group first. */
export function badRequestsOf(
  requests: readonly Request[],
  good: Good,
  model: Pick<ReportModel, 'report' | 'timeline'>,
): BadRequests[] {
  const { timeline } = model
  const spans = faultSpans(model)
  const bad = requestsIn(requests, timeline)
    .filter((request) => !good(request))
    .sort((a, b) => a.dueMs - b.dueMs)
  const bySize = <K>(groups: Map<K, Request[]>) => [...groups].sort(([, a], [, b]) => b.length - a.length)
  const common = new Set(
    bySize(Map.groupBy(bad, reasonOf))
      .slice(0, REASONS_MAX)
      .map(([reason]) => reason),
  )
  const named = (request: Request): string | null => (common.has(reasonOf(request)) ? reasonOf(request) : null)
  const groups = Map.groupBy(bad, (request) => `${request.op} ${request.outcome} ${named(request)}`)
  return bySize(groups).map(([, own]) => {
    const first = own[0]!
    const bins = [...Map.groupBy(own, ({ dueMs }) => Math.floor((dueMs - timeline.fromMs) / timeline.bins.widthMs))]
    const step = Math.ceil(bins.length / EXAMPLES_MAX)
    return {
      op: first.op,
      outcome: first.outcome,
      reason: named(first),
      bins: bins.map(([bin, inBin]) => [bin, inBin.length]),
      during: spans.flatMap((span) => {
        const inSpan = own.filter((request) => isDuring(request, span, spans))
        const endMs = inSpan.reduce((first, { settledMs }) => Math.min(first, settledMs), Infinity)
        return inSpan.length > 0 ? [{ fault: span.fault, requests: inSpan.length, firstEndMs: roundToUs(endMs) }] : []
      }),
      examples: bins.filter((_, i) => i % step === 0).map(([, inBin]) => exampleOf(inBin[0]!)),
    }
  })
}

/** A request counts for the faults in whose time it was due, or else for the one that began while it was waiting. */
function isDuring({ dueMs, settledMs }: Request, span: FaultSpan, all: readonly FaultSpan[]): boolean {
  const wasDueIn = ({ fromMs, toMs }: FaultSpan): boolean => dueMs >= fromMs && dueMs < toMs
  return wasDueIn(span) || (dueMs < span.fromMs && settledMs > span.fromMs && !all.some(wasDueIn))
}

const reasonOf = (request: Request): string =>
  request.outcome === 'ok' && !request.checked ? WRONG_VALUE : errorOf(request)

const exampleOf = ({ dueMs, client, node, attempts, responseMs }: Request): BadRequest => ({
  atMs: roundToUs(dueMs),
  client,
  node,
  attempts,
  waitedMs: responseMs === null ? null : roundToUs(responseMs),
})
