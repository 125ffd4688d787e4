/** Decides what a plan needs of a running system, and whether a run can use the system of the run before it. */
import { has } from '@shared/plan/capabilities'
import { faultOf } from '@shared/plan/faults'
import { groupNames } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { longestDurationMs } from '@shared/plan/time/phases'
import { baseToxics } from '@shared/plan/topology/base-network'
import { pathsThatHang, pathsWithOwnAddresses } from '@shared/plan/topology/drops'
import type { Report } from '@shared/run/report'
import { addressOf } from '@shared/descriptions/checks/check'
import type { DescribedClient } from '@shared/descriptions/client/client'
import type { NamedWorkload } from '@shared/descriptions/named/request'
import { verdictsIn } from '@shared/run/figures/data-checks'
import type { FaultFamily } from '@shared/vocabulary/runs'
import { shortestValueBytesOf } from '../load/schedule'
import { type ClusterSettings, monitoringOf } from '../cluster/system'
import { loadSuffix } from './generator'

/** Set to 1, a run is a control: nothing of the lab is between nodes and clients, so faults on links fail. */
export const DIRECT_ENV = 'FAULTLINE_DIRECT'

/** The faults whose undo restores the system. The others change members, clocks, disks or memory. */
const REVERSIBLE: readonly FaultFamily[] = ['network', 'process', 'traffic']
/** No later run on a system gets one of these values again. */
const UNIQUE = ['uuid', 'counter', 'run']

/** @param isPlayground any fault may come, so all links that can hang get a relay */
export function clusterSettingsOf(plan: Plan, isPlayground = false): Omit<ClusterSettings, 'system'> {
  const { nodes, services, raft } = plan.cluster
  return {
    nodes,
    services,
    raft,
    baseToxics: baseToxics(plan),
    groups: groupNames(plan),
    direct: process.env[DIRECT_ENV] === '1',
    relayed: isPlayground ? pathsWithOwnAddresses(plan) : pathsThatHang(plan),
    ...(plan.callByCall && { followsCommits: true }),
    reportEveryMs: plan.observe.everyMs,
    ...monitoringOf(plan),
  }
}

/** Whether a run of `next` can use the system that was started for `first`, and so also its calibration. */
export function isSameSystem(first: Plan, next: Plan): boolean {
  const identityOf = (plan: Plan): string => {
    const { relayed: _, ...settings } = clusterSettingsOf(plan)
    return JSON.stringify([settings, plan.cluster, plan.workload, plan.loads.map(({ mix }) => mix)])
  }
  // Between services, the taps let new connections hang on every link.
  const hasRelays = has(next, 'services') || pathsThatHang(next).every((path) => pathsThatHang(first).includes(path))
  return hasRelays && identityOf(first) === identityOf(next)
}

/** Whether a run of this plan can share its system with other runs. It has to see that the system is steady at both ends. */
export function canShareSystem(plan: Plan): boolean {
  const { phases, timeline, monkey, traces } = plan
  const isWatched = has(plan, 'load') && phases.steadyWithinMs !== undefined && phases.untilRecovered === true
  return isWatched && !monkey && !traces && timeline.every(({ fault }) => REVERSIBLE.includes(faultOf(fault).family))
}

/**
 * Whether a run of `next` can be told from the earlier runs on its system: by the ids of its faults, which name toxics
 * and counts, and by the data that it writes.
 */
export function repeatsNothing(earlier: readonly Plan[], next: Plan, described?: DescribedClient): boolean {
  const usedIds = new Set(earlier.flatMap(({ timeline }) => timeline.map(({ id }) => id)))
  if (next.timeline.some(({ id }) => usedIds.has(id))) return false
  if (described?.kind === 'named') return countsOwnRows(described)
  const markBytes = loadSuffix(earlier.length + 1).length
  return next.loads.every(
    (load) => load.valueSizeBytes >= shortestValueBytesOf(load, longestDurationMs(next)) + markBytes,
  )
}

/** A check that counts the rows of a key or of a list's value would also count those that earlier runs have written. */
function countsOwnRows({ checks = [], requests }: NamedWorkload): boolean {
  return checks.every((check) => {
    if (check.kind !== 'one-row') return true
    const { keep } = requests.find(({ name }) => name === check.each)!
    const isIssued = (name: string): boolean => Object.hasOwn(keep, name) && keep[name]!.kind !== 'sent'
    return addressOf(check.asks).some((name) => UNIQUE.includes(name) || isIssued(name))
  })
}

/** Whether the system served a run's load well until its faults began. */
const wasGoodAtFirst = ({ warm_up, bad_baseline }: Report): boolean =>
  warm_up?.end === 'steady' && bad_baseline !== true

/** Whether a run has found the system of an earlier one in a bad state. It then says nothing about its own faults. */
export const isFalseStart = (report: Report): boolean =>
  report.continues !== undefined &&
  report.end !== 'CANCELED' &&
  (!wasGoodAtFirst(report) || report.warm_up?.overload !== undefined)

/** Whether a run has shown that its system is as good as before: it has recovered, and its data is whole. */
export function leavesSystemFit(report: Report): boolean {
  const { end, valid, ended_early, expectations, lost_writes = 0, checks = [] } = report
  const hasRecovered = ended_early !== undefined && wasGoodAtFirst(report)
  // A check that nobody has declared is often unknown, and counts only if the plan expects it.
  const isDoubtful = ({ name, verdict, implied }: (typeof checks)[number]): boolean =>
    verdict === 'violated' || (verdict === 'unknown' && (!implied || expectations.some(({ check }) => check === name)))
  const isWhole =
    lost_writes === 0 && !checks.some(isDoubtful) && verdictsIn(report).every(([, { verdict }]) => verdict === 'ok')
  return end === 'COMPLETED' && valid && hasRecovered && isWhole && !isFalseStart(report)
}
