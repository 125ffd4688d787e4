/**
 * Checks that the parts of a plan fit together. A rule is skipped if one of the parts it compares already has an error,
 * so that one mistake is reported once.
 */
import { descriptionFor, type Systems } from '../system/in-plan'
import { checkProcesses } from '../system/processes'
import { ruleName, whyBlind } from './alert-rules'
import { longestRoundTripMs } from './base-network'
import { checkBlastRadius, excess, worstMoments } from './blast-radius'
import { checkCapacity } from './capacity'
import { metrics } from './metrics'
import { checkDescribed } from './described'
import { checkDrops } from './drops'
import { checkEtcd } from './etcd'
import { faultOf } from './faults'
import { clientToxics } from './faults/proxy-calls'
import { checkLiveConditions } from './live-conditions'
import { checkMembers } from './member-changes'
import { nearestWord } from './nearest'
import { votersOf } from './outage'
import { checkOverlaps, clashes, clashMessage } from './overlap'
import {
  faultDurationMs,
  faultTimes,
  longestElectionTimeoutMs,
  phaseTimes,
  planDurationMs,
  RECOVERY_MARGIN_MS,
  recoveryHoldMs,
} from './phases'
import type { AlertRule, Plan, Slo } from './plan'
import { checkRunLength } from './run-length'
import { checkSame } from './same'
import type { EntryPaths, Source } from './source'
import { FAULTS_MAX, MONKEY, unfold } from './unfold'
import { formatDuration } from './units'

export function checkPlan(
  plan: Plan,
  entryPaths: EntryPaths,
  source: Source,
  { capacityPerS, systems }: { capacityPerS: number; systems: Systems },
): void {
  checkTimers(plan, source)
  checkStrategies(plan, source)
  checkClient(plan, source)
  checkRecoveryPhase(plan, source)
  checkEntryTimes(plan, entryPaths, source)
  checkDurations(plan, entryPaths, source)
  checkNames(plan, entryPaths, source)
  checkSame(plan, entryPaths, source)
  checkTogether(plan, entryPaths, source)
  checkJudging(plan, source)
  checkLiveConditions(plan, entryPaths, source)
  checkAlerts(plan, source)
  checkObserve(plan, source)
  checkCapacity(plan, entryPaths, source, capacityPerS)
  checkRunLength(plan, source)
  checkSystem(plan, entryPaths, source)
  checkProcesses(plan, entryPaths, source, descriptionFor(plan, systems))
  checkDrops(plan, entryPaths, source)
  if (plan.cluster.system === 'etcd') checkEtcd(plan, entryPaths, source)
  if (plan.cluster.system === 'described') checkDescribed(plan, entryPaths, source, descriptionFor(plan, systems))
}

function checkSystem({ cluster, loads, timeline, monkey }: Plan, entryPaths: EntryPaths, source: Source): void {
  if (cluster.system !== 'described' && loads.some(({ client }) => client.followLeader))
    source.error(
      'load.client.followLeader',
      cluster.system === 'etcd'
        ? 'every member of etcd serves clients'
        : "clients of Faultline's own nodes always follow the leader",
      null,
    )
  const entries = [
    ...timeline.map(({ id, fault }) => ({ fault, path: `${entryPaths.get(id)!}.fault` })),
    ...(monkey?.faults ?? []).map(({ fault }) => ({ fault, path: MONKEY })),
  ]
  for (const { fault, path } of entries) {
    const { onlyOn } = faultOf(fault)
    if (onlyOn === null || onlyOn === cluster.system) continue
    if (onlyOn === 'described')
      source.error(path, `${fault} is for a system that a file describes, and the cluster runs another one`, 'add-node')
    else
      source.error(
        path,
        `${fault} is an operation of ${onlyOn}, and the cluster runs another system`,
        `cluster.system: ${onlyOn}`,
      )
  }
}

