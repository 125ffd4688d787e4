/**
 * Finds when a service stopped calling another one, and when it kept sending on connections that gave no answer.
 *
 * A silence counts only where a call would have been seen: the called service listened, no fault refused or dropped new
 * connections, and the caller ran. Traffic that can't be read as calls is counted every 200 ms, which limits the precision
 * of its times.
 */
import { sendable } from '@shared/workload/workload'
import { isIn } from '@shared/run/figures/fault-spans'
import { endsOf } from '@shared/vocabulary/links'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import type { PlanService } from '@shared/services/service'
import { inForce } from '../faults'
import { clip, gapsBetween, type Interval, lengthMs } from '../intervals'
import { countIn, type SeenLink } from '../links/seen'
import type { TimedTraffic } from '../timed-run'
import { timesAway } from './exits'
import { openAt } from './http-calls'
import type { ServicesContext } from './context'

/** A silence is notable if it lasts this long, and this many times the longest one of the baseline. */
const SILENCE_MS_MIN = 1_000
const TIMES_BASELINE = 4
/** With fewer calls, the baseline doesn't show how long a usual silence is. */
const BASELINE_CALLS_MIN = 8
/** A probe is sent every second. */
const PROBE_EVERY_MS = 1_000
/** The kernel repeats a dropped attempt to connect with pauses of at most its age, and one second more. */
const SYN_PAUSE_MS = 1_000
/** The longest time between two readings of the traffic, with a margin. */
const READING_MS = 250
const WORK_MIN = 3

export const silences = (context: ServicesContext): ServiceFact[] =>
  context.links.flatMap((link) => {
    const hidden = hiddenTimes(link, context)
    return [
      ...stoppedCalling(link, seenSilences(usesOf(link), [...hidden, ...attemptsWithoutCall(link)], context), context),
      ...keptSending(link, seenSilences(readingsWith('receivedBytes', link), hidden, context), context),
    ]
  })

/** The part of a gap between two calls or answers that the lab could see. */
interface Silence extends Interval {
  /** when the whole gap began */
  gapFromMs: number
  /** the least length that is notable */
  limitMs: number
}

function stoppedCalling(link: SeenLink, all: readonly Silence[], context: ServicesContext): ServiceFact[] {
  const called = calledOf(link, context)
  const calls = context.calls.get(link.link)
  return all
    .filter((silence) => hadWork(link.caller, silence, context) && !hasUnreadCalls(link, silence))
    .filter((silence) => !gotNothing(link, silence, context))
    .map((silence) => {
      const waiting = calls ? openAt(calls, (silence.fromMs + silence.toMs) / 2) : 0
      const againMs = endOf(silence, context)
      return {
        service: link.caller.name,
        kind: 'stopped-calling',
        at_ms: silence.fromMs,
        called: called.name,
        again_ms: againMs,
        ...(againMs !== null && !hasReadCalls(link) && { bytes_only: true }),
        ...(silence.fromMs > silence.gapFromMs && { after_unseen: true }),
        ...(mayHaveTried(link, silence, context) && { may_have_tried: true }),
        ...(waiting > 0 && { waiting }),
        ...(countIn(link.background.callsMs, silence) > 0 && { background: true }),
      }
    })
}

/** Whether a consumer was silent only because no message came: the next one ended its silence, or none was published. */
function gotNothing(link: SeenLink, silence: Silence, { links }: ServicesContext): boolean {
  if (link.pushedMs.includes(silence.toMs)) return true
  if (link.pushedMs.length === 0 || link.changesMs.length > 0) return false
  const publishers = links.filter((one) => endsOf(one.link)[1] === endsOf(link.link)[1] && one.changesMs.length > 0)
  return publishers.length > 0 && publishers.every(({ deliveredMs }) => countIn(deliveredMs, silence) < WORK_MIN)
}

function keptSending(link: SeenLink, all: readonly Silence[], context: ServicesContext): ServiceFact[] {
  const [service, called] = endsOf(link.link)
  const [sentMs, openedMs] = [readingsWith('sentBytes', link), readingsWith('connections', link)]
  return all
    .filter((silence) => gapsOf(sentMs, silence, silence.limitMs).length === 0 && countIn(openedMs, silence) === 0)
    .map((silence) => ({
      service,
      kind: 'kept-sending',
      at_ms: silence.fromMs,
      called,
      until_ms: endOf(silence, context),
    }))
}

