/**
 * Compares a journal with the history of requests. Both come from other computers, and may not belong together.
 *
 * This decides what the records of the run claim about each fault. The verdict on these records is the judge's.
 */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { faultOf } from '@shared/plan/faults'
import { longestDeadlineMs, totalRatePerS } from '@shared/plan/load/loads'
import { requestsSent } from '@shared/workload/workload'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import { formatDuration } from '@shared/yaml/units'
import { drawTarget, symbolicView, targetStream } from '@shared/plan/targets/draw'
import { membersOf } from '@shared/plan/targets/outage'
import { faultTimes } from '@shared/plan/time/phases'
import { unfold } from '@shared/plan/time/unfold'
import { UNNAMED } from '@shared/services/names'
import { serviceOf } from '@shared/plan/topology/services'
import type { CheckReading } from '@shared/run/records/check-reading'
import { type AnyOperation, READ_BACK } from '@shared/run/records/operation'
import { seededRandom } from '@shared/stats/random'
import { merged } from '../../judge/intervals'
import { activeMs } from '../exported'
import type { JournalEvidence, JournalMoment } from '../journal-entries'
import { type WallSpan, wallSpanOf, spanText, timeText } from '../journal-times'

const say = message.journals

export interface RunElsewhere {
  plan: Plan
  planText: string
  seed: number
  /** ascending `start_ns`; times in ns since `startedWallMs` */
  operations: readonly AnyOperation[]
  startedWallMs: number
  faults: readonly JournalMoment[]
  /** the readings of the declared checks, on the clock of the operations */
  readings?: CheckReading[] | undefined
}

type Load = Pick<RunElsewhere, 'operations' | 'startedWallMs'>

/** A request from its start to its answer, or to its client's time limit. */
interface Sent extends WallSpan {
  op: string
  /** where it went */
  service: string
  isOk: boolean
}

/** Journals may count whole seconds. */
const PRECISION_MS = 1_000
/** This many requests in a row are no accident: if they fail it is an outage, and if they succeed there is none. */
const IN_A_ROW = 5
const QUARTER_HOUR_MS = 900_000

/** Returns the time of the load. Reading the keys back after it doesn't count. */
export function spanOfHistory({ operations, startedWallMs }: Load): WallSpan {
  const lastNs = operations.findLast(({ client }) => client !== READ_BACK)?.start_ns ?? 0
  return { fromMs: startedWallMs, toMs: startedWallMs + lastNs / 1e6 }
}

/** @throws FaultlineError if a fault began before the history, or all of them after it */
export function checkSameTime(recorded: RunElsewhere): void {
  const { faults, plan, seed } = recorded
  const history = spanOfHistory(recorded)
  const isBefore = faults.some(({ requestedMs }) => requestedMs < history.fromMs - PRECISION_MS)
  if (faults.length === 0 || (!isBefore && faults.some(({ requestedMs }) => requestedMs <= history.toMs))) return
  const journal = wallSpanOf(faults.flatMap(({ requestedMs, endedMs }) => [requestedMs, endedMs ?? requestedMs]))
  const plannedMs = Math.min(...unfold(plan, seed).map((spec) => faultTimes(spec, plan).atMs))
  const offMs = journal.fromMs - history.fromMs - plannedMs
  const zoneMs = Math.round(offMs / QUARTER_HOUR_MS) * QUARTER_HOUR_MS
  const isZone = zoneMs !== 0 && Math.abs(zoneMs) <= 14 * 3_600_000 && Math.abs(offMs - zoneMs) < 60_000
  const zone = `${zoneMs < 0 ? '-' : '+'}${timeText(Math.abs(zoneMs)).slice(11, 16)}`
  throw new FaultlineError(
    'usage',
    say.outside(spanText(journal), spanText(history)),
    isZone ? say.addZone(zone) : say.checkClocks,
  )
}

/**
 * Returns why the history is not complete; null = it is.
 *
 * @param untilMs up to when the plan needs requests; ms since 1970
 */
