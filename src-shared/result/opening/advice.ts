/** Says what to do after a run. A remedy follows from what was seen, and is marked as untested. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { verdictsIn } from '../../plan/expectations/data-checks'
import type { Metric } from '../../plan/expectations/metrics'
import { faultKinds } from '../../plan/faults'
import { blindSpotAdvice } from '../../run/blind-spots'
import { isAboutTwice } from '../../run/figures/declared-checks'
import { endsOf, type LinkPeriod } from '../../run/figures/impact'
import { type ExpectationResult, had, type Report } from '../../run/report'
import { linkTitle } from '../charts/link-charts'
import { failedToTheEnd, mainFault, type Told } from './account'

const { actions } = message.results.summary
const say = message.opening.advice
const usual = message.weaknesses.advice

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

function afterViolation(report: Report): Message[] | null {
  if (report.lost_writes) return [say.general(usual['lost-writes']), say.again]
  const [inconsistent] = verdictsIn(report).find(([, { verdict }]) => verdict === 'violated') ?? []
  if (inconsistent)
    return [message.dataChecks[inconsistent].next, ...(had(report, 'leader') ? [say.general(say.stale)] : [])]
  const violated = report.checks?.find(({ verdict }) => verdict === 'violated')
  if (violated === undefined) return null
  const remedy = isAboutTwice(violated) ? 'done-twice' : violated.kind === 'effect' ? 'lost-writes' : null
  return [message.declaredChecks.section.next, ...(remedy ? [say.general(usual[remedy])] : [])]
}

function afterMiss(model: Told): Message[] | null {
  const missed = model.report.expectations.filter(({ held }) => held === false)
  if (missed.length === 0) return null
  const remedy = missed.map(({ metric }) => BY_METRIC[metric as Metric]).find(Boolean) ?? forOutage(missed, model)
  return [remedy ? say.general(remedy) : actions.missed, say.again]
}

/** These metrics name a cause. */
const BY_METRIC: Partial<Record<Metric, Message>> = {
  attempts: usual['retry-storm'],
  calls: usual['retry-storm'],
  connections: usual['reconnect-storm'],
  early_retries: usual['retry-after-ignored'],
  abandoned_calls: usual['inner-timeout'],
  wrong_answers: usual['wrong-answers'],
  exits: usual.died,
  'shutdown.dropped': usual['no-drain'],
  'shutdown.killed': usual['ignores-stop'],
  'startup.errors': usual['ready-too-early'],
  'workers.resumed': usual['stuck-worker'],
}

const OF_USERS = /^(availability|unavailability|latency|response|recovery|leaderless|goodput|failures|slo)\b/

/** Returns the usual remedy for requests that failed or waited; undefined = the run doesn't suggest one. */
function forOutage(missed: readonly ExpectationResult[], model: Told): Message | undefined {
  const { report, faults } = model
  const main = mainFault(model)
  const isOfFault = ({ metric, phase }: ExpectationResult): boolean => OF_USERS.test(metric) && phase !== 'baseline'
  if (main === undefined || main.good_before !== undefined || !missed.some(isOfFault)) return undefined
  const { family, targets = [] } = faults.find(({ id }) => id === main.id) ?? {}
  if (family === 'traffic') return say.overload
  if (missed.some(({ metric }) => metric.startsWith('recovery')) && failedToTheEnd(main) && main.undone_ms !== null)
    return usual['no-recovery']
  // A planned step, such as a restart, is no failure that anybody has to detect.
  const isPlanned = family === 'operator' || faultKinds.some(({ kind, isRemedy }) => kind === main.fault && isRemedy)
  if (isPlanned) return undefined
  if (targets.some(({ role }) => role === 'leader')) return main.elected_ms ? say.failover : usual['no-failover']
  return forLinks(main.id, report)
}

const LINKS_MAX = 3

const hasWaited = ({ waited_ms, timeout }: LinkPeriod): boolean => waited_ms !== undefined || (timeout?.times ?? 1) > 1
const hasFailed = ({ failed, given_up, unseen }: LinkPeriod): boolean => Boolean(failed || given_up || unseen)

/** Names the deepest links on which calls waited or failed, because those above them have only passed that on. */
function forLinks(fault: string, { links = [] }: Report): Message | undefined {
  const troubled = links.flatMap(({ link, periods }) => {
    const period = periods.find((one) => one.fault === fault)
    return period && (hasWaited(period) || hasFailed(period)) ? { link, period } : []
  })
  const deepest = troubled.filter(({ link }) => !troubled.some((other) => endsOf(other.link)[0] === endsOf(link)[1]))
  const waiting = deepest.filter(({ period }) => hasWaited(period))
  const named = (waiting.length > 0 ? waiting : deepest).slice(0, LINKS_MAX).map(({ link }) => linkTitle(link))
  return named.length === 0 ? undefined : say.onLinks(named, waiting.length > 0 ? usual['long-wait'] : say.fallback)
}

function withoutMiss(report: Report): Message {
  const { end, warm_up, faults, verdict } = report
  if (end === 'ERRORED') return actions.errored
  if (end !== 'COMPLETED') return actions.unfinished
  if (warm_up?.end === 'bad') return message.warming.next
  if (faults.some(({ unexercised }) => unexercised)) return message.exercise.next
  if (faults.some(({ flushed }) => flushed)) return message.powerCut.afterFlush
  if (faults.some(({ not_shown }) => not_shown !== undefined)) return actions.noEffect
  if (verdict !== 'INCONCLUSIVE')
    return faults.some(failedToTheEnd) ? say.notExpected : (blindSpotAdvice(report) ?? actions.none)
  return faults.some(({ good_before }) => good_before !== undefined) ? actions.badBefore : actions.inconclusive
}