/** Two heartbeats have to fit into the shortest election timeout. Otherwise a single late one starts an election. */
function checkTimers(plan: Plan, source: Source): void {
  if (source.isBroken('cluster.raft')) return
  const { heartbeatMs, electionTimeoutMs, requestTimeoutMs } = plan.cluster.raft
  const longestMs = longestElectionTimeoutMs(plan.cluster.raft)
  const shortest = electionTimeoutMs[0]
  if (2 * heartbeatMs > shortest) {
    source.error(
      'cluster.raft.heartbeat',
      `heartbeat ${formatDuration(heartbeatMs)} is more than half the shortest election timeout (${formatDuration(shortest)}): followers would campaign against a healthy leader`,
      formatDuration(Math.max(1, Math.floor(shortest / 3))),
    )
  }
  if (shortest === electionTimeoutMs[1] && votersOf(plan.cluster.nodes).length > 1) {
    source.warn(
      'cluster.raft.electionTimeout',
      'all nodes have the same election timeout, so votes will split',
      `[${formatDuration(shortest)}, ${formatDuration(2 * shortest)}]`,
    )
  }
  const delayMs = longestRoundTripMs(plan, votersOf(plan.cluster.nodes))
  const where = plan.zones.length > 0 ? 'zones' : 'cluster.network.latency'
  if (delayMs >= shortest && !['cluster.network', 'cluster.nodes', 'zones'].some((path) => source.isBroken(path))) {
    source.warn(
      where,
      `a round trip takes up to ${formatDuration(delayMs)}, longer than the shortest election timeout (${formatDuration(shortest)}): expect elections without a fault`,
    )
  }
  if (requestTimeoutMs <= longestMs) {
    source.warn(
      'cluster.raft.requestTimeout',
      'requestTimeout is not longer than the longest election timeout, so requests fail during an election',
    )
  }
}

/** Checks settings of timers and reads that contradict each other or have no effect. */
function checkStrategies(plan: Plan, source: Source): void {
  if (source.isBroken('cluster.raft')) return
  const { heartbeatMs, electionTimeoutMs, timers, reads, checkQuorum, preVote } = plan.cluster.raft
  if (reads === 'lease' && !checkQuorum) {
    source.error(
      'cluster.raft.reads',
      'lease reads need checkQuorum: true, because a lease ends when the leader loses its quorum',
      'linearizable',
    )
  }
  if (timers.kind === 'adaptive' && timers.ceilingMs < 2 * timers.floorMs) {
    const path = 'cluster.raft.timers.adaptive.ceiling'
    const message = `the ceiling of ${formatDuration(timers.ceilingMs)} has to be at least twice the floor of ${formatDuration(timers.floorMs)}, as the longest election timeout is twice the shortest`
    source.error(path, message, formatDuration(2 * timers.floorMs))
  } else if (timers.kind === 'adaptive' && timers.ceilingMs < 6 * heartbeatMs) {
    const message = `the ceiling has to be at least six heartbeats of ${formatDuration(heartbeatMs)}: three have to fit into the shortest election timeout, which is half the ceiling`
    source.error('cluster.raft.timers.adaptive.ceiling', message, formatDuration(6 * heartbeatMs))
  }
  if (timers.kind !== 'backoff') return
  const path = 'cluster.raft.timers.backoff.maxProbe'
  if (timers.maxProbeMs < heartbeatMs) {
    source.error(
      path,
      `maxProbe ${formatDuration(timers.maxProbeMs)} is shorter than the heartbeat interval, ${formatDuration(heartbeatMs)}`,
      formatDuration(10 * heartbeatMs),
    )
  } else if (!preVote && timers.maxProbeMs > electionTimeoutMs[0] / 2) {
    source.warn(
      path,
      `without preVote, the interval is limited to half the shortest election timeout (${formatDuration(electionTimeoutMs[0] / 2)}), so this value has no effect`,
    )
  }
}

/**
 * The effect of a fault is measured by comparing the nodes' reports before and during it, so they must be frequent
 * enough.
 */
const REPORT_EVERY_MS_MAX = 1_000

function checkObserve({ observe, timeline, monkey }: Plan, source: Source): void {
  if (observe.everyMs <= REPORT_EVERY_MS_MAX || (timeline.length === 0 && !monkey)) return
  const most = formatDuration(REPORT_EVERY_MS_MAX)
  source.error(
    'observe.every',
    `reports every ${formatDuration(observe.everyMs)} are too rare to measure the effect of faults: use at most ${most}`,
    most,
  )
}

function checkClient(plan: Plan, source: Source): void {
  if (plan.cluster.system !== 'faultline' || source.isBroken('load') || source.isBroken('cluster.raft.requestTimeout'))
    return
  const readTimeoutMs = Math.min(...plan.loads.map(({ client }) => client.readTimeoutMs))
  const { requestTimeoutMs } = plan.cluster.raft
  if (readTimeoutMs > requestTimeoutMs) return
  source.warn(
    'load.client.readTimeout',
    `readTimeout ${formatDuration(readTimeoutMs)} is not longer than requestTimeout ${formatDuration(requestTimeoutMs)}: clients give up before a node can report a timeout`,
    formatDuration(requestTimeoutMs + 1000),
  )
}

