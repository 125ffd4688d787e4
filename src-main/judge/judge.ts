/**
 * Turns the records of a run into its result.
 *
 * The judge reads records only, never the live cluster, so a stored run can be judged again at any time. Its only
 * effect is reading the clock that limits the search of a check.
 */
import { has } from '@shared/plan/capabilities'
import { startOf } from '@shared/yaml/edit'
import type { Plan } from '@shared/plan/plan'
import { holdMsOf } from '@shared/plan/time/phases'
import { summaryOf } from '@shared/result/outcome'
import { verdictOfRun } from '@shared/run/evidence'
import { ranElsewhere, type Report, type ReportModel } from '@shared/run/report'
import { byShortPath } from '@shared/plan/sections/env'
import type { LongRecords } from '../store/records'
import { aboutModel, countCleanup, isoOf, originOf } from './about-run'
import { aftermathOf } from './aftermath'
import { judgeAlerts, silentObjectives } from './alerts'
import { unavailability, uptimeWindows, userSegments } from './availability'
import { badRequestsOf } from './bad-requests'
import { blindSpotsOf } from './blind-spots'
import { judgeChecks } from './checks'
import { diagnosisOf } from './diagnosis-truth'
import { debriefOf } from './drill/debrief'
import { drillSecondsOf } from './drill/seconds'
import { unusedLinks, withExercise } from './exercise'
import { judgeExpectations } from './expectations/expectations'
import type { Findings } from './expectations/scope'
import { faultRecords } from './fault-records'
import { analyseFaults, type FaultFinding } from './faults'
import { judgeFidelity } from './fidelity'
import { degradedReads, goodput } from './goodput'
import { judgeGroups, serviceFigures } from './groups'
import { judgeImpact, judgeRequests, periodsOf } from './impact'
import { hitsOf } from './in-flight'
import { clip, type Interval, lengthMs, roundToUs, totalAndLongest } from './intervals'
import { failoversOf, interventionsOf } from './interventions'
import {
  countElections,
  dualClaims,
  effectiveLeaderless,
  hasLeaders,
  nodeSpans,
  nominalLeaderless,
  shortestTimeouts,
} from './leadership'
import { judgeLinks, linkSeries } from './links/links'
import { seenLinks } from './links/seen'
import { logsOfResult, logsOfWholeRun } from './logs'
import { judgeOneAtATime } from './one-at-a-time'
import { poolAdvice, processUse } from './process-use'
import { onsetsMs } from './recovery'
import { goodOf, requestsIn } from './requests'
import { serviceFacts } from './services/facts'
import { firstStarts } from './services/starts'
import { judgeSlos } from './slos'
import { planAsRun, type TimedEvent, type TimedRun, timedRun, warmUpOf } from './timed-run'
import { buildTimeline } from './timeline'

export interface JudgeOptions {
  /** time limit of a check's search; 60 s by default */
  budgetMs?: number
  /** monotonic ms */
  now?: () => number
}

const BUDGET_MS = 60_000

export const judge = (records: LongRecords, plan: Plan, options: JudgeOptions = {}): ReportModel =>
  has(plan, 'load') ? judgeLoad(records, plan, options) : judgeOneAtATime(records, plan)

