/** Puts the evidence of a run into the sentences that several causes share. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { RequestImpact } from '@shared/run/figures/impact'
import { faultInSentence } from '@shared/result/words/fault-name'
import { closingReasons, closingsOf } from '@shared/run/figures/interventions'
import type { ExpectationResult, Report } from '@shared/run/report'
import { judgedFault } from '../judged'
import { noticedFor } from '../sentences'
import type { Case } from './cause'
import {
  aftermathIn,
  badRequestShare,
  endingOf,
  factsOf,
  MOST,
  stillFailing,
  affectedRequests,
  traceOf,
} from './evidence'

const say = message.weaknesses.seen

/** Says what became of requests, with one sentence for those that had the same error. */
export function outcomesOf(requests: readonly RequestImpact[]): Message[] {
  const alike = Map.groupBy(
    requests.filter(({ error }) => error !== undefined),
    ({ error }) => error!.error,
  )
  return [...alike.values()].slice(0, ERRORS_MAX).map((same) => {
    const shares = same.map(badRequestShare)
    const names = same.map(({ name }) => name)
    return say.during(names, Math.min(...shares), Math.max(...shares), endingOf(same[0]!), same[0]!.error!.error)
  })
}

const ERRORS_MAX = 3

/** Says what became of the requests of these symptoms; without named requests, what users would notice. */
export function sufferingOf(symptoms: readonly ExpectationResult[], { report, basis }: Case): Message[] {
  const outcomes = outcomesOf(affectedRequests(symptoms, report))
  const rest = symptoms.filter(({ op }) => op === undefined || outcomes.length === 0)
  return [...outcomes, ...(rest.length > 0 ? [noticedFor(rest, report, basis)] : [])]
}

/** Says how requests fared after the fault had ended. */
export function describeAftermath(
  symptoms: readonly ExpectationResult[],
  { report, basis }: Case,
  victims = stillFailing(report),
): Message[] {
  const after = aftermathIn(report)
  const alike = Map.groupBy(victims, ({ error }) => error!.error)
  if (after === undefined || alike.size === 0) return [noticedFor(symptoms, report, basis)]
  const isOver = judgedFault(report)!.restored_ms !== null
  return [...alike.values()].slice(0, ERRORS_MAX).map((same) => {
    const names = same.map(({ name }) => name)
    const isAll = same.every((one) => badRequestShare(one) >= MOST)
    return say.after(names, isAll, after.to_ms - after.from_ms, isOver, endingOf(same[0]!), same[0]!.error!.error)
  })
}

const LINE_CHARS_MAX = 160

/** Quotes the most telling log line of a service that is new since the baseline. A stack trace has its own field. */
export function newLineOf(service: string, report: Report): Message[] {
  const text = factsOf(report, 'logged').find((fact) => fact.service === service)?.text
  if (text === undefined || traceOf(service, report)) return []
  return [say.logged(service, text.length > LINE_CHARS_MAX ? `${text.slice(0, LINE_CHARS_MAX)}…` : text)]
}

/** A crash closes connections anyway, and so does a fault that refuses or resets them. */
const UNEXPECTED_CLOSINGS = closingReasons.filter((reason) => reason !== 'fault')

/** Says which connections the lab has closed where the real fault might not have. */
export const closedByLab = ({ experiment, report }: Pick<Case, 'experiment' | 'report'>): Message[] =>
  experiment.entries.every(({ keys }) => keys.fault === 'crash')
    ? []
    : closingsOf(report, (id) => faultInSentence(id, report.faults), UNEXPECTED_CLOSINGS)

/** Returns a sentence that says which experiment the next ones are about. */
export const situationOf = ({ experiment }: Pick<Case, 'experiment'>): Message => say.situation(experiment.name)

/** Names the experiment, and says what users would notice of these symptoms. */
export const plainly = (symptoms: readonly ExpectationResult[], one: Case): Message[] => [
  situationOf(one),
  noticedFor(symptoms, one.report, one.basis),
]