export function whyIncomplete(recorded: RunElsewhere, untilMs: number): Text | null {
  const history = spanOfHistory(recorded)
  const silenceMs = longestSilenceMs(recorded)
  if (history.toMs + silenceMs < untilMs)
    return say.incomplete.short(spanText(history), spanText({ ...history, toMs: untilMs }))
  const isRead = (op: string): boolean => recorded.plan.workload.requests.some((one) => one.name === op && one.isRead)
  const plansWrites = requestsSent(recorded.plan).some((request) => !request.isRead)
  if (plansWrites && recorded.operations.every(({ op }) => isRead(op))) return say.incomplete.noWrites
  let busyMs = history.fromMs
  for (const { fromMs, toMs } of sentIn(recorded)) {
    if (fromMs - busyMs > silenceMs && busyMs < untilMs && fromMs > history.fromMs + recorded.plan.phases.warmupMs)
      return say.incomplete.gap(spanText(history), spanText({ fromMs: busyMs, toMs: fromMs }))
    busyMs = Math.max(busyMs, toMs)
  }
  return null
}

function sentIn({ operations, startedWallMs, plan }: RunElsewhere): Sent[] {
  const limitNs = longestDeadlineMs(plan) * 1e6
  const services = new Map(plan.workload.requests.map(({ name, to }) => [name, to]))
  return operations
    .filter(({ client }) => client !== READ_BACK)
    .map(({ start_ns, end_ns, settled_ns, op, outcome }) => ({
      fromMs: startedWallMs + start_ns / 1e6,
      toMs: startedWallMs + (end_ns ?? settled_ns ?? start_ns + limitNs) / 1e6,
      op,
      service: services.get(op) ?? UNNAMED,
      isOk: outcome === 'ok',
    }))
}

/** Returns how long a complete history may be without a request: arrivals can be random. */
function longestSilenceMs({ plan }: RunElsewhere): number {
  return Math.max(PRECISION_MS, (20 * 1_000) / totalRatePerS(plan))
}

/** Returns the faults with the evidence that remains beside the history. @param recorded with the phases as they ran */
export function witnessed(recorded: RunElsewhere): JournalMoment[] {
  const { faults, plan, seed } = recorded
  const sent = sentIn(recorded)
  const outagesMs = outagesIn(sent).map(({ fromMs }) => fromMs)
  const specs = unfold(plan, seed)
  return faults.map((moment) => {
    if (moment.evidence.kind === 'failed') return moment
    const doubt = doubtAbout(
      moment,
      specs.find(({ id }) => id === moment.id)!,
      sent,
      recorded,
    )
    const isSeen = moment.evidence.kind === 'scheduled' && beganOutage(moment, faults, outagesMs)
    const evidence: JournalEvidence =
      doubt !== null
        ? { kind: 'scheduled', text: doubt }
        : isSeen
          ? { kind: 'applied', text: say.evidence.outageSeen }
          : moment.evidence
    return { ...moment, evidence }
  })
}

