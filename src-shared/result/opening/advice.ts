/** Says what to do after a run. A remedy follows from what was seen, and is marked as untested. */
import { isAbout, message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { Metric } from '../../plan/expectations/metrics'
import { blindSpotAdvice } from '../../run/blind-spots'
import { verdictsIn } from '../../run/figures/data-checks'
import { isAboutTwice } from '../../run/figures/declared-checks'
import { LATE, type LinkPeriod } from '../../run/figures/impact'
import { endsOf } from '../../vocabulary/links'
import type { Exit } from '../../run/figures/service-facts'
import { type ExpectationResult, type FaultResult, had, type Report } from '../../run/report'
import type { Timeouts } from '../../timeouts/timeouts'
import type { WeaknessKind } from '../../vocabulary/checkup'
import { linkTitle } from '../charts/link-charts'
import { blameLinks, blameSilence } from '../facts/blame'
import { deriveFacts, type RunFacts } from '../facts/facts'
import type { FactSource, FaultFacts } from '../facts/faults'
import { failedToTheEnd } from '../facts/recovery'
import { remedyFor } from './remedies'

const { actions } = message.results.summary
const say = message.opening.advice

export function adviceFor(model: FactSource, facts = deriveFacts(model)): Message {
  const { report } = model
  if (report.cleanup.done < report.cleanup.of) return actions.clean
  if (!report.valid) return actions.invalid
  if (report.effects?.findings.length) return message.callReport.next.found
  if (report.effects?.questions?.length) return message.blindSpots.next['open-questions']
  if (report.effects && report.end === 'COMPLETED')
    return report.verdict === 'HELD'
      ? (blindSpotAdvice(report) ?? message.callReport.next.none)
      : message.callReport.next.open
  if (report.timeouts && report.end === 'COMPLETED') return afterMeasuring(report.timeouts, report)
  if (report.timeouts && report.end === 'CANCELED') return message.timeoutReport.next.stopped
  const steps = afterViolation(report, facts) ?? afterMiss(model, facts)
  return steps ? message.grammar.sentences(steps) : withoutMiss(report, facts)
}

function afterMeasuring({ flags, inconclusive, not_measured }: Timeouts, report: Report): Message {
  const { next } = message.timeoutReport
  if (inconclusive !== null && isAbout(inconclusive, 'timeouts.notMeasured.overBudget'))
    return message.grammar.sentences([...(flags.length > 0 ? [next.flagged] : []), next.budget])
  if (inconclusive !== null) return not_measured.length > 0 ? next.open : next.unexplained
  return flags.length > 0 ? next.flagged : (blindSpotAdvice(report) ?? next.none)
}

/** Whether a piece of advice is only that nothing has to be done. */
export const isAllClear = (advice: Message): boolean => advice.$message === actions.none.$message

const general = (remedy: Message | undefined): Message[] => (remedy ? [say.general(remedy)] : [])

function afterViolation(report: Report, facts: RunFacts): Message[] | null {
  if (report.lost_writes) return [...general(remedyFor('lost-writes', report)), say.again]
  const [inconsistent] = verdictsIn(report).find(([, { verdict }]) => verdict === 'violated') ?? []
  if (inconsistent)
    return [message.dataChecks[inconsistent].next, ...general(had(report, 'leader') ? say.stale : undefined)]
  const violated = report.checks?.find(({ verdict }) => verdict === 'violated')
  if (violated === undefined) return null
  const { next } = message.declaredChecks.section
  if (isAboutTwice(violated)) return [next, ...general(remedyFor('done-twice', report))]
  const remedy = violated.kind === 'effect' ? remedyFor('lost-writes', report) : undefined
  return [next, ...(remedy ? general(remedy) : (afterDeath(facts.lastingDeaths, report) ?? afterSilence(facts)))]
}

const nodesOf = (deaths: readonly Exit[]): string[] => [...new Set(deaths.map(({ node }) => node))]

const afterDeath = (deaths: readonly Exit[], report: Report): Message[] | null =>
  deaths.length === 0 ? null : [say.died(nodesOf(deaths)), ...general(remedyFor('died', report, deaths[0]))]

function afterSilence(facts: RunFacts): Message[] {
  const silence = blameSilence(facts)
  return silence ? [say.stopped(silence.service, silence.called)] : []
}

function afterMiss(model: FactSource, facts: RunFacts): Message[] | null {
  const { report } = model
  const missed = report.expectations.filter(({ held }) => held === false)
  if (missed.length === 0) return null
  const deaths = deathsBehind(missed, facts)
  const remedy = missed.map((one) => forMetric(one, report)).find(Boolean) ?? forOutage(missed, model, facts)
  return [...(afterDeath(deaths, report) ?? [remedy ? say.general(remedy) : actions.missed]), say.again]
}

/** Returns the deaths that can explain a missed expectation. The death of a worker doesn't explain failed requests. */
function deathsBehind(missed: readonly ExpectationResult[], { deaths, lastingDeaths }: RunFacts): Exit[] {
  const hasMissed = (metrics: RegExp): boolean => missed.some(({ metric }) => metrics.test(metric))
  if (hasMissed(/^exits\b/)) return deaths
  return lastingDeaths.filter(({ worker }) => hasMissed(worker ? /^workers\b/ : OF_USERS))
}

/** These metrics name a cause, if they are too high. */
const BY_METRIC: Partial<Record<Metric, WeaknessKind>> = {
  attempts: 'retry-storm',
  calls: 'retry-storm',
  connections: 'reconnect-storm',
  early_retries: 'retry-after-ignored',
  abandoned_calls: 'inner-timeout',
  wrong_answers: 'wrong-answers',
  'shutdown.dropped': 'no-drain',
  'shutdown.killed': 'ignores-stop',
  'startup.errors': 'ready-too-early',
  'feeds.resumed': 'lost-feed',
  'workers.resumed': 'stuck-worker',
}

function forMetric(missed: ExpectationResult, report: Report): Message | undefined {
  const kind = BY_METRIC[missed.metric as Metric]
  if (kind === undefined || missed.expected.trimStart().startsWith('>')) return undefined
  const isOfLink = missed.metric === 'calls' || missed.metric === 'connections'
  return isOfLink && !hasGrown(missed, report) ? undefined : remedyFor(kind, report)
}

const GROWTH_MIN = 1.5

/** Whether a fault has multiplied the calls or connections of a link. Calls that it has without a fault too are not retries. */
function hasGrown({ metric, link }: ExpectationResult, { links = [] }: Report): boolean {
  const periods = links.find((one) => one.link === link)?.periods ?? []
  const perRequest = ({ calls = 0, connections, requests }: LinkPeriod): number =>
    (metric === 'calls' ? calls : connections) / Math.max(1, requests)
  const usual = periods.find(({ fault }) => fault === null)
  return usual !== undefined && periods.some((period) => perRequest(period) > GROWTH_MIN * perRequest(usual))
}

const OF_USERS = /^(availability|unavailability|latency|response|recovery|leaderless|goodput|failures|slo)\b/
const OF_TIMES = /^(latency|response)\b/

/** Returns the usual remedy for requests that failed or waited; undefined = the run doesn't suggest one. */
function forOutage(
  missed: readonly ExpectationResult[],
  { report, timeline }: FactSource,
  { main }: RunFacts,
): Message | undefined {
  const isOfFault = ({ metric, phase }: ExpectationResult): boolean => OF_USERS.test(metric) && phase !== 'baseline'
  if (main === undefined || main.result.good_before !== undefined || !missed.some(isOfFault)) return undefined
  const { result, record, definition, bad } = main
  const haveWaited =
    missed.some(({ metric, on_failure }) => OF_TIMES.test(metric) && !on_failure) ||
    (bad ?? []).some(({ reason }) => isWait(reason))
  // Requests that were turned away at once need no advice to turn them away.
  if (record?.family === 'traffic') return haveWaited ? say.overload : undefined
  if (missed.some(({ metric }) => metric.startsWith('recovery')) && failedToTheEnd(result) && result.undone_ms !== null)
    return remedyFor('no-recovery', report)
  // A planned step, such as a restart, is not a failure that anybody has to detect.
  if (record?.family === 'operator' || definition?.isRemedy) return undefined
  if (main.isOnLeader)
    return result.elected_ms ? say.failover : remedyFor('no-failover', { ...report, faults: [result] })
  return forLinks(main, haveWaited) ?? forDelay(main, timeline.timeLimitMs)
}

/** Returns the remedy for requests that were late because their services waited for a delay on the calls between them. */
function forDelay({ delay, record, links, requests }: FaultFacts, limitMs: number | undefined): Message | undefined {
  const isOnUsers = record?.parameters.some(({ name, value }) => name === 'path' && value === 'client')
  const isAwaited = links.length > 0 && links.every(({ period }) => period.given_up === 0)
  const areLate = requests.some(({ error }) => error?.error === LATE)
  return delay && limitMs && !isOnUsers && isAwaited && areLate ? say.delayedCalls(limitMs) : undefined
}

/** Whether a request was bad because its user had to wait. */
const isWait = (reason: string | null): boolean => reason === LATE || /^[a-z ]*timeout$/.test(reason ?? '')

const LINKS_MAX = 3

function forLinks(fault: FaultFacts, haveWaited: boolean): Message | undefined {
  const blame = blameLinks(fault, haveWaited)
  if (blame === null) return undefined
  const titles = blame.links.slice(0, LINKS_MAX).map((link) => linkTitle(link))
  if (blame.why === 'slow') return say.onLinks(titles, message.weaknesses.advice['long-wait'])
  const isOnlyReplica = blame.links.some((link) => fault.result.targets.includes(endsOf(link)[1]))
  return say.onLinks(titles, isOnlyReplica ? message.grammar.sentences([say.fallback, say.spare]) : say.fallback)
}

/** The reasons for an unexercised fault that a further request can remove. With the others, calls did use the link. */
const WITHOUT_REQUEST = [
  'links.unexercised.noData',
  'links.unexercised.noCall',
  'links.unexercised.noRoute',
  'links.unexercised.otherCalls',
  'interventions.dead.noneOpen',
  'interventions.dead.noneUsed',
  'exercise.noCallTo',
  'exercise.noRequestTo',
  'exercise.workUnchecked',
  'exercise.onlyBackground',
] as const

const lacksRequest = ({ not_shown: why }: FaultResult): boolean => WITHOUT_REQUEST.some((id) => isAbout(why ?? '', id))

function withoutMiss(report: Report, { lastingDeaths }: RunFacts): Message {
  const { end, warm_up, faults, verdict } = report
  if (end === 'ERRORED') return actions.errored
  if (end !== 'COMPLETED') return actions.unfinished
  if (warm_up?.end === 'bad') return message.warming.next
  const unexercised = faults.filter((fault) => fault.unexercised)
  if (unexercised.length > 0) return message.exercise[unexercised.some(lacksRequest) ? 'next' : 'nextIfUsed']
  if (faults.some(({ flushed }) => flushed)) return message.powerCut.afterFlush
  if (faults.some(({ not_shown }) => not_shown !== undefined)) return actions.noEffect
  const dead = nodesOf(lastingDeaths)
  if (verdict === 'HELD' && dead.length > 0) return say.heldButDied(dead)
  if (verdict !== 'INCONCLUSIVE')
    return faults.some(failedToTheEnd) ? say.notExpected : (blindSpotAdvice(report) ?? actions.none)
  const isOpenByLogin = report.expectations.some(({ held, with_unsent }) => held === null && with_unsent)
  if (isOpenByLogin) return message.blindSpots.next['unsent-requests']
  return faults.some(({ good_before }) => good_before !== undefined) ? actions.badBefore : actions.inconclusive
}
