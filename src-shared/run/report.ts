/** The results of a run: the public `report.json`, and the model that window, HTML and JSON reports are made from. */
import type { Text } from '../languages/text'
import type { Capability } from '../plan/capabilities'
import { type CheckName, checks } from '../plan/expectations/data-checks'
import type { WithBlindSpots } from './blind-spots'
import type { Debrief } from './drills/drill'
import type { RequestCounts } from './figures/request-counts'
import type { BadRequests } from './figures/bad-requests'
import type { ScoredDiagnosis } from './figures/diagnosis'
import type { Timeouts } from '../timeouts/timeouts'
import type { Effects } from '../call-by-call/effects'
import type { FaultFamily, FaultStage } from '../vocabulary/runs'
import type { CheckResults, Violation } from './figures/data-checks'
import type { Fidelity } from './figures/fidelity'
import type { DegradedReads, Goodput, PoolAdvice } from './figures/goodput'
import type { Aftermath, ErrorCount, ImpactRow, LinkResult, RequestImpact } from './figures/impact'
import type { Interventions } from './figures/interventions'
import type { LatencyMs } from './figures/latency'
import type { ResponseMs } from './figures/response'
import type { FirstStart, ServiceFacts } from './figures/service-facts'
import type { AlertResult, SloResult, TotalAndLongest, UptimeWindow } from './figures/slo'
import type { Calibration, FaultSize } from './records/event'
import type { ProcessLogs } from './records/logs'
import type { WarmUp } from './records/warm-up'
import type { Timeline } from './timeline'

export type RunEnd = 'COMPLETED' | 'CANCELED' | 'ERRORED'
export type Verdict = 'HELD' | 'NOT_HELD' | 'INCONCLUSIVE'

/** `Host.system` of a run that was judged from an imported history. */
export const ELSEWHERE = 'a cluster elsewhere'

/** Whether only the history and the journal of a run are known, and nothing about its nodes and computers. */
export const ranElsewhere = ({ host }: { host: Pick<Host, 'system'> }): boolean => host.system === ELSEWHERE

export interface Host {
  os: string
  cpu: string
  cores: number
  node: string
  toxiproxy: string
  /**
   * the system under test with its version, such as `etcd 3.6.17`; absent in older runs, which had Faultline's own
   * nodes
   */
  system?: string
  raft: string
}

export interface ExpectationResult {
  metric: string
  fault?: string
  during?: string
  phase?: string
  op?: string
  group?: string
  slo?: string
  check?: string
  link?: string
  /** as written in the plan, e.g. ">= 95%" */
  expected: string
  /** ms, ratio 0…1, count, or the word; null = no value */
  observed: number | string | null
  held: boolean | null
  /** for latencies: as in `latency_ms` */
  unanswered?: number
  failed?: number
  /** for latencies and response times: the ratio of the covered requests that failed, 0…1; absent if none did */
  failed_share?: number
  /** for latencies: the percentile falls on a failed request, so `observed` is no measured time */
  on_failure?: true
  /** a lower bound in place of a value, such as for calls if attempts to connect were not seen */
  at_least?: number
  /** for the life cycle of processes: the nodes or links that a value other than 0 comes from */
  places?: string[]
  /** for `recovery.from_heal`: service was back this long before the fault ended, so `observed` is 0 */
  early_ms?: number
  /** the value is within its limit, but no request has met the fault, so `held` is null */
  unexercised?: true
  /**
   * with `op`, if some of these requests were never sent because a login had failed: their number, and the result that
   * their users had. Unless that result is good too, the expectation is not met
   */
  with_unsent?: { requests: number; login: string; observed: number | string | null; held: boolean | null }
}

/** Returns the result with 0 in place of a negative time. Only one since the fault's end says how early service was back. */
export function withoutNegativeTime(result: ExpectationResult): ExpectationResult {
  const { metric, observed } = result
  if (typeof observed !== 'number' || observed >= 0) return result
  return { ...result, observed: 0, ...(metric === 'recovery.from_heal' && { early_ms: -observed }) }
}

