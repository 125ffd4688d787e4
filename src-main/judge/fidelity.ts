/**
 * Checks that Faultline itself didn't distort the measurement. A run that exceeds one of these limits is INVALID, not
 * slow.
 * Each reason is a sentence with the measured value and its limit.
 */
import { message } from '@shared/languages/message'
import type { Text, Message } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import { faultOf } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import type { Fidelity, FidelityGate } from '@shared/run/figures/fidelity'
import { mergeHistograms } from '@shared/stats/histogram'
import { ascending, quantile } from '@shared/stats/quantiles'
import type { GateName } from '@shared/vocabulary/runs'
import { timeLimitOf } from '@shared/run/figures/slo'
import { lengthMs } from './intervals'
import { requestsIn } from './requests'
import type { TimedLabSample, TimedRun } from './timed-run'

const STALL_LIMIT_MS = 250
/** the lab's processes that carry connections of the cluster, and report how long they held them up */
const FORWARDER = /^(?:router|bridge|https|links|relay(?:-\d+)?)$/
/** a quarter of the shortest bin (100 ms) in which availability and recovery are counted */
const SEND_LAG_FLOOR_MS = 25
/** The limit is at least this share of the latency that the first objective permits. */
const SEND_LAG_SLO_SHARE = 0.05
/**
 * Between two samples, the wall clock and the monotonic clock drift apart by more only if the host slept or its clock
 * was set.
 */
export const SUSPENDED_LIMIT_MS = 500

interface JudgedFidelity {
  figures: Fidelity
  /** empty = valid */
  invalid: Text[]
}

export function judgeFidelity(run: TimedRun, plan: Plan): JudgedFidelity {
  const withinMs = timeLimitOf(plan) ?? 0
  const lagLimitMs = Math.max(SEND_LAG_FLOOR_MS, SEND_LAG_SLO_SHARE * withinMs)
  // A cold system can take all processors. If it became steady after that, the stalls have disturbed nothing.
  const isSteady = run.events.some((event) => event.kind === 'warmed-up' && event.warmUp.end === 'steady')
  const fromMs = isSteady ? run.measured.fromMs : 0
  const figures: Omit<Fidelity, 'gates'> = {
    send_lag_ms_p99: sendLagMs(run, 0.99),
    not_sent: run.closing?.notSent ?? 0,
    engine_stall_ms_max: stallMsMax(run, 'engine', fromMs),
    generator_stall_ms_max: stallMsMax(run, 'generator', fromMs),
  }
  const gates = [
    gate('send_lag', sendLagMs(run, 1 - lateShareMax(run)), lagLimitMs),
    gate('not_sent', figures.not_sent, 0),
    gate('generator_stall', figures.generator_stall_ms_max, STALL_LIMIT_MS),
    gate('engine_stall', figures.engine_stall_ms_max, STALL_LIMIT_MS),
    gate('host_suspended', suspendedMsMax(run), SUSPENDED_LIMIT_MS),
  ]
  const forwarders = [...new Set(run.labSamples.map(({ process }) => process))].filter((name) => FORWARDER.test(name))
  const linkStallsMs = forwarders.flatMap((process) => stallMsMax(run, process, fromMs) ?? [])
  if (linkStallsMs.length > 0) gates.push(gate('link_stall', Math.max(...linkStallsMs), STALL_LIMIT_MS))
  const broken = gates.filter(({ passed }) => !passed)
  const reasons = broken.map(({ gate: name, measured, limit }, at) => {
    const { says, remedy } = problems[name]
    const reason = [says(measured!, limit), ...(name === 'not_sent' ? whenNotSent(run) : [])]
    const hasRemedy = broken.slice(0, at).some((earlier) => problems[earlier.gate].remedy === remedy)
    return message.grammar.sentences(hasRemedy ? reason : [...reason, remedy])
  })
  return { figures: { ...figures, gates }, invalid: [...reasons, ...disturbancesOf(run, plan)] }
}

/** Returns the reasons against a run that don't depend on its timing: failures of the lab, and traffic beside it. */
export function disturbancesOf(run: TimedRun, plan: Plan): Text[] {
  const instruments = run.events.filter((event) => event.kind === 'instrument').map((event) => event.what)
  const leaks = hasFaultsOnLinks(plan)
    ? run.events.filter((event) => event.kind === 'leak').map((event) => event.what)
    : []
  const all = [...instruments, ...leaks, ...(run.closing?.invalid ?? [])]
  return [...new Map(all.map((text) => [String(text), text])).values()]
}