/** Whether an HTTP link had traffic that is no recorded call, such as connections that a fault reset at once. */
function hasUnreadCalls({ traits, traffic, background }: SeenLink, { fromMs, toMs }: Silence): boolean {
  const own = traffic.filter(({ atMs }) => traits.sendsOnlyCalls && isIn({ fromMs: fromMs + READING_MS, toMs }, atMs))
  const periodic = countIn(background.callsMs, { fromMs: fromMs - READING_MS, toMs })
  const opened = own.reduce((sum, { connections }) => sum + connections, 0)
  return opened > periodic + 1 || (periodic === 0 && own.filter(({ sentBytes }) => sentBytes > 0).length > 1)
}

/** Whether attempts to connect can have gone unseen although the called service could be reached. */
function mayHaveTried(link: SeenLink, silence: Silence, context: ServicesContext): boolean {
  const { nodes, control } = calledOf(link, context)
  const isUnwatched = control !== 'signals' && !context.run.probes.some(({ node }) => nodes.includes(node))
  const isPartlyAway = nodes.some((node) => clip(timesUnreachable(node, context), silence).length > 0)
  const isRepeating = link.blind.some(
    (cut) =>
      cut.why === 'hanging' &&
      cut.toMs > silence.gapFromMs &&
      silence.toMs <= cut.toMs + lengthMs(cut) + SYN_PAUSE_MS &&
      cut.toMs <= silence.fromMs,
  )
  return isUnwatched || isPartlyAway || isRepeating
}

const calledOf = ({ link }: SeenLink, { plan }: ServicesContext): PlanService =>
  plan.cluster.services.find(({ name }) => name === endsOf(link)[1])!

const endOf = ({ toMs }: Interval, { run }: ServicesContext): number | null => (toMs < run.horizonMs ? toMs : null)

const readingsWith = (
  field: keyof Omit<TimedTraffic, 'link' | 'atMs' | 'unread' | 'unreadProtocol'>,
  { traffic }: SeenLink,
): Float64Array =>
  Float64Array.from(
    traffic.filter((reading) => reading[field] > 0),
    ({ atMs }) => atMs,
  )

const hasReadCalls = ({ traits, protocol, unread }: SeenLink): boolean =>
  traits.sendsOnlyCalls || (protocol !== null && unread === null)

/**
 * Returns when the caller used a link: its calls for users, or else any byte or connection. Ascending. Bytes are the
 * weaker evidence, because a pool also sends some to close an idle connection.
 */
function usesOf(link: SeenLink): Float64Array {
  const { statementsMs, traffic, traits } = link
  const goodbyesMs = new Set(traits.goodbye === null ? [] : statementsMs.get(traits.goodbye))
  const callsMs = link.callsMs.filter((ms) => !goodbyesMs.has(ms))
  // A worker may send a database nothing but its polls.
  if (hasReadCalls(link)) return traits.sendsOnlyCalls || callsMs.length > 0 ? callsMs : link.background.callsMs
  const used = traffic.filter(({ sentBytes, connections }) => sentBytes + connections > 0)
  return Float64Array.from(used, ({ atMs }) => atMs)
}

/** Returns when the caller connected to a database, but sent no statement. It may have failed to log in. */
function attemptsWithoutCall(link: SeenLink): Interval[] {
  if (link.traits.sendsOnlyCalls || !hasReadCalls(link)) return []
  const usesMs = usesOf(link)
  return [...readingsWith('connections', link)]
    .filter((atMs) => countIn(usesMs, { fromMs: atMs - READING_MS, toMs: atMs + READING_MS }) === 0)
    .map((atMs) => ({ fromMs: atMs - READING_MS, toMs: atMs }))
}