/** The result of a fault. Times are in ms since load start; null = did not happen. */
export interface FaultResult {
  id: string
  fault: string
  targets: string[]
  /** the only process of its targets that it acted on; absent = all */
  process?: string
  planned_ms: number | null
  requested_ms: number | null
  effective_ms: number | null
  undone_ms: number | null
  onset_ms: number | null
  /** absent for services, unless one of them has a leader */
  detected_ms?: number | null
  elected_ms?: number | null
  restored_ms: number | null
  recovered_ms: number | null
  /** end of the observation, if neither a recovery nor the absence of an impact was confirmed until then */
  censored_at_ms: number | null
  /**
   * only if no recovery was confirmed: the earliest time at which service may have been restored; absent in reports of
   * earlier versions
   */
  restored_not_before_ms?: number
  /**
   * when the first node suspected its leader, and when the new leader's first write was acknowledged; absent in reports
   * of earlier versions
   */
  suspected_ms?: number | null
  committed_ms?: number | null
  /** bad requests after the service was back, which don't count for its recovery; absent if there were none */
  stray_failures?: StrayFailures
  /** first page before the next fault took effect; absent if the plan has no alerts */
  alert_ms?: number | null
  /** absent if it can't be measured */
  size?: FaultSize
  /** only for a power cut that took effect: unsynced bytes that its targets have lost */
  dropped_bytes?: number
  /** the disk was flushed shortly before that cut, and `not_shown` says so */
  flushed?: true
  /** why the fault has no confirmed effect, which makes the verdict inconclusive; absent if it has one */
  not_shown?: Text
  /** no request has met the fault, and `not_shown` says how that is known */
  unexercised?: true
  /**
   * only if the service was already bad before the fault, which therefore has no recovery: the ratio of good requests
   * then, 0…1
   */
  good_before?: number
}

/** How many requests were bad, and when the first and the last of them were due, in ms since load start. */
export interface StrayFailures {
  requests: number
  first_ms: number
  last_ms: number
}

/** What every run with a load has. One that goes call by call has none of it. */
export interface LoadFigures {
  requests: { total: number; ok: number; fail: number; unknown: number }
  availability: { requests: number | null; slices: number | null; uptime?: number | null }
  latency_ms: LatencyMs
  /** results of each client group, in the plan's order */
  groups: GroupResult[]
  fidelity: Fidelity
}

export type LoadReport = Report & LoadFigures

/** `requests`, `availability`, `latency_ms` and `response_ms` of one client group. */
export type GroupResult = { name: string } & Pick<
  LoadReport,
  'requests' | 'availability' | 'latency_ms' | 'response_ms'
>

/** The same of one named request, with the commonest reasons for bad answers. */
export type RequestResult = GroupResult & { errors: ErrorCount[] } & Pick<RequestImpact, 'unsent'>

/**
 * The content of `report.json` and the output of `run --json`. Ratios are 0…1. Times of faults are in ms since load
 * start.
 */
export interface Report extends Interventions, CheckResults, WithBlindSpots, Partial<LoadFigures> {
  faultline: 1
  run: string
  /**
   * the outcome in one sentence, which begins with INVALID for an invalid run; absent in reports of earlier versions
   */
  summary?: Text
  /**
   * when the run began, and when its load did, which is 0 for all `*_ms`; ISO 8601 in UTC. Absent in reports of earlier
   * versions; null: load never started
   */
  started?: string
  load_start?: string | null
  /** the id of the run before it on the same system; absent = the system was started for this run */
  continues?: string
  end: RunEnd
  verdict: Verdict
  valid: boolean
  invalid: Text[]
  stopped_by: Text | null
  plan: { title: string; sha256: string; seed: number }
  host: Host
  expectations: ExpectationResult[]
  /** only in a run of a comparison: the figures that it compares. They decide nothing */
  measures?: ExpectationResult[]
  /**
   * the plan's objectives, and alerts in the order in which they fired; absent in reports of earlier versions, like the
   * optional keys below
   */
  slos?: SloResult[]
  alerts?: AlertResult[]
  /** objectives with bad requests but no alert, and why none of their rules fired */
  no_alert?: { slo: string; reasons: Text[] }[]
  /** lowest user-uptime for each length of window, shortest first */
  uptime_windows?: UptimeWindow[]
  /** each time that requests began to fail, with or without an active fault */
  onsets_ms?: number[]
  /** time without a good request, although there were requests */
  unavailability_ms?: TotalAndLongest
  /**
   * time with two nodes that claimed to lead: in different terms (a stale leader), or in the same term (a split brain)
   */
  stale_leader_ms?: TotalAndLongest
  split_brain_ms?: TotalAndLongest
  /** absent if an earlier version judged a run with failures, and its records are deleted */
  response_ms?: ResponseMs
  /** for named requests: each one over the whole run, and in the baseline and during each fault */
  by_request?: RequestResult[]
  impact?: ImpactRow[]
  /** the same, with the links, after each fault whose damage outlasted it by a second; absent = none did */
  aftermath?: Aftermath[]
  /** for services; empty if they ran elsewhere */
  links?: LinkResult[]
  /** those of them that carried no data in the measured time, or only calls that no request had caused */
  unused_links?: string[]
  /** the plan's `cluster.settings` and `cluster.env`, if it has any and the services ran elsewhere */
  unchecked_settings?: Record<string, string>
  /** for services: what each one did after each fault; absent if they ran elsewhere, and in reports of earlier versions */
  service_facts?: ServiceFacts[]
  /** for services: those that the run started before its load; absent as `service_facts` is */
  starts?: FirstStart[]
  /** only for a plan with `callByCall` */
  effects?: Effects
  /** only for a plan with `timeouts` */
  timeouts?: Timeouts
  faults: FaultResult[]
  /** only if the service was bad after the warm-up, or in the baseline of a plan with faults; the run then can't hold */
  bad_baseline?: true
  /** only with `warmup: until steady` */
  warm_up?: WarmUp
  /** only if the phase `recovery` ended because the system had recovered: how long it lasted, and its limit */
  ended_early?: { recovery_ms: number; limit_ms: number }
  /** only if the plan sets `phases.hold`: how long service had to work to count as restored */
  hold_ms?: number
  /** absent if the system doesn't report it */
  leaderless_ms?: { total: number; longest: number }
  /** absent, like `elections`, if no node of the system leads */
  leaderless_nominal_ms?: { total: number; longest: number }
  elections?: number
  /** absent if load never started, and in runs of earlier versions */
  calibration?: Calibration
  cpu: { process: string; cores_mean: number; rss_bytes_max: number }[]
  cleanup: { done: number; of: number }
  /** these three are absent if there is no data, and in runs of earlier versions */
  goodput?: Goodput
  degraded?: DegradedReads
  pool?: PoolAdvice
  /** what today's rules make of the same records; absent if they lead to the same result */
  judged_again?: JudgedAgain
  /** when the records were deleted while the result was kept; ISO 8601 */
  records_deleted?: string
}

