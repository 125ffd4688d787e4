/** The result of a run that has gone call by call, or has measured timeouts. It has no load, so the figures of a load are absent. */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import { summaryOf } from '@shared/result/outcome'
import { type BlindSpot, blindSpotsField } from '@shared/run/blind-spots'
import { verdictOfRun } from '@shared/run/evidence'
import type { ExpectationResult, Report, ReportModel } from '@shared/run/report'
import { type UnreadFields, unreadFieldsOf, type UnreadLink } from '@shared/protocols/unread'
import type { LongRecords } from '../store/records'
import { judgeEffects } from '../call-by-call/search/judge'
import { judgeTimeouts } from '../timeouts/analysis/judge'
import { aboutModel, countCleanup, isoOf, originOf } from './about-run'
import { openQuestions } from './blind-spots/open-questions'
import { stoppedCalls } from './blind-spots/stopped-calls'
import { withheldRequests } from './blind-spots/unsent'
import { judgeEffectExpectations, judgeTimeoutExpectations } from './expectations/findings'
import { disturbancesOf } from './fidelity'
import { nodeSpans } from './leadership'
import { interventionsOf } from './interventions'
import { logsOfResult, logsOfWholeRun } from './logs'
import { goodOf } from './requests'
import { withTracesOfAttempts, withTracesOfRounds } from './services/logged-traces'
import { type TimedRun, timedRun } from './timed-run'
import { buildTimeline } from './timeline'

/** What such a run has found. */
interface Found {
  figures: Pick<Report, 'effects' | 'timeouts'>
  expectations: ExpectationResult[]
  blindSpots: BlindSpot[]
}

/** Times count from the first attempt or round. */
export function judgeOneAtATime(records: LongRecords, plan: Plan): ReportModel {
  const run = timedRun(records, plan)
  const { header, closing, events } = run
  const { figures, expectations, blindSpots } = has(plan, 'timeouts')
    ? foundInRounds(records, plan, run)
    : foundInAttempts(records, plan, run)
  const end = closing?.end ?? 'ERRORED'
  const invalid = disturbancesOf(run, plan)
  // The other closings are the faults that the attempts name. A round ignores what follows the end of its silences.
  const closings = figures.effects
    ? events.filter((event) => event.kind === 'connections-closed' && event.reason === 'silence')
    : []
  const report: Report = {
    faultline: 1,
    run: header.run,
    summary: '', // set below, from the finished report
    started: isoOf(header.startedWallMs),
    end,
    verdict: verdictOfRun({ end, faults: [] }, expectations),
    valid: invalid.length === 0,
    invalid,
    ...originOf(run, plan),
    expectations,
    ...figures,
    ...blindSpotsField([...stoppedCalls({ run }), ...blindSpots, ...withheldRequests(plan)]),
    faults: [],
    ...interventionsOf(closings),
    cpu: [],
    cleanup: countCleanup(events),
  }
  report.summary = summaryOf(report)
  const shown = { fromMs: 0, toMs: run.endedMs }
  const timeline = buildTimeline({
    plan,
    run,
    shown,
    good: goodOf(plan),
    faults: [],
    alerts: [],
    nodeSpans: nodeSpans(plan, events, shown.toMs),
    leaderless: null,
  })
  const loadStartNs = records.closing?.loadStartNs ?? null
  const logged = [[...(records.logs ?? [])], loadStartNs, { report, timeline }] as const
  const all = { plan, lines: logsOfWholeRun(...logged).lines, loadStartNs: loadStartNs ?? 0 }
  if (report.effects) report.effects = withTracesOfAttempts(report.effects, records.attempts ?? [], all)
  if (report.timeouts) report.timeouts = withTracesOfRounds(report.timeouts, records.rounds ?? [], all)
  return { report, faults: [], ...aboutModel(run, plan), timeline, logs: logsOfResult(...logged) }
}

function foundInAttempts({ attempts = [] }: LongRecords, plan: Plan, run: TimedRun): Found {
  const { blindSpots, ...effects } = judgeEffects(plan, attempts, unreadLinks(run))
  return {
    figures: { effects },
    expectations: judgeEffectExpectations(plan.expect, effects),
    blindSpots: [...openQuestions(effects), ...blindSpots],
  }
}

function foundInRounds({ rounds = [], closing }: LongRecords, plan: Plan, run: TimedRun): Found {
  const judged = judgeTimeouts(plan, rounds, run.closing?.end, closing?.loadStartNs ?? 0)
  const restarted = run.events.flatMap((event) =>
    event.kind === 'node-exited' && event.restarts ? (serviceOf(plan.cluster, event.node)?.name ?? []) : [],
  )
  const timeouts = {
    ...judged,
    links: judged.links.map((one) => ({ ...one, ...unreadOn(one.link, run) })),
    ...(restarted.length > 0 && { restarted_by_policy: [...new Set(restarted)] }),
  }
  const links = [...new Set(timeouts.not_measured.flatMap(({ link }) => link ?? []))]
  const sentence = message.timeouts.notMeasured.inShort(links)
  const blindSpots: BlindSpot[] =
    timeouts.not_measured.length > 0 ? [{ kind: 'unmeasured-timeouts', names: links, sentence }] : []
  return { figures: { timeouts }, expectations: judgeTimeoutExpectations(plan.expect, timeouts), blindSpots }
}

/** Returns the links that have carried data during the attempts, and on which the tap has never found a call. */
function unreadLinks(run: TimedRun): UnreadLink[] {
  const { traffic, calls } = run
  const links = new Set(traffic.flatMap(({ link, atMs, sentBytes }) => (atMs > 0 && sentBytes > 0 ? link : [])))
  for (const { link, request } of calls) if (request !== undefined) links.delete(link)
  return [...links].sort().map((link) => ({ link, ...unreadOn(link, run) }))
}

const unreadOn = (link: string, { traffic }: TimedRun): UnreadFields =>
  unreadFieldsOf(traffic.filter((one) => one.link === link))