/** Returns the gaps that are much longer than those of the baseline, each from the end of its last hidden time. */
function seenSilences(timesMs: Float64Array, hidden: readonly Interval[], context: ServicesContext): Silence[] {
  const { baseline, run, windows } = context
  if (countIn(timesMs, baseline) < BASELINE_CALLS_MIN) return []
  const usualMs = gapsOf(timesMs, baseline, 0).reduce((most, gap) => Math.max(most, lengthMs(gap)), 0)
  const limitMs = Math.max(SILENCE_MS_MIN, TIMES_BASELINE * usualMs)
  return gapsOf(timesMs, { fromMs: windows[0]!.fromMs, toMs: run.horizonMs }, limitMs).flatMap(({ fromMs, toMs }) => {
    // The last call may be a moment earlier than the fault that ended the calls.
    const gapFromMs = windows.find((one) => isIn({ fromMs, toMs: fromMs + 2 * usualMs }, one.fromMs))?.fromMs ?? fromMs
    const seen = gapsBetween(hidden, { fromMs: gapFromMs, toMs }).at(-1)
    return seen?.toMs === toMs && lengthMs(seen) >= limitMs ? [{ ...seen, gapFromMs, limitMs }] : []
  })
}

/** Returns the gaps between ascending times, including those at both ends of the interval. */
function gapsOf(timesMs: Float64Array, within: Interval, leastMs: number): Interval[] {
  const gaps: Interval[] = []
  let { fromMs } = within
  for (const toMs of timesMs) {
    if (!isIn(within, toMs)) continue
    if (toMs - fromMs >= leastMs) gaps.push({ fromMs, toMs })
    fromMs = toMs
  }
  return within.toMs - fromMs >= leastMs ? [...gaps, { fromMs, toMs: within.toMs }] : gaps
}

/** Returns when the caller could not call, or its attempts would not have been seen. */
function hiddenTimes(link: SeenLink, context: ServicesContext): Interval[] {
  const timesStopped = (node: string): Interval[] => [
    ...timesAway(node, context.run),
    ...context.spans.filter((span) => span.node === node && span.isPaused),
  ]
  // The last records of a run that broke off may be missing.
  const { closing, horizonMs } = context.run
  const isBrokenOff = closing === null || closing.end === 'ERRORED'
  return [
    ...(isBrokenOff ? [{ fromMs: horizonMs - SILENCE_MS_MIN, toMs: Infinity }] : []),
    ...link.blind,
    ...common(calledOf(link, context).nodes.map((node) => timesUnreachable(node, context))),
    ...common(link.caller.nodes.map(timesStopped)),
  ]
}

const common = (lists: readonly Interval[][]): Interval[] =>
  lists.reduce((shared, own) => shared.flatMap((interval) => clip(own, interval)))

/** Returns when a node may not have listened: it was away, a probe was refused, or a fault hit one of its processes. */
function timesUnreachable(node: string, { run, results }: ServicesContext): Interval[] {
  const away = timesAway(node, run)
  const refused = run.probes
    .filter((probe) => probe.node === node && probe.way === 'straight' && probe.failure === 'refused')
    .filter(({ atMs }) => !away.some(({ fromMs, toMs }) => isIn({ fromMs: fromMs - PROBE_EVERY_MS, toMs }, atMs)))
    .map(({ atMs }) => ({ fromMs: atMs - PROBE_EVERY_MS, toMs: atMs + PROBE_EVERY_MS }))
  const hit = results.filter(({ process, targets }) => process !== undefined && targets.includes(node))
  return [...away, ...refused, ...hit.flatMap((result) => inForce(result, run.horizonMs) ?? [])]
}

/** A service that nobody calls at the time has no reason to call others. One that nobody ever calls has its own work. */
function hadWork({ name }: PlanService, time: Interval, { plan, links }: ServicesContext): boolean {
  const incoming = links.filter(({ link }) => endsOf(link)[1] === name)
  if (incoming.length === 0 || sendable(plan.workload.requests, plan.loads).some(({ to }) => to === name)) return true
  const middle = { fromMs: time.fromMs + lengthMs(time) / 4, toMs: time.toMs - lengthMs(time) / 4 }
  return incoming.some((link) => countIn(usesOf(link), middle) >= WORK_MIN)
}