/** A result has only the figures that its system and workload can show. So these tell their capabilities. */
const SHOWN_BY = {
  raft: 'leaderless_ms',
  leader: 'elections',
  register: 'linearizable',
  'named-requests': 'by_request',
  services: 'links',
  load: 'requests',
  'call-by-call': 'effects',
  timeouts: 'timeouts',
} as const satisfies Partial<Record<Capability, keyof Report>>
export type ShownCapability = keyof typeof SHOWN_BY

/** Whether the system or the workload of a result had a capability. It also answers for results of earlier versions. */
export const had = (report: Partial<Report>, capability: ShownCapability): boolean =>
  report[SHOWN_BY[capability]] !== undefined

export const hadLoad = (report: Report): report is LoadReport => had(report, 'load')

/** Whether a check applied to a run, even if it has no result. */
export const wasChecked = (report: Report, name: CheckName): boolean =>
  report[name] !== undefined ||
  checks[name].needs.every((need) => need in SHOWN_BY && had(report, need as ShownCapability))

/**
 * Returns the time without a leader, as everything shows it: the time without a quorum's acknowledgement, or else
 * without a node that claims to lead. Undefined if no node of the system leads.
 */
export const leaderlessOf = (report: Report): TotalAndLongest | undefined =>
  report.leaderless_ms ?? report.leaderless_nominal_ms

export type JudgedAgain = Pick<
  Report,
  | 'summary'
  | 'end'
  | 'verdict'
  | 'valid'
  | 'invalid'
  | 'expectations'
  | 'requests'
  | 'availability'
  | 'latency_ms'
  | 'response_ms'
  | 'slos'
  | 'faults'
  | 'goodput'
>

/** A stage of a fault, or its planned start or end. */
export interface FaultMoment {
  name: Exclude<FaultStage, 'measured'> | 'planned-end'
  /** since load start */
  at_ms: number
  detail: Text | null
}

/** The complete record of a fault: its settings in the plan, its stages and its measured size. */
export interface FaultRecord {
  id: string
  fault: string
  family: FaultFamily
  /** limits of the fault, or how it is simulated */
  caution: Text | null
  /** target and condition as written in the plan */
  target: string
  when: string | null
  parameters: { name: string; value: string; help: Text }[]
  /** the actual nodes, with their symbolic names in the schedule: `leader`, `follower#2` */
  targets: { name: string; role: string | null }[]
  /** in order of time */
  moments: FaultMoment[]
  size: FaultSize | null
  not_shown: Text | null
  /** calls with the actual nodes; empty if the fault was never requested */
  calls: Text[]
  undo: Text[]
}

export interface ReportModel {
  report: Report
  /** identifies the version of the judge; absent in results of earlier versions */
  rules?: string
  /** one record for each fault, in the plan's order */
  faults: FaultRecord[]
  hypothesis: string | null
  planText: string
  startedAt: string
  timeline: Timeline
  /** operations that show why the history is not linearizable */
  violation?: Violation
  /** absent in runs of versions without a diagnosis */
  diagnosis?: ScoredDiagnosis
  /** these two are absent in results of earlier versions */
  badRequests?: BadRequests[]
  /** the lines round the faults */
  logs?: ProcessLogs
  /** only for a drill */
  drill?: Debrief
  /** the requests of a drill by the second; absent in results of earlier versions */
  drillSeconds?: RequestCounts
}
