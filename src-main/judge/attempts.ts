/** The result of a run that has gone call by call. It has no load, so the figures of a load are absent. */
import type { Plan } from '@shared/plan/plan'
import { summaryOf } from '@shared/result/outcome'
import { blindSpotsField } from '@shared/run/blind-spots'
import { verdictOfRun } from '@shared/run/evidence'
import type { Report, ReportModel } from '@shared/run/report'
import type { LongRecords } from '../store/records'
import { judgeEffects } from '../call-by-call/search/judge'
import { aboutModel, countCleanup, isoOf, originOf } from './about-run'
import { stoppedCalls } from './blind-spots/stopped-calls'
import { withheldRequests } from './blind-spots/unsent'
import { judgeEffectExpectations } from './expectations/findings'
import { disturbancesOf } from './fidelity'
import { nodeSpans } from './leadership'
import { interventionsOf } from './interventions'
import { logsOfResult } from './logs'
import { goodOf } from './requests'
import { type TimedRun, timedRun } from './timed-run'
import { buildTimeline } from './timeline'

/** Times count from the first attempt. */
export function judgeAttempts(records: LongRecords, plan: Plan): ReportModel {
  const run = timedRun(records, plan)
  const { header, closing, events } = run
  const { blindSpots, ...effects } = judgeEffects(plan, records.attempts ?? [], unreadLinks(run))
  const expectations = judgeEffectExpectations(plan.expect, effects)
  const end = closing?.end ?? 'ERRORED'
  const invalid = disturbancesOf(run, plan)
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
    effects,
    ...blindSpotsField([...stoppedCalls({ run }), ...blindSpots, ...withheldRequests(plan)]),
    faults: [],
    // The other closings are the faults that the attempts name.
    ...interventionsOf(events.filter((event) => event.kind === 'connections-closed' && event.reason === 'silence')),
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
  const logs = logsOfResult(records.logs ?? [], records.closing?.loadStartNs ?? null, { report, timeline })
  return { report, faults: [], ...aboutModel(run, plan), timeline, logs }
}

/** Returns the links that have carried data during the attempts, and on which the tap has never found a call. */
function unreadLinks({ traffic, calls }: TimedRun): string[] {
  const links = new Set(traffic.flatMap(({ link, atMs, sentBytes }) => (atMs > 0 && sentBytes > 0 ? link : [])))
  for (const { link, request } of calls) if (request !== undefined) links.delete(link)
  return [...links].sort()
}
