/** The facts of each fault that took effect. Times are in ms since load start. */
import { calleeOf } from '../../call-by-call/settings'
import { type Fault, findFault } from '../../plan/faults'
import { statusName } from '../../protocols/protocols'
import type { BadRequests } from '../../run/figures/bad-requests'
import { type FaultSpan, faultSpans, isIn } from '../../run/figures/fault-spans'
import type { LinkPeriod, LinkResult, RequestImpact } from '../../run/figures/impact'
import { justBefore } from '../../run/figures/new-lines'
import type { FaultRecord, FaultResult, ReportModel } from '../../run/report'
import type { Timeline } from '../../run/timeline'

export type FactSource = Pick<ReportModel, 'report' | 'faults' | 'timeline' | 'badRequests'>

export interface FaultFacts {
  id: string
  result: FaultResult
  record: FaultRecord | undefined
  /** undefined = the version that stored the result had a kind of fault which this version lacks */
  definition: Fault | undefined
  /** when the fault took effect, and when it was undone; Infinity = never */
  fromMs: number
  toMs: number
  /** from its injection until service was back */
  span: FaultSpan | undefined
  /** the delay that it added, and that delay or else the HTTP status that it answered with; as the plan writes them */
  delay: string | undefined
  size: string | undefined
  /** that status as the callers got it: `503`, or in gRPC `UNAVAILABLE` */
  status: string | undefined
  /** one of its targets was the leader */
  isOnLeader: boolean
  /** the first other node that became the leader while the fault was in force on the leader */
  newLeader: string | undefined
  hasMissedExpectation: boolean
  /** the named requests and the links while the fault was in force */
  requests: RequestImpact[]
  links: { link: LinkResult; period: LinkPeriod }[]
  /** the bad requests in its span, the largest group first; null = the result doesn't have them */
  bad: BadGroup[] | null
}

export type BadGroup = Pick<BadRequests, 'op' | 'reason'> &
  BadRequests['during'][number] & {
    /** requests had failed for this reason just before the fault, so an earlier fault may be the cause */
    isEarlier: boolean
  }

export function listFaultFacts(model: FactSource): FaultFacts[] {
  const { report, faults: records, timeline } = model
  const spans = faultSpans(model)
  const missed = report.expectations.flatMap(({ fault, held }) => (held === false ? (fault ?? []) : []))
  return report.faults.flatMap((result) => {
    if (result.effective_ms === null) return []
    const { id } = result
    const isOwn = ({ fault }: { fault: string | null }): boolean => fault === id
    const force = { fromMs: result.effective_ms, toMs: result.undone_ms ?? Infinity }
    const record = records.find((one) => one.id === id)
    const valueOf = (...names: string[]) => record?.parameters.find(({ name }) => names.includes(name))?.value
    const delay = valueOf('latency', 'spike')
    const leader = record?.targets.find(({ role }) => role === 'leader')?.name
    const span = spans.find(isOwn)
    const written = valueOf('status')
    const status = written && statusName(protocolTo(record!.target, report.links ?? []), Number(written))
    return {
      ...{ id, result, record, ...force, span, delay, status },
      definition: findFault(result.fault),
      size: delay ?? status ?? valueOf('code'),
      isOnLeader: leader !== undefined,
      newLeader: leader && findNewLeader(leader, force, timeline),
      hasMissedExpectation: missed.some((entry) => isOfEntry(id, entry)),
      requests: report.impact?.find(isOwn)?.requests ?? [],
      links: (report.links ?? []).flatMap((link) => link.periods.filter(isOwn).map((period) => ({ link, period }))),
      bad: listBadGroups(id, span, model),
    }
  })
}

/** Whether a fault is this entry of the plan's timeline, or one of its repetitions. */
export const isOfEntry = (id: string, entry: string): boolean => id === entry || id.startsWith(`${entry}.`)

type Interval = Pick<FaultFacts, 'fromMs' | 'toMs'>

/** Returns the other intervals that overlap with one, such as the faults that were in force at the same time. */
export const overlapping = <T extends Interval>(own: T, all: readonly T[]): T[] =>
  all.filter((other) => other !== own && other.fromMs < own.toMs && other.toMs > own.fromMs)

function findNewLeader(leader: string, force: Interval, { nodes }: Timeline): string | undefined {
  const terms = nodes
    .filter(({ id }) => id !== leader)
    .flatMap(({ id, spans }) => spans.flatMap(({ state, fromMs }) => (state === 'leader' ? { id, fromMs } : [])))
  return terms.filter(({ fromMs }) => isIn(force, fromMs)).toSorted((a, b) => a.fromMs - b.fromMs)[0]?.id
}

function listBadGroups(id: string, span: Interval | undefined, model: FactSource): BadGroup[] | null {
  const { startMs, widthMs } = model.timeline.bins
  const isJustBefore = (bin: number): boolean => span !== undefined && isIn(justBefore(span), startMs[bin]! + widthMs)
  const groups = model.badRequests?.flatMap(({ op, reason, during, bins }) =>
    during
      .filter(({ fault }) => fault === id)
      .map((own) => ({ op, reason, ...own, isEarlier: bins.some(([bin]) => isJustBefore(bin)) })),
  )
  return groups?.toSorted((a, b) => b.requests - a.requests) ?? null
}

/** Returns the protocol of the calls to a fault's target, such as `web->pay`, `pay` or the replica `pay2`. */
function protocolTo(target: string, links: readonly LinkResult[]): LinkResult['protocol'] {
  const called = target.split('>').at(-1)!.trim()
  const linkTo = (name: string) => links.find(({ link }) => calleeOf(link) === name)
  return (linkTo(called) ?? linkTo(called.slice(0, -1)))?.protocol
}
