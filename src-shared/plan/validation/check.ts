/**
 * Checks that the parts of a plan fit together. A rule is skipped if one of the parts it compares already has an error,
 * so that one mistake is reported once.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { descriptionFor, type Systems } from '../../descriptions/in-plan'
import { checkProcesses } from './processes'
import { has } from '../capabilities'
import { ruleName, whyBlind } from '../expectations/alert-rules'
import { metrics } from '../expectations/metrics'
import { faultOf } from '../faults'
import { clientToxics } from '../faults/proxy-calls'
import type { AlertRule, Plan, PlanSystem, Slo } from '../plan'
import { nearestWord } from '../../yaml/nearest'
import type { EntryPaths, Source } from '../../yaml/source'
import { formatDuration } from '../../yaml/units'
import { openText } from '../sections/open-phase'
import { votersOf } from '../targets/outage'
import { checkSame } from '../targets/same'
import {
  faultDurationMs,
  faultTimes,
  holdMsOf,
  longestElectionTimeoutMs,
  phaseTimes,
  planDurationMs,
  RECOVERY_MARGIN_MS,
} from '../time/phases'
import { FAULTS_MAX, MONKEY, unfold } from '../time/unfold'
import { checkUntilRecovered, dependsOnLength } from '../time/until-recovered'
import { checkUntilSteady } from '../time/until-steady'
import { longestRoundTripMs } from '../topology/base-network'
import { checkDrops } from '../topology/drops'
import { checkBlastRadius, excess, worstMoments } from './blast-radius'
import { checkCapacity } from './capacity'
import { checkDeployments } from './deployments'
import { checkDescribed } from './described'
import { checkEtcd } from './etcd'
import { checkHypothesis } from './hypothesis'
import { checkLiveConditions } from './live-conditions'
import { checkMembers } from './member-changes'
import { checkNeeds } from './needs'
import { checkOverlaps, clashes, clashMessage } from './overlap'
import { checkRunLength } from './run-length'
import { checkServices } from './service-checks'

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
  checkUntilSteady(plan, entryPaths, source)
  checkUntilRecovered(plan, entryPaths, source)
  const description = descriptionFor(plan, systems)
  checkFollowing(plan, source)
  checkProcesses(plan, entryPaths, source, description)
  checkDrops(plan, entryPaths, source)
  OWN_CHECKS[plan.cluster.system]?.(plan, source, description)
  checkNeeds(plan, entryPaths, source, description?.name ?? plan.cluster.described?.reference ?? plan.cluster.system)
  if (has(plan, 'services')) checkServices(plan, entryPaths, source, description)
  checkDeployments(plan, entryPaths, source, description)
  checkHypothesis(plan, source)
}

/** What a system accepts in `cluster` and `load`, apart from its capabilities. */
const OWN_CHECKS: Partial<Record<PlanSystem, typeof checkDescribed>> = { etcd: checkEtcd, described: checkDescribed }

/** Clients of a Raft cluster needn't be told the leader: a node either names it or passes their requests on. */
function checkFollowing(plan: Plan, source: Source): void {
  if (!has(plan, 'raft') || !plan.loads.some(({ client }) => client.followLeader)) return
  const { ownFollowsLeader, etcdServesAll } = message.planChecks.system
  source.error('load.client.followLeader', has(plan, 'redirects') ? ownFollowsLeader : etcdServesAll, null)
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
      message.planChecks.timers.heartbeatTooLong(formatDuration(heartbeatMs), formatDuration(shortest)),
      formatDuration(Math.max(1, Math.floor(shortest / 3))),
    )
  }
  if (shortest === electionTimeoutMs[1] && votersOf(plan.cluster.nodes).length > 1) {
    source.warn(
      'cluster.raft.electionTimeout',
      message.planChecks.timers.sameTimeout,
      `[${formatDuration(shortest)}, ${formatDuration(2 * shortest)}]`,
    )
  }
  const delayMs = longestRoundTripMs(plan, votersOf(plan.cluster.nodes))
  const where = plan.zones.length > 0 ? 'zones' : 'cluster.network.latency'
  if (delayMs >= shortest && !['cluster.network', 'cluster.nodes', 'zones'].some((path) => source.isBroken(path))) {
    source.warn(where, message.planChecks.timers.tripTooLong(formatDuration(delayMs), formatDuration(shortest)))
  }
  if (requestTimeoutMs <= longestMs) {
    source.warn('cluster.raft.requestTimeout', message.planChecks.timers.requestTimeoutTooShort)
  }
}

