/** The causes that lie in how a service calls another one: how often, and how long it waits. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { realEndSentences } from '@shared/result/words/real-ends'
import { roughMs } from '@shared/result/words/waits'
import { endsOf } from '@shared/run/figures/impact'
import type { ExpectationResult, Report } from '@shared/run/report'
import { promisesOf } from '../../base-plan'
import { duringFault } from '../../judged'
import { noticedFor } from '../../sentences'
import { type Case, type Cause, type Explanation, failures, hangs, missingIn, namesOf, withMetric } from '../cause'
import { canReach, endingOf, linksTowards, periodOf, situationOf, sufferingOf, type Wait, waitOn } from '../evidence'

const { title, seen: say } = message.weaknesses

/** Calls multiply on a link towards the broken service. Retries of several layers are one storm, on the deepest link. */
export const retryStorm: Cause = {
  kind: 'retry-storm',
  explain(one) {
    const { experiment, basis, report } = one
    const towards = experiment.service === null ? [] : linksTowards(experiment.service, basis.plan)
    const symptoms = withMetric(one, 'calls').filter(({ link }) => towards.includes(link!))
    const link = towards.find((name) => symptoms.some((symptom) => symptom.link === name))
    if (link === undefined) return []
    const seen = [situationOf(one), ...symptoms.map((symptom) => noticedFor([symptom], report, basis))]
    const service = symptoms.length === 1 && !hasRetriesAbove(link, one) ? endsOf(link)[0] : undefined
    return [{ place: link, symptoms, title: title.retryStorm(...endsOf(link)), seen, link, service }]
  },
}

/** Whether the caller of a link is called by others, whose retries may be among its calls. */
const hasRetriesAbove = (link: string, { basis }: Case): boolean => linksTowards(endsOf(link)[0], basis.plan).length > 0

/**
 * Users hang while a service is broken, or get right answers too late although they can do without it. The id names
 * the link to the broken service, and `link` the deepest one that waited.
 */
export const longWait: Cause = {
  kind: 'long-wait',
  explain(one) {
    const { experiment, report, observed } = one
    const missing = missingIn(experiment)
    if (missing === null) return []
    const hung = namesOf(hangs(one))
    const hasWaited = ({ op }: ExpectationResult): boolean => {
      const impact = duringFault(report).find(({ name }) => name === op)
      if (op === undefined || observed.dependence(op, missing) === 'needed') return false
      return hung.includes(op) || (impact !== undefined && endingOf(impact) === 'late' && !!observed.gotBy(op, missing))
    }
    const symptoms = [...failures(one).filter(hasWaited), ...hangs(one)]
    const byLink = Map.groupBy(symptoms, ({ op }) => lastLinkOf(op, missing, one))
    return [...byLink].map(([link, own]) => ofWait(link, own, one))
  },
}

/** Returns the link on which a request reaches a service, or `*->service` if there are several that it may use. */
function lastLinkOf(request: string | undefined, service: string, { experiment, basis }: Case): string {
  const all = linksTowards(service, basis.plan).filter((link) => endsOf(link)[1] === service)
  const mayUse = (link: string): boolean => {
    const usedBy = basis.control?.links?.find((one) => one.link === link)?.used_by
    if (request === undefined) return true
    return usedBy ? usedBy.includes(request) : canReach(request, endsOf(link)[0], basis.plan)
  }
  const used =
    all.length === 1 ? all : all.filter((link) => mayUse(link) && !basis.control?.unused_links?.includes(link))
  return experiment.link ?? (used.length === 1 ? used[0]! : `*->${service}`)
}

/** A wait of this length has outlasted the commonest default timeout. */
const ENDLESS_MS = 31_000

function ofWait(place: string, symptoms: ExpectationResult[], one: Case): Explanation {
  const { basis, longReport } = one
  const [caller, called] = endsOf(place)
  const hung = namesOf(hangs({ ...one, symptoms }))
  const endsIn = (report: Report) =>
    duringFault(report).filter(({ name, real_ends }) => hung.includes(name) && real_ends)
  const report = longReport && endsIn(longReport).length > 0 ? longReport : one.report
  const { waitsMs, withinMs } = promisesOf(basis.description)
  const limitMs = hung.length > 0 ? waitsMs : (basis.plan.slos[0]?.good.withinMs ?? withinMs)
  const isLast = (link: string): boolean => link === place || (caller === '*' && endsOf(link)[1] === called)
  const above = caller === '*' ? linksTowards(called, basis.plan) : [place, ...linksTowards(caller, basis.plan)]
  const waits = above.flatMap((link) => waitOn(link, report) ?? [])
  const last = waits.filter(({ link }) => isLast(link)).sort((a, b) => b.ms - a.ms)[0]
  const period = periodOf(place, report)
  // Calls of less than a second leave no wait, and attempts to connect that hang or are refused leave no trace at all.
  const wereQuick = hung.length > 0 && period?.calls !== undefined && !period.unseen && (last?.ms ?? 0) < limitMs
  const isCleared = wereQuick || (last?.period.timeout !== undefined && last.ms < limitMs)
  const blamed = isCleared ? waits.find(({ ms }) => ms >= limitMs) : last
  const link = blamed?.link ?? (isCleared || caller === '*' ? undefined : place)
  const ends = realEndSentences(endsIn(report))
  const isHidden = (isCleared || !last) && period?.unseen === 'hanging'
  return {
    place,
    symptoms,
    title: isCleared || !link ? title.waitsFor(called, hung.length > 0) : titleOf(link, blamed, limitMs),
    seen: [
      situationOf(one),
      ...(ends.length > 0
        ? ends
        : hung.length > 0
          ? [noticedFor(hangs({ ...one, symptoms }), report, basis)]
          : sufferingOf(symptoms, one)),
      ...[...new Set([last, blamed])].flatMap((wait) => (wait ? say.sentence(wait.clause) : [])),
      ...(isHidden ? [say.connectsUnseen(called)] : []),
    ],
    link,
    service: isCleared ? undefined : link && endsOf(link)[0],
    weight: Number(report === longReport) + Number(hung.length > 0) + Number(last?.period.timeout !== undefined),
  }
}

function titleOf(link: string, wait: Wait | undefined, limitMs: number): Message {
  const [caller, called] = endsOf(link)
  const timeout = wait?.period.timeout
  if (timeout === undefined) return ((wait?.ms ?? 0) >= ENDLESS_MS ? title.noTimeout : title.waitsLong)(caller, called)
  return timeout.ms >= limitMs
    ? title.longTimeout(caller, called, roughMs(timeout.ms))
    : title.longRetries(caller, called)
}