/** Returns why the history can't show the effect of a fault, or contradicts it; null = nothing speaks against it. */
function doubtAbout(
  moment: JournalMoment,
  spec: FaultSpec,
  sent: readonly Sent[],
  recorded: RunElsewhere,
): Text | null {
  const { plan } = recorded
  const history = spanOfHistory(recorded)
  const plannedMs = activeMs(spec, plan)
  const own = { fromMs: moment.requestedMs, toMs: moment.endedMs ?? moment.effectiveMs + plannedMs }
  const [ownText, historyText] = [spanText(own), spanText(history)]
  if (own.fromMs > history.toMs) return say.evidence.afterHistory(ownText, historyText)
  const baselineEndMs = history.fromMs + plan.phases.warmupMs + plan.phases.baselineMs
  if (['faults', 'recovery'].includes(spec.phase) && own.fromMs < baselineEndMs - PRECISION_MS)
    return say.evidence.noBaseline(ownText, historyText)

  // A fault with several objects is in force only while all of them are.
  const wholeUntilMs = moment.firstEndedMs ?? own.toMs
  const lastedMs = Math.max(0, wholeUntilMs - moment.effectiveMs)
  const precisionMs = wholeUntilMs % 1_000 === 0 ? PRECISION_MS : 0
  if (!faultOf(spec.fault).isRemedy && spec.when === null && lastedMs + precisionMs < plannedMs / 2)
    return say.evidence.tooShort(formatDuration(Math.round(lastedMs)), formatDuration(plannedMs))

  if (moment.evidence.kind !== 'applied') return null
  const stopped = stoppedServices(spec, recorded)
  const within = sent.filter(
    ({ service, fromMs, toMs }) => stopped.includes(service) && toMs >= own.fromMs && fromMs <= own.toMs,
  )
  const isServed = within.every(({ isOk, fromMs, toMs }) => isOk && toMs - fromMs < Math.min(lastedMs, plannedMs) / 2)
  if (within.length < IN_A_ROW || !isServed) return null
  const asked = stopped.filter((name) => name !== UNNAMED && within.some(({ service }) => service === name))
  return asked.length > 0
    ? say.evidence.serviceStillServed(asked, within.length)
    : say.evidence.stillServed(within.length)
}

/** Returns the names of the services of which a fault leaves no node running. */
function stoppedServices(spec: FaultSpec, { plan: { cluster }, seed }: RunElsewhere): string[] {
  if (!faultOf(spec.fault).halts || spec.values['process']) return []
  const members = membersOf(cluster.nodes)
  const { nodes } = drawTarget(spec, symbolicView(members), seededRandom(seed, targetStream(spec.id)))
  const replicas = cluster.nodes.flatMap(({ id, spare }) => (spare ? [] : id))
  return cluster.services.flatMap((service) => {
    const countIn = (names: readonly string[]): number =>
      names.filter((name) => serviceOf(cluster, name) === service).length
    return countIn(nodes) >= countIn(service.hasPeers ? members : replicas) ? service.name : []
  })
}

/** Returns when the last request of the last outage began, in ms since 1970; -Infinity without an outage. */
export const lastOutageMs = (recorded: RunElsewhere): number => outagesIn(sentIn(recorded)).at(-1)?.toMs ?? -Infinity

/**
 * Returns the outages in their order, each from the start of its first request to that of its last. A named request can
 * fail while others succeed, so each one also counts alone.
 */
function outagesIn(sent: readonly Sent[]): WallSpan[] {
  const named = Map.groupBy(
    sent.filter(({ service }) => service !== UNNAMED),
    ({ op }) => op,
  )
  return merged([sent, ...named.values()].flatMap(failuresInARow))
}

function failuresInARow(sent: readonly Sent[]): WallSpan[] {
  const spans: WallSpan[] = []
  let failures = 0
  for (const [index, { fromMs, isOk }] of sent.entries()) {
    failures = isOk ? 0 : failures + 1
    if (failures === IN_A_ROW) spans.push({ fromMs: sent[index + 1 - IN_A_ROW]!.fromMs, toMs: fromMs })
    if (failures > IN_A_ROW) spans.at(-1)!.toMs = fromMs
  }
  return spans
}

/**
 * Whether clients saw what the journal doesn't show: an outage began while this fault alone was due, and none began
 * before the first fault.
 */
function beganOutage(moment: JournalMoment, all: readonly JournalMoment[], outagesMs: readonly number[]): boolean {
  const isDue = ({ requestedMs, endedMs }: JournalMoment, atMs: number): boolean =>
    atMs >= requestedMs && atMs < (endedMs ?? Infinity)
  const others = all.filter((other) => other !== moment && other.evidence.kind !== 'failed')
  const wasCalm = outagesMs.every((atMs) => all.some(({ requestedMs }) => requestedMs <= atMs))
  return wasCalm && outagesMs.some((atMs) => isDue(moment, atMs) && !others.some((other) => isDue(other, atMs)))
}
