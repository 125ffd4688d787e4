/** Says what to do after a run. A remedy follows from what was seen, and is marked as untested. */
import { isAbout, message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { verdictsIn } from '../../plan/expectations/data-checks'
import type { Metric } from '../../plan/expectations/metrics'
import { faultKinds } from '../../plan/faults'
import { blindSpotAdvice } from '../../run/blind-spots'
import { isAboutTwice } from '../../run/figures/declared-checks'
import { endsOf, LATE, type LinkPeriod } from '../../run/figures/impact'
import { deathsIn, type Exit } from '../../run/figures/service-facts'
import { type ExpectationResult, type FaultResult, had, type Report } from '../../run/report'
import type { WeaknessKind } from '../../checkup/weaknesses'
import { linkTitle } from '../charts/link-charts'
import { SLOW_MS } from '../outcome'
import { failedToTheEnd, mainFault, type Told } from './account'
import { remedyFor } from './remedies'

const { actions } = message.results.summary
const say = message.opening.advice

export function adviceFor(model: Told): Message {
  const { report } = model
  if (report.cleanup.done < report.cleanup.of) return actions.clean
  if (!report.valid) return actions.invalid
  if (report.effects?.findings.length) return message.callReport.next.found
  if (report.effects && report.end === 'COMPLETED')
    return report.verdict === 'HELD'
      ? (blindSpotAdvice(report) ?? message.callReport.next.none)
      : message.callReport.next.open
  const steps = afterViolation(report) ?? afterMiss(model)
  return steps ? message.grammar.sentences(steps) : withoutMiss(report)
}

/** Whether a piece of advice is only that nothing has to be done. */
export const isAllClear = (advice: Message): boolean => advice.$message === actions.none.$message

const general = (remedy: Message | undefined): Message[] => (remedy ? [say.general(remedy)] : [])

function afterViolation(report: Report): Message[] | null {
  if (report.lost_writes) return [...general(remedyFor('lost-writes', report)), say.again]
  const [inconsistent] = verdictsIn(report).find(([, { verdict }]) => verdict === 'violated') ?? []
  if (inconsistent)
    return [message.dataChecks[inconsistent].next, ...general(had(report, 'leader') ? say.stale : undefined)]
  const violated = report.checks?.find(({ verdict }) => verdict === 'violated')
  if (violated === undefined) return null
  const { next } = message.declaredChecks.section
  if (isAboutTwice(violated)) return [next, ...general(remedyFor('done-twice', report))]
  const remedy = violated.kind === 'effect' ? remedyFor('lost-writes', report) : undefined
  return [next, ...(remedy ? general(remedy) : (afterDeath(lastingDeaths(report), report) ?? afterSilence(report)))]
}

const lastingDeaths = ({ service_facts }: Report): Exit[] =>
  deathsIn(service_facts).filter(({ back_ms }) => back_ms === null)

const nodesOf = (deaths: readonly Exit[]): string[] => [...new Set(deaths.map(({ node }) => node))]

const afterDeath = (deaths: readonly Exit[], report: Report): Message[] | null =>
  deaths.length === 0 ? null : [say.died(nodesOf(deaths)), ...general(remedyFor('died', report, deaths[0]))]

/** Names a link that its caller has stopped using, preferably one to a service that a fault has broken. */
function afterSilence({ service_facts: all = [] }: Report): Message[] {
  const stopped = all
    .flatMap(({ facts }) => facts.filter((fact) => fact.kind === 'stopped-calling'))
    .filter(({ again_ms, may_have_tried }) => again_ms === null && !may_have_tried)
  const first = stopped.find(({ after_unseen }) => after_unseen) ?? stopped[0]
  return first ? [say.stopped(first.service, first.called)] : []
}

function afterMiss(model: Told): Message[] | null {
  const { report } = model
  const missed = report.expectations.filter(({ held }) => held === false)
  if (missed.length === 0) return null
  const deaths = deathsBehind(missed, report)
  const remedy = missed.map((one) => forMetric(one, report)).find(Boolean) ?? forOutage(missed, model)
  return [...(afterDeath(deaths, report) ?? [remedy ? say.general(remedy) : actions.missed]), say.again]
}

/** Returns the deaths that can explain a missed expectation. That of a worker doesn't explain failed requests. */
function deathsBehind(missed: readonly ExpectationResult[], report: Report): Exit[] {
  const hasMissed = (metrics: RegExp): boolean => missed.some(({ metric }) => metrics.test(metric))
  if (hasMissed(/^exits\b/)) return deathsIn(report.service_facts)
  return lastingDeaths(report).filter(({ worker }) => hasMissed(worker ? /^workers\b/ : OF_USERS))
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

/** Whether a fault has multiplied the calls or connections of a link. As many without a fault are no retries. */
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
function forOutage(missed: readonly ExpectationResult[], model: Told): Message | undefined {
  const { report, faults, badRequests = [] } = model
  const main = mainFault(model)
  const isOfFault = ({ metric, phase }: ExpectationResult): boolean => OF_USERS.test(metric) && phase !== 'baseline'
  if (main === undefined || main.good_before !== undefined || !missed.some(isOfFault)) return undefined
  const { family, targets = [] } = faults.find(({ id }) => id === main.id) ?? {}
  const haveWaited =
    missed.some(({ metric, on_failure }) => OF_TIMES.test(metric) && !on_failure) ||
    badRequests.some(({ reason, during }) => isWait(reason) && during.some(({ fault }) => fault === main.id))
  // Requests that were turned away at once need no advice to turn them away.
  if (family === 'traffic') return haveWaited ? say.overload : undefined
  if (missed.some(({ metric }) => metric.startsWith('recovery')) && failedToTheEnd(main) && main.undone_ms !== null)
    return remedyFor('no-recovery', report)
  // A planned step, such as a restart, is no failure that anybody has to detect.
  const isPlanned = family === 'operator' || faultKinds.some(({ kind, isRemedy }) => kind === main.fault && isRemedy)
  if (isPlanned) return undefined
  if (targets.some(({ role }) => role === 'leader'))
    return main.elected_ms ? say.failover : remedyFor('no-failover', { ...report, faults: [main] })
  return forLinks(main, haveWaited, report)
}

/** Whether a request was bad because its user had to wait. */
const isWait = (reason: string | null): boolean => reason === LATE || /^[a-z ]*timeout$/.test(reason ?? '')

const LINKS_MAX = 3
/** A link is out of use if this share of its calls fails. */
const OUT_SHARE = 0.8

/** Returns how long the caller was seen to wait for one request, with all its attempts; 0 = no long wait was seen. */
const waitMsOf = ({ waited_ms, timeout }: LinkPeriod): number =>
  timeout ? timeout.ms * (timeout.times ?? 1) : (waited_ms ?? 0)

const isTroubled = (period: LinkPeriod): boolean =>
  Boolean(waitMsOf(period) || period.failed || period.given_up || period.unseen)

/** Calls that were given up don't count: their timeout may be too short for a service that works. */
const isOut = ({ unseen, calls, failed = 0 }: LinkPeriod): boolean =>
  unseen !== undefined || (calls !== undefined && failed > 0 && failed >= OUT_SHARE * calls)

/**
 * Names the deepest links on which calls waited or failed, because those above them have only passed that on.
 * @param haveWaited whether users have waited too long. Otherwise they got errors in time
 */
function forLinks(fault: FaultResult, haveWaited: boolean, { links = [], impact = [] }: Report): Message | undefined {
  const troubled = links.flatMap(({ link, periods }) => {
    const period = periods.find((one) => one.fault === fault.id)
    return period && isTroubled(period) ? { link, period } : []
  })
  const deepest = troubled.filter(({ link }) => !troubled.some((other) => endsOf(other.link)[0] === endsOf(link)[1]))
  const onLinks = (some: typeof deepest, remedy: Message): Message =>
    say.onLinks(
      some.slice(0, LINKS_MAX).map(({ link }) => linkTitle(link)),
      remedy,
    )
  const requests = impact.find((row) => row.fault === fault.id)?.requests ?? []
  const usersMs = Math.max(0, ...requests.map(({ response_ms }) => response_ms.p50 ?? 0))
  // A deadline doesn't help a call that has a single timeout, unless that is what users wait for.
  const waiting = deepest.filter(({ period }) => {
    if (period.timeout === undefined) return waitMsOf(period) > 0
    const isRetried = (period.timeout.times ?? 1) > 1
    return haveWaited ? waitMsOf(period) >= usersMs / 2 : isRetried && waitMsOf(period) >= SLOW_MS
  })
  if (waiting.length > 0) return onLinks(waiting, message.weaknesses.advice['long-wait'])
  const out = deepest.filter(({ period }) => isOut(period))
  // Requests that mostly succeed without the link have a fallback already.
  if (out.length === 0 || !requests.some(({ good, total }) => 2 * good < total)) return undefined
  const isOnlyReplica = out.some(({ link }) => fault.targets.includes(endsOf(link)[1]))
  return onLinks(out, isOnlyReplica ? message.grammar.sentences([say.fallback, say.spare]) : say.fallback)
}

/** With the other reasons, calls did use the link, and a further request would not meet the fault either. */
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

function withoutMiss(report: Report): Message {
  const { end, warm_up, faults, verdict } = report
  if (end === 'ERRORED') return actions.errored
  if (end !== 'COMPLETED') return actions.unfinished
  if (warm_up?.end === 'bad') return message.warming.next
  const unexercised = faults.filter((fault) => fault.unexercised)
  if (unexercised.length > 0) return message.exercise[unexercised.some(lacksRequest) ? 'next' : 'nextIfUsed']
  if (faults.some(({ flushed }) => flushed)) return message.powerCut.afterFlush
  if (faults.some(({ not_shown }) => not_shown !== undefined)) return actions.noEffect
  const dead = nodesOf(lastingDeaths(report))
  if (verdict === 'HELD' && dead.length > 0) return say.heldButDied(dead)
  if (verdict !== 'INCONCLUSIVE')
    return faults.some(failedToTheEnd) ? say.notExpected : (blindSpotAdvice(report) ?? actions.none)
  const isOpenByLogin = report.expectations.some(({ held, with_unsent }) => held === null && with_unsent)
  if (isOpenByLogin) return message.blindSpots.next['unsent-requests']
  return faults.some(({ good_before }) => good_before !== undefined) ? actions.badBefore : actions.inconclusive
}