function judgeLoad(records: LongRecords, written: Plan, options: JudgeOptions): ReportModel {
  const plan = planAsRun(records, written)
  const warmUp = warmUpOf(records)
  const run = timedRun(records, plan)
  const { header, closing, events, measured } = run
  const shown: Interval = { fromMs: 0, toMs: run.horizonMs > 0 ? run.horizonMs : run.endedMs }
  const good = goodOf(plan)
  const requests = requestsIn(run.requests, measured)
  const spans = nodeSpans(plan, events, shown.toMs)
  // The records of a cluster know better than its description, which may have changed since.
  const isLed = hasLeaders(events) && has(plan, 'peers')
  const hasAcks = isLed && has(plan, 'raft')
  const leaderless = hasAcks
    ? effectiveLeaderless(run.acks, shortestTimeouts(plan, events), shown)
    : nominalLeaderless(spans, shown)
  const fidelity = judgeFidelity(run, plan)
  const claims = dualClaims(spans, measured)
  const { alerts, silent } = judgeAlerts(plan, run)
  const applied = analyseFaults(plan, run, good, alerts)
  const hits = hitsOf(
    applied.map(({ result }) => result),
    run.requests,
    good,
  )
  const links = seenLinks(plan, run, { faults: applied, records: faultRecords(plan, run, applied), spans, hits })
  const { budgetMs = BUDGET_MS, now = () => performance.now() } = options
  const injected = applied.map(({ result }) => result)
  const { results: checks, violation } = judgeChecks(plan, run, { budgetMs, now }, injected)
  const analysed = withExercise(applied, plan, run, links, checks.checks)
  const faults = faultRecords(plan, run, analysed)
  const faultResults = analysed.map(({ result }) => result)
  const findings: Findings = {
    plan,
    run,
    good,
    slos: judgeSlos(plan, requests, measured),
    faults: analysed,
    leaderless: clip(leaderless, measured),
    checks,
    links,
    hits,
  }
  const periods = periodsOf(faultResults, run)
  const isBadBefore = warmUp?.end === 'bad' || findings.faults.some(({ isBaselineBad }) => isBaselineBad)
  const baseline = isBadBefore && { bad_baseline: true as const }
  const end = closing?.end ?? 'ERRORED'
  const expectations = judgeExpectations(plan.expect, findings)

  const report: Report = {
    faultline: 1,
    run: header.run,
    summary: '', // set below, from the finished report
    started: isoOf(header.startedWallMs),
    load_start: run.loadStartWallMs === null ? null : isoOf(run.loadStartWallMs),
    ...earlierRunOf(events),
    end,
    verdict: verdictOfRun({ end, faults: faultResults, ...baseline }, expectations),
    valid: fidelity.invalid.length === 0,
    invalid: fidelity.invalid,
    ...originOf(run, plan),
    expectations,
    ...(plan.measures && { measures: judgeExpectations(plan.measures, findings) }),
    ...serviceFigures(requests, good, measured, plan),
    groups: judgeGroups(requests, good, measured, plan),
    ...(has(plan, 'named-requests') && {
      by_request: judgeRequests(plan, run, good),
      impact: judgeImpact(plan, run, good, hits, periods),
      ...aftermathOf(plan, run, good, links, analysed, periods),
    }),
    ...(has(plan, 'services') && {
      links: judgeLinks(plan, run, links, analysed, periods),
      unused_links: unusedLinks(links, run),
      ...(ranElsewhere(header) && uncheckedSettings(plan, header.planText)),
    }),
    slos: findings.slos,
    alerts,
    no_alert: silentObjectives(findings.slos, alerts, silent),
    uptime_windows: uptimeWindows(userSegments(requests, good, plan), measured),
    onsets_ms: withOnsetsOf(has(plan, 'named-requests') ? analysed : [], onsetsMs(plan, run, good)),
    unavailability_ms: unavailability(requests, good, measured) ?? undefined,
    ...(isLed && {
      stale_leader_ms: totalAndLongest(claims.stale),
      split_brain_ms: totalAndLongest(claims.splitBrain),
    }),
    faults: faultResults,
    ...interventionsOf(events),
    ...failoversOf(plan, faultResults),
    ...baseline,
    ...(warmUp && { warm_up: warmUp }),
    ...recoveryPhaseOf(plan, run),
    ...(hasAcks && { leaderless_ms: totalAndLongest(findings.leaderless) }),
    ...(isLed && {
      leaderless_nominal_ms: totalAndLongest(nominalLeaderless(spans, measured)),
      elections: countElections(events, measured),
    }),
    ...checks,
    ...blindSpotsOf({ plan, run, links, spans, faults: faultResults, checks: checks.checks ?? [] }),
    fidelity: fidelity.figures,
    ...calibrationOf(events),
    cpu: processUse(run),
    cleanup: countCleanup(events),
    goodput: goodput(run, good, faultResults),
    ...degradedReads(requests),
    ...(has(plan, 'quorum') && poolAdvice(run)),
  }
  report.summary = summaryOf(report)
  const diagnosis = diagnosisOf(run, plan, good, { results: report.faults, records: faults }, alerts)
  const timeline = buildTimeline({
    plan,
    run,
    shown,
    good,
    faults: analysed,
    alerts,
    checks: checks.checks,
    nodeSpans: spans,
    leaderless: isLed ? leaderless : null,
  })
  const drill = debriefOf(run, plan, good, diagnosis, { report, faults, timeline })
  const logged = [[...(records.logs ?? [])], records.closing?.loadStartNs ?? null, { report, timeline }] as const
  if (report.links && !ranElsewhere(header)) {
    const seen = { links: findings.links, spans, logs: logsOfWholeRun(...logged) }
    report.starts = firstStarts(plan, run, links)
    report.service_facts = serviceFacts(plan, run, seen, { report, timeline, faults })
  }
  return {
    report,
    faults,
    ...aboutModel(run, plan),
    timeline: report.links ? { ...timeline, links: linkSeries(report.links, findings.links, run, timeline) } : timeline,
    ...(violation !== undefined && { violation }),
    diagnosis,
    badRequests: badRequestsOf(run.requests, good, { report, timeline }),
    logs: logsOfResult(...logged),
    ...(drill === null ? {} : { drill, drillSeconds: drillSecondsOf(run, plan, good, report, drill) }),
  }
}

/** Adds the onsets that only a single request shows to those of the whole load. */
function withOnsetsOf(faults: readonly FaultFinding[], onsets: readonly number[] | null): number[] | undefined {
  if (onsets === null) return undefined
  const further = faults.flatMap(({ result, window }) =>
    window && onsets.some((ms) => ms >= window.fromMs - 1_000 && ms < window.toMs) ? [] : (result.onset_ms ?? []),
  )
  return [...new Set([...onsets, ...further])].sort((a, b) => a - b)
}

/** The parsed plan also has the defaults of its description, so the text says which settings are its own. */
function uncheckedSettings({ cluster }: Plan, planText: string): Pick<Report, 'unchecked_settings'> {
  const all = Object.entries(cluster.described?.settings ?? {})
  const own = [
    ...all.filter(([name]) => startOf(planText, `cluster.settings.${name}`) !== null),
    ...Object.entries(byShortPath(cluster.described?.env)),
  ]
  return own.length > 0 ? { unchecked_settings: Object.fromEntries(own) } : {}
}

function recoveryPhaseOf(plan: Plan, { events, phases }: TimedRun): Pick<Report, 'ended_early' | 'hold_ms'> {
  const { recoveryMs, holdMs } = plan.phases
  const isEarly = events.some(({ kind }) => kind === 'recovered')
  return {
    ...(isEarly && { ended_early: { recovery_ms: roundToUs(lengthMs(phases.recovery)), limit_ms: recoveryMs } }),
    ...(holdMs !== undefined && { hold_ms: holdMsOf(plan) }),
  }
}

function earlierRunOf(events: readonly TimedEvent[]): Pick<Report, 'continues'> {
  const continued = events.find((event) => event.kind === 'continued')
  return continued ? { continues: continued.run } : {}
}

function calibrationOf(events: readonly TimedEvent[]): Pick<Report, 'calibration'> {
  const measured = events.find((event) => event.kind === 'calibration')
  return measured ? { calibration: measured.calibration } : {}
}