function checkRecoveryPhase(plan: Plan, source: Source): void {
  if (source.isBroken('phases') || source.isBroken('cluster.raft')) return
  if (plan.timeline.length === 0 && !plan.monkey && !source.isBroken('timeline')) return
  const holdMs = recoveryHoldMs(longestElectionTimeoutMs(plan.cluster.raft))
  const neededMs = holdMs + RECOVERY_MARGIN_MS
  if (plan.phases.recoveryMs >= neededMs) return
  source.error(
    'phases.recovery',
    `recovery ${formatDuration(plan.phases.recoveryMs)} is shorter than ${formatDuration(neededMs)}: service has to work for ${formatDuration(holdMs)} to count as recovered, and recovery itself takes time`,
    formatDuration(neededMs),
  )
}

function checkEntryTimes(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (source.isBroken('phases')) return
  const holdMs = recoveryHoldMs(longestElectionTimeoutMs(plan.cluster.raft))
  const endMs = planDurationMs(plan)
  for (const entry of plan.timeline) {
    const path = entryPaths.get(entry.id)!
    const phase = phaseTimes(plan).find((times) => times.phase === entry.phase)!
    const lengthMs = phase.toMs - phase.fromMs
    const { count, everyMs, spreadMs } = entry.repeat ?? { count: 1, everyMs: 0, spreadMs: 0 }
    const lastAtMs = entry.atMs + (count - 1) * everyMs + spreadMs
    const name = count > 1 ? `the last of ${count} ${entry.id}` : entry.id
    const begins = spreadMs > 0 ? 'begins as late as' : 'begins at'
    if (lastAtMs >= lengthMs) {
      source.error(
        `${path}.${count > 1 ? 'repeat' : 'at'}`,
        `${name} ${begins} ${formatDuration(lastAtMs)}, and the phase ${entry.phase} lasts ${formatDuration(lengthMs)}`,
      )
      continue
    }
    if (entry.forMs === 'end') continue // it lasts until the run ends, so there is no recovery
    if (entry.forMs !== null && lastAtMs + entry.forMs > lengthMs) {
      source.error(
        `${path}.for`,
        `${name} ends ${formatDuration(lastAtMs + entry.forMs)} into the phase ${entry.phase}, which lasts ${formatDuration(lengthMs)}`,
        formatDuration(Math.max(100, lengthMs - lastAtMs)),
      )
      continue
    }
    if (entry.when?.withinMs != null && entry.when.withinMs > lengthMs) {
      source.error(
        `${path}.within`,
        `the phase ${entry.phase} lasts ${formatDuration(lengthMs)}`,
        formatDuration(lengthMs),
      )
      continue
    }
    const untilMs = phase.fromMs + (entry.forMs === null || entry.when ? lengthMs : lastAtMs + entry.forMs)
    const leftMs = endMs - untilMs
    if (leftMs < holdMs && !source.isBroken('phases.recovery')) {
      source.warn(
        path,
        `${entry.id} ends ${leftMs === 0 ? 'with the run' : `${formatDuration(leftMs)} before the run`}, but service has to work for ${formatDuration(holdMs)} to count as recovered`,
      )
    }
  }
}

/**
 * Warns about faults that end before they have their full effect. For example, the end of a fault releases delayed
 * traffic.
 */
function checkDurations(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (source.isBroken('phases')) return
  for (const entry of plan.timeline) {
    const [neededMs, lastsMs] = [faultOf(entry.fault).fullAfterMs(entry.values), faultDurationMs(entry, plan)]
    if (neededMs <= lastsMs) continue
    source.warn(
      `${entryPaths.get(entry.id)!}.for`,
      `${entry.id} needs ${formatDuration(neededMs)} for its full effect, but lasts only ${formatDuration(lastsMs)}`,
      formatDuration(2 * neededMs),
    )
  }
}

/**
 * Checks faults that overlap. When they begin may depend on the seed, so `problemsWithSeed` repeats this for another
 * seed.
 */
function checkTogether(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  const faults = unfold(plan, plan.seed)
  if (
    plan.monkey &&
    !source.isBroken('phases') &&
    !source.isBroken('monkey') &&
    !faults.some(({ entry }) => entry === MONKEY)
  ) {
    source.error('monkey', `the phase ${plan.monkey.phase} is too short for a gap and a fault`)
  }
  if (faults.length > FAULTS_MAX) {
    source.error('timeline', `the timeline has ${faults.length} faults, and the maximum is ${FAULTS_MAX}`)
    return
  }
  checkOverlaps(plan, faults, entryPaths, source)
  checkBlastRadius(plan, faults, entryPaths, source)
  checkMembers(plan, entryPaths, source)
}

/** Reports ids that equal the name of another fault's toxic. Toxics are named after the id of their fault. */
function checkNames(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  const faults = new Map(
    plan.timeline.flatMap(({ id }) => Object.values(clientToxics(id)).map((toxic) => [toxic, id] as const)),
  )
  for (const { id } of plan.timeline) {
    if (faults.has(id))
      source.error(`${entryPaths.get(id)!}.id`, `"${id}" is the name of a toxic of "${faults.get(id)}"`)
  }
}

