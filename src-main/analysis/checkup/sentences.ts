/** Says what users would notice in an experiment. Every figure in it is one of a single run. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { realEndSentences } from '@shared/result/real-ends'
import type { FindingKind } from '@shared/run/checkup'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { StudyRun } from '@shared/run/study'
import type { Experiment } from './battery'
import { missedFor } from './findings'
import { type Basis, type CheckedMetric, usualCalls } from './plans'

const say = message.checkups.noticed

/** @param run one that shows the finding */
export function noticedIn(run: StudyRun, finding: FindingKind, basis: Pick<Basis, 'plan' | 'control'>): Message {
  const byMetric = Map.groupBy(missedFor(run, finding), ({ metric }) => metric)
  return message.grammar.sentences([...byMetric.values()].map((alike) => sentenceOf(alike, run.report, basis)))
}

/** @param alike missed expectations with the same metric */
function sentenceOf(alike: ExpectationResult[], report: Report, basis: Pick<Basis, 'plan' | 'control'>): Message {
  const requests = alike.flatMap(({ op }) => op ?? [])
  const values = alike.map(numberOf)
  const [fault] = report.faults
  switch (alike[0]!.metric as CheckedMetric) {
    case 'lost_writes':
      return say.lost(values[0]!, report.groups[0]!.requests.ok === report.groups[0]!.requests.total)
    case 'linearizable':
      return say.stale
    case 'recovery.from_heal': {
      const untilMs = fault!.restored_ms ?? fault!.restored_not_before_ms!
      return (fault!.restored_ms === null ? say.notBack : say.backLate)(untilMs - fault!.undone_ms!)
    }
    case 'unavailability.longest': {
      const ms = Math.min(...values)
      if ((fault!.onset_ms ?? 0) >= (fault!.undone_ms ?? Infinity)) return say.outageAfter(requests, ms)
      return say.outage(requests, ms, lastsUntilHealed(report, ms), unaffected(report))
    }
    case 'availability.slices':
      return say.badSeconds(requests, 1 - Math.max(...values))
    case 'availability':
      return say.partly(requests, 1 - Math.max(...values))
    case 'response.p90': {
      const hanging = duringFault(report).filter(({ name }) => requests.includes(name))
      const others = requests.filter((name) => !hanging.some((one) => one.name === name && one.real_ends))
      const rest = others.length > 0 ? [say.hangs(others, Math.min(...values))] : []
      return message.grammar.sentences([...realEndSentences(hanging), ...rest])
    }
    case 'calls': {
      const usual = new Map(usualCalls(basis))
      const factors = alike.map((one) => ({ link: one.link!, factor: numberOf(one) / usual.get(one.link!)! }))
      const [{ link, factor }] = factors.toSorted((a, b) => b.factor - a.factor) as [(typeof factors)[number]]
      return say.storm(link, Math.floor(factor))
    }
  }
}

/** @param run one without a finding */
export function noticedWithout({ report }: StudyRun, { demand }: Experiment): Message {
  const {
    faults: [fault],
    onsets_ms: onsets = [],
  } = report
  if (!fault) return say.works(report.requests.total, report.availability.requests!)
  const sentence = ((): Message => {
    if (fault.onset_ms === null) return report.availability.requests === 1 ? say.nothing : say.almostNothing
    const restoredMs = fault.restored_ms!
    if (demand.kind === 'return') return say.returns(Math.max(0, restoredMs - fault.undone_ms!))
    if (demand.kind === 'dependency' && affected(report).length > 0)
      return say.asPromised(affected(report), unaffected(report))
    const isOneOutage = demand.kind !== 'rolling' && restoredMs < fault.undone_ms! && onsets.length <= 1
    return isOneOutage ? say.back(restoredMs - fault.onset_ms) : say.gaps(longestOutageMs(report))
  })()
  if (fault.dropped_bytes === 0) return message.grammar.sentences([sentence, message.powerCut.plainCrash(1)])
  const isUnproven = fault.fault === 'power-cut' && report.expectations.some(({ metric }) => metric === 'lost_writes')
  return isUnproven ? message.grammar.sentences([sentence, say.noLossSeen]) : sentence
}

const numberOf = ({ observed, at_least }: ExpectationResult): number => Number(observed ?? at_least)

const longestOutageMs = ({ expectations }: Report): number =>
  Math.max(0, ...expectations.filter(({ metric }) => metric === 'unavailability.longest').map(numberOf))

/** Whether an outage of this length reaches the end of the fault, even if it began with the first failure. */
function lastsUntilHealed({ faults: [fault] }: Report, ms: number): boolean {
  const { onset_ms, restored_ms, undone_ms, fault: kind } = fault!
  if (kind === 'rolling-restart' || onset_ms === null || undone_ms === null) return false
  return Math.min(onset_ms + ms + HEALING_MS, restored_ms ?? Infinity) >= undone_ms - HEALING_MS
}

/** Requests that were due this shortly before the start or the end of a fault can still get a good answer. */
const HEALING_MS = 500

const duringFault = ({ impact = [] }: Report) => impact.find(({ fault }) => fault !== null)?.requests ?? []

const unaffected = (report: Report): string[] =>
  duringFault(report).flatMap(({ name, availability }) => (availability === 1 ? name : []))

/** Returns the requests with bad answers, and the ratio of those. */
const affected = (report: Report): [string, number][] =>
  duringFault(report)
    .filter(({ good, total }) => good < total)
    .map(({ name, good, total }) => [name, 1 - good / total])