/** Whether the result depends on links between nodes being slower or cut. */
function hasFaultsOnLinks(plan: Plan): boolean {
  const { cluster, timeline } = plan
  return (
    !has(plan, 'load') ||
    cluster.network.latencyMs > 0 ||
    timeline.some(({ fault, values }) => faultOf(fault).family === 'network' && values['path'] !== 'client')
  )
}

function gate(name: GateName, measured: number | null, limit: number): FidelityGate {
  return {
    gate: name,
    measured,
    limit,
    unit: name === 'not_sent' ? 'requests' : 'ms',
    passed: measured === null || measured <= limit,
  }
}

const say = message.judging.invalid

const problems: Record<GateName, { says(measured: number, limit: number): Message; remedy: Message }> = {
  send_lag: { says: say.sentLate, remedy: say.calm },
  not_sent: { says: say.notSent, remedy: say.lowerRate },
  generator_stall: { says: say.generatorStalled, remedy: say.calm },
  engine_stall: { says: say.engineStalled, remedy: say.calm },
  link_stall: { says: say.linksStalled, remedy: say.calm },
  host_suspended: { says: say.suspended, remedy: say.keepAwake },
}

/** Says when requests were not sent, so that the rest of the run can still be used; empty if that was not recorded. */
function whenNotSent({ intervals }: TimedRun): Message[] {
  const seconds = intervals
    .filter(({ intended, ok, fail, unknown }) => intended > ok + fail + unknown)
    .map(({ second }) => second)
  return seconds.length === 0 ? [] : [say.notSentBetween(Math.min(...seconds), Math.max(...seconds) + 1)]
}

/**
 * Returns the share of requests that may be later than the limit: 1 %, or in a short run the share that one permitted
 * stall delays.
 */
function lateShareMax({ measured }: TimedRun): number {
  return Math.min(0.5, Math.max(0.01, STALL_LIMIT_MS / lengthMs(measured)))
}

/** Uses the generator's own histograms of the measured time. Without them, uses the requests. */
function sendLagMs({ intervals, measured, requests }: TimedRun, share: number): number | null {
  const covered = intervals.filter(
    ({ second }) => (second + 1) * 1_000 > measured.fromMs && second * 1_000 < measured.toMs,
  )
  const lagUs = mergeHistograms(covered.map((interval) => interval.sendLagHistogram)).quantile(share)
  if (lagUs !== null) return lagUs / 1e3
  return quantile(ascending(requestsIn(requests, measured).map((request) => request.sendLagMs)), share)
}

/**
 * Returns the longest stall of a process while load ran; null without a sample. Other stalls disturb no measurement.
 */
function stallMsMax(run: TimedRun, process: string, fromMs: number): number | null {
  let longest: number | null = null
  for (const sample of run.labSamples) {
    if (
      sample.process === process &&
      sample.loopLagMsMax !== null &&
      sample.atMs >= fromMs &&
      isDuringLoad(sample, run)
    )
      longest = Math.max(longest ?? 0, sample.loopLagMsMax)
  }
  return longest
}

/** Returns the largest change between two samples of the clocks' difference, while load ran; null without samples. */
function suspendedMsMax(run: TimedRun): number | null {
  return skewChanges(run).reduce<number | null>((longest, { ms }) => Math.max(longest ?? 0, ms), null)
}

/** A time in which the lab did nothing, and the sample that reports it. */
interface Stall {
  atMs: number
  ms: number
}

function skewChanges(run: TimedRun): Stall[] {
  const samples = run.labSamples.filter(({ skewMs }) => skewMs !== undefined)
  return samples.flatMap((sample, i) =>
    i > 0 && isDuringLoad(sample, run)
      ? { atMs: sample.atMs, ms: Math.abs(sample.skewMs! - samples[i - 1]!.skewMs!) }
      : [],
  )
}

/** Returns the stalls of the lab's processes and of the host that exceed their limits. */
export function stallsOf(run: TimedRun): Stall[] {
  const isGated = (process: string): boolean =>
    process === 'engine' || process === 'generator' || FORWARDER.test(process)
  const stalls = run.labSamples.flatMap(({ process, atMs, loopLagMsMax: ms }) =>
    ms !== null && ms > STALL_LIMIT_MS && isGated(process) ? { atMs, ms } : [],
  )
  return [...stalls, ...skewChanges(run).filter(({ ms }) => ms > SUSPENDED_LIMIT_MS)]
}

const isDuringLoad = ({ atMs }: TimedLabSample, { hasLoad, horizonMs }: TimedRun): boolean =>
  hasLoad && atMs >= 0 && atMs <= horizonMs