function checkJudging(plan: Plan, source: Source): void {
  const names = new Set<string>()
  // After a wrong entry was left out, the others have other indexes than in the text.
  if (['slos', 'guards', 'expect'].some((path) => source.isBroken(path))) return
  plan.slos.forEach((slo, index) => {
    if (names.has(slo.name)) source.error(`slos[${index}].name`, `there are two objectives "${slo.name}"`)
    names.add(slo.name)
  })
  plan.expect.forEach((expectation, index) => {
    if (
      (expectation.metric.startsWith('recovery') || expectation.metric === 'caught_up') &&
      plan.timeline.length === 0 &&
      !plan.monkey &&
      !['timeline', 'cluster.nodes'].some((path) => source.isBroken(path))
    ) {
      source.error(`expect[${index}].metric`, 'there is no fault to recover from, because the timeline is empty')
    }
    if (expectation.slo !== null && !names.has(expectation.slo)) {
      source.error(
        `expect[${index}].slo`,
        `there is no objective "${expectation.slo}"`,
        nearestWord(expectation.slo, [...names]),
      )
    }
    if (expectation.phase !== null && !source.isBroken('phases') && plan.phases[`${expectation.phase}Ms`] === 0) {
      source.error(`expect[${index}].phase`, `the phase ${expectation.phase} has no length`)
    }
  })
  if (!['phases', 'timeline'].some((path) => source.isBroken(path))) checkScopes(plan, source)
  if (plan.expect.length === 0 && !source.hasErrors())
    source.warn('expect', 'the plan has no expectations, so the verdict will be INCONCLUSIVE')
}

/**
 * Warns about ratios and percentiles of a fault that also cover the time after it, because every good request there
 * improves them.
 */
function checkScopes(plan: Plan, source: Source): void {
  const faults = unfold(plan, plan.seed).map((spec) => ({ entry: spec.entry, ...faultTimes(spec, plan) }))
  plan.expect.forEach(({ metric, fault, during }, index) => {
    if (fault === null || during !== null || !metrics[metric].isDiluted) return
    const afterMs = faults
      .filter(({ entry }) => entry === fault)
      .map(({ atMs, untilMs }) => {
        const next = faults.map((other) => other.atMs).filter((ms) => ms > atMs)
        return Math.min(planDurationMs(plan), ...next) - untilMs
      })
    const longestMs = Math.max(0, ...afterMs)
    if (longestMs === 0) return
    source.warn(
      `expect[${index}].fault`,
      `${metric} of ${fault} also covers up to ${formatDuration(longestMs)} after the fault, in which good requests hide its effect: use during: fault for the fault alone`,
      'during: fault',
    )
  })
}

/** Reports alert rules of the plan that can never fire. The default rules are not checked. */
export function checkAlerts(plan: Plan, source: Source): void {
  if (['phases', 'load', 'slos', 'alerts'].some((path) => source.isBroken(path))) return
  if (plan.alerts !== null && plan.alerts.length > 0 && plan.slos.length === 0) {
    source.error('alerts', 'alerts need an objective, and the plan has no slos')
  }
  plan.slos.forEach((slo, index) => checkRules(slo.alerts ?? [], `slos[${index}].alerts`, slo, plan, source))
  for (const slo of plan.slos) if (slo.alerts === null) checkRules(plan.alerts ?? [], 'alerts', slo, plan, source)
}

function checkRules(rules: readonly AlertRule[], path: string, slo: Slo, plan: Plan, source: Source): void {
  rules.forEach((rule, index) => {
    const isTold = rules.slice(0, index).some((other) => ruleName(other) === ruleName(rule))
    if (isTold) source.error(`${path}[${index}]`, `there are two alerts "${ruleName(rule)}"`)
    const blind = whyBlind(rule, slo, plan)
    if (blind === null) return
    const message = `the alert ${ruleName(rule)} ${blind.isCertain ? 'can never fire' : 'will probably not fire'} for ${slo.name}: ${blind.why}`
    if (blind.isCertain) source.error(`${path}[${index}]`, message)
    else source.warn(`${path}[${index}]`, message)
  })
}

/**
 * Checks a valid plan with another seed, which may change when its faults begin.
 *
 * @returns sentences; none = the plan can run with this seed
 */
export function problemsWithSeed(plan: Plan, seed: number): string[] {
  const faults = unfold(plan, seed)
  const certain = clashes(plan, faults).filter(({ clash }) => clash === 'certain')
  const worst = worstMoments(plan, faults).find((moment) => moment.out > plan.blastRadius.nodes)
  return [...certain.map(({ later, earlier }) => clashMessage(later, earlier)), ...(worst ? [excess(worst, plan)] : [])]
}