/** Checks settings of timers and reads that contradict each other or have no effect. */
function checkStrategies(plan: Plan, source: Source): void {
  if (source.isBroken('cluster.raft')) return
  const { heartbeatMs, electionTimeoutMs, timers, reads, checkQuorum, preVote } = plan.cluster.raft
  if (reads === 'lease' && !checkQuorum) {
    source.error('cluster.raft.reads', message.planChecks.timers.leaseNeedsQuorum, 'linearizable')
  }
  if (timers.kind === 'adaptive' && timers.ceilingMs < 2 * timers.floorMs) {
    const path = 'cluster.raft.timers.adaptive.ceiling'
    const why = message.planChecks.timers.ceilingBelowFloors(
      formatDuration(timers.ceilingMs),
      formatDuration(timers.floorMs),
    )
    source.error(path, why, formatDuration(2 * timers.floorMs))
  } else if (timers.kind === 'adaptive' && timers.ceilingMs < 6 * heartbeatMs) {
    const why = message.planChecks.timers.ceilingBelowHeartbeats(formatDuration(heartbeatMs))
    source.error('cluster.raft.timers.adaptive.ceiling', why, formatDuration(6 * heartbeatMs))
  }
  if (timers.kind !== 'backoff') return
  const path = 'cluster.raft.timers.backoff.maxProbe'
  if (timers.maxProbeMs < heartbeatMs) {
    source.error(
      path,
      message.planChecks.timers.probeTooShort(formatDuration(timers.maxProbeMs), formatDuration(heartbeatMs)),
      formatDuration(10 * heartbeatMs),
    )
  } else if (!preVote && timers.maxProbeMs > electionTimeoutMs[0] / 2) {
    source.warn(path, message.planChecks.timers.probeLimited(formatDuration(electionTimeoutMs[0] / 2)))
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
  source.error('observe.every', message.planChecks.timers.reportsTooRare(formatDuration(observe.everyMs), most), most)
}

function checkClient(plan: Plan, source: Source): void {
  if (!has(plan, 'request-timeout') || source.isBroken('load') || source.isBroken('cluster.raft.requestTimeout')) return
  const readTimeoutMs = Math.min(...plan.loads.map(({ client }) => client.readTimeoutMs))
  const { requestTimeoutMs } = plan.cluster.raft
  if (readTimeoutMs > requestTimeoutMs) return
  source.warn(
    'load.client.readTimeout',
    message.planChecks.timers.readTimeoutTooShort(formatDuration(readTimeoutMs), formatDuration(requestTimeoutMs)),
    formatDuration(requestTimeoutMs + 1000),
  )
}

function checkRecoveryPhase(plan: Plan, source: Source): void {
  if (source.isBroken('phases') || source.isBroken('cluster.raft')) return
  if (plan.timeline.length === 0 && !plan.monkey && !source.isBroken('timeline')) return
  // Where no quorum has to form again, the time is needed only to measure recovery.
  if (!has(plan, 'quorum') && !plan.expect.some(({ metric }) => metric.startsWith('recovery'))) return
  const holdMs = holdMsOf(plan)
  const neededMs = holdMs + RECOVERY_MARGIN_MS
  if (plan.phases.recoveryMs >= neededMs) return
  source.error(
    'phases.recovery',
    message.planChecks.timeline.recoveryTooShort(
      formatDuration(plan.phases.recoveryMs),
      formatDuration(neededMs),
      formatDuration(holdMs),
    ),
    plan.phases.untilRecovered ? openText('recovery', formatDuration(neededMs)) : formatDuration(neededMs),
  )
}

function checkEntryTimes(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (source.isBroken('phases')) return
  const holdMs = holdMsOf(plan)
  const endMs = planDurationMs(plan)
  for (const entry of plan.timeline) {
    const path = entryPaths.get(entry.id)!
    const phase = phaseTimes(plan).find((times) => times.phase === entry.phase)!
    const lengthMs = phase.toMs - phase.fromMs
    const { count, everyMs, spreadMs } = entry.repeat ?? { count: 1, everyMs: 0, spreadMs: 0 }
    const lastAtMs = entry.atMs + (count - 1) * everyMs + spreadMs
    const name = count > 1 ? message.planChecks.timeline.lastOf(count, entry.id) : entry.id
    if (lastAtMs >= lengthMs) {
      source.error(
        `${path}.${count > 1 ? 'repeat' : 'at'}`,
        message.planChecks.timeline.beginsAfterPhase(
          name,
          spreadMs > 0,
          formatDuration(lastAtMs),
          entry.phase,
          formatDuration(lengthMs),
        ),
      )
      continue
    }
    if (entry.forMs === 'end') continue // it lasts until the run ends, so there is no recovery
    if (entry.forMs !== null && lastAtMs + entry.forMs > lengthMs) {
      source.error(
        `${path}.for`,
        message.planChecks.timeline.endsAfterPhase(
          name,
          formatDuration(lastAtMs + entry.forMs),
          entry.phase,
          formatDuration(lengthMs),
        ),
        formatDuration(Math.max(100, lengthMs - lastAtMs)),
      )
      continue
    }
    if (entry.when?.withinMs != null && entry.when.withinMs > lengthMs) {
      source.error(
        `${path}.within`,
        message.planChecks.timeline.phaseLasts(entry.phase, formatDuration(lengthMs)),
        formatDuration(lengthMs),
      )
      continue
    }
    const untilMs = phase.fromMs + (entry.forMs === null || entry.when ? lengthMs : lastAtMs + entry.forMs)
    const leftMs = endMs - untilMs
    if (leftMs < holdMs && !source.isBroken('phases.recovery')) {
      source.warn(
        path,
        message.planChecks.timeline.endsTooLate(
          entry.id,
          leftMs === 0 ? null : formatDuration(leftMs),
          formatDuration(holdMs),
        ),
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
      message.planChecks.timeline.tooShortForEffect(entry.id, formatDuration(neededMs), formatDuration(lastsMs)),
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
    source.error('monkey', message.planChecks.timeline.noRoomForMonkey(plan.monkey.phase))
  }
  if (faults.length > FAULTS_MAX) {
    source.error('timeline', message.planChecks.timeline.tooMany(faults.length, FAULTS_MAX))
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
      source.error(`${entryPaths.get(id)!}.id`, message.planChecks.timeline.toxicName(id, faults.get(id)!))
  }
}

function checkJudging(plan: Plan, source: Source): void {
  const names = new Set<string>()
  // After a wrong entry was left out, the others have other indexes than in the text.
  if (['slos', 'guards', 'expect'].some((path) => source.isBroken(path))) return
  plan.slos.forEach((slo, index) => {
    if (names.has(slo.name)) source.error(`slos[${index}].name`, message.planChecks.expect.objectiveTwice(slo.name))
    names.add(slo.name)
  })
  plan.expect.forEach((expectation, index) => {
    if (
      (expectation.metric.startsWith('recovery') || expectation.metric === 'caught_up') &&
      plan.timeline.length === 0 &&
      !plan.monkey &&
      !['timeline', 'cluster.nodes'].some((path) => source.isBroken(path))
    ) {
      source.error(`expect[${index}].metric`, message.planChecks.expect.nothingToRecoverFrom)
    }
    if (expectation.slo !== null && !names.has(expectation.slo)) {
      source.error(
        `expect[${index}].slo`,
        message.planChecks.expect.unknownObjective(expectation.slo),
        nearestWord(expectation.slo, [...names]),
      )
    }
    if (expectation.phase !== null && !source.isBroken('phases') && plan.phases[`${expectation.phase}Ms`] === 0) {
      source.error(`expect[${index}].phase`, message.planChecks.expect.emptyPhase(expectation.phase))
    }
  })
  if (!['phases', 'timeline'].some((path) => source.isBroken(path))) checkScopes(plan, source)
  if (plan.expect.length === 0 && !source.hasErrors()) source.warn('expect', message.planChecks.expect.none)
}

/**
 * Warns about ratios and percentiles of a fault that also cover the time after it, because every good request there
 * improves them.
 */
function checkScopes(plan: Plan, source: Source): void {
  const faults = unfold(plan, plan.seed).map((spec) => ({ entry: spec.entry, ...faultTimes(spec, plan) }))
  plan.expect.forEach(({ metric, fault, during }, index) => {
    if (fault === null || during !== null || !metrics[metric].isDiluted) return
    if (dependsOnLength({ metric, fault, during, phase: null }, plan)) return // it has a warning of its own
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
      message.planChecks.expect.dilutedByRecovery(metric, fault, formatDuration(longestMs)),
      'during: fault',
    )
  })
}

/** Reports alert rules of the plan that can never fire. The default rules are not checked. */
export function checkAlerts(plan: Plan, source: Source): void {
  if (['phases', 'load', 'slos', 'alerts'].some((path) => source.isBroken(path))) return
  if (plan.alerts !== null && plan.alerts.length > 0 && plan.slos.length === 0) {
    source.error('alerts', message.planChecks.alerts.noObjective)
  }
  plan.slos.forEach((slo, index) => checkRules(slo.alerts ?? [], `slos[${index}].alerts`, slo, plan, source))
  for (const slo of plan.slos) if (slo.alerts === null) checkRules(plan.alerts ?? [], 'alerts', slo, plan, source)
}

function checkRules(rules: readonly AlertRule[], path: string, slo: Slo, plan: Plan, source: Source): void {
  rules.forEach((rule, index) => {
    const isTold = rules.slice(0, index).some((other) => ruleName(other) === ruleName(rule))
    if (isTold) source.error(`${path}[${index}]`, message.planChecks.alerts.twice(ruleName(rule)))
    const blind = whyBlind(rule, slo, plan)
    if (blind === null) return
    const why = message.planChecks.alerts.blind(ruleName(rule), slo.name, blind.isCertain, blind.why)
    if (blind.isCertain) source.error(`${path}[${index}]`, why)
    else source.warn(`${path}[${index}]`, why)
  })
}

/**
 * Checks a valid plan with another seed, which may change when its faults begin.
 *
 * @returns sentences; none = the plan can run with this seed
 */
export function problemsWithSeed(plan: Plan, seed: number): Message[] {
  const faults = unfold(plan, seed)
  const certain = clashes(plan, faults).filter(({ clash }) => clash === 'certain')
  const worst = worstMoments(plan, faults).find((moment) => moment.out > plan.blastRadius.nodes)
  return [...certain.map(({ later, earlier }) => clashMessage(later, earlier)), ...(worst ? [excess(worst, plan)] : [])]
}
