/** The causes that lie in how long a service waits for another one. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { realEndSentences } from '@shared/result/words/real-ends'
import { roughMs } from '@shared/result/words/waits'
import { endsOf } from '@shared/run/figures/impact'
import type { ExpectationResult, Report } from '@shared/run/report'
import { promisesOf } from '../../base-plan'
import { linkDuring, linkIn } from '../../experiments/earlier'
import { duringFault } from '../../judged'
import { noticedFor } from '../../sentences'
import { type Case, type WeaknessRule, type Explanation, failures, hangs, withMetric } from '../cause'
import { missingIn } from '../../experiments/experiment'
import { endingOf, symptomNames, type Wait, waitOn } from '../evidence'
import { canReach, linksTowards } from '../../paths'
import { plainly, situationOf, sufferingOf } from '../wording'

const { title, seen: say } = message.weaknesses

/**
 * Users hang while a service is broken, or get right answers too late although they can do without it. The id names
 * the link to the broken service, and `link` the deepest one that waited.
 */
export const longWait: WeaknessRule = { kind: 'long-wait', explain: (one) => waitsIn(one) }

/** Users hang when an answer stalls after its head, but did not when there was no answer at all. */
export const headOnlyTimeout: WeaknessRule = {
  kind: 'head-only-timeout',
  explain(one) {
    const { experiment, observed } = one
    const hadTimeout = (request: string): boolean =>
      observed.of(request, experiment.service!).some((it) => it.experiment.kind === 'silent' && it.outcome !== 'hangs')
    if (experiment.kind !== 'stalled') return []
    return waitsIn(one).flatMap((found) => {
      const hung = symptomNames(hangs(found))
      if (found.link !== found.place || hung.length === 0 || !hung.every(hadTimeout)) return []
      const seen = [...found.seen, say.notWhenSilent(hung, experiment.service!)]
      return [{ ...found, title: title.headOnlyTimeout(...endsOf(found.place)), seen }]
    })
  },
}

/** Users hang on a link that is used only while another service is down. */
export const unprotectedFallback: WeaknessRule = {
  kind: 'unprotected-fallback',
  explain(one) {
    const { kind, link } = one.experiment
    if (kind !== 'fallback' || !one.basis.control?.unused_links?.includes(link!)) return []
    return waitsIn(one).map((found) => ({ ...found, title: title.unprotectedFallback(...endsOf(link!)) }))
  },
}

/** A service goes on waiting for a call when its own caller has given up. */
export const innerTimeout: WeaknessRule = {
  kind: 'inner-timeout',
  explain: (one) =>
    withMetric(one, 'abandoned_calls').map((symptom) => {
      const link = symptom.link!
      const [service, called] = endsOf(link)
      const outer = linksTowards(service, one.basis.plan).filter((name) => endsOf(name)[1] === service)
      const clauses = [...outer, link].flatMap((name) => waitOn(name, one.report)?.clause ?? [])
      const seen = [...plainly([symptom], one), ...clauses.map((clause) => say.sentence(clause))]
      const weight = clauses.length
      return {
        place: link,
        symptoms: [symptom],
        title: title.innerTimeout(service, called),
        seen,
        link,
        service,
        weight,
      }
    }),
}

function waitsIn(one: Case): Explanation[] {
  const { experiment, report, observed } = one
  const missing = experiment.kind === 'fallback' ? experiment.service : missingIn(experiment)
  if (missing === null) return []
  const hung = symptomNames(hangs(one))
  const hasWaited = ({ op }: ExpectationResult): boolean => {
    const impact = duringFault(report).find(({ name }) => name === op)
    if (op === undefined || observed.dependence(op, missing) === 'needed') return false
    const ending = impact && endingOf(impact)
    // Behind a breaker or a small pool, too few hang to move a percentile.
    const haveSomeHung = ending === 'unanswered' && waitOn(lastLinkOf(op, missing, one), report) !== null
    return hung.includes(op) || haveSomeHung || (ending === 'late' && !!observed.survived(op, missing))
  }
  const byLink = Map.groupBy([...failures(one).filter(hasWaited), ...hangs(one)], ({ op }) =>
    lastLinkOf(op, missing, one),
  )
  return [...byLink].map(([link, own]) => {
    const abandoned = withMetric(one, 'abandoned_calls').filter((symptom) => symptom.link === link)
    return { ...ofWait(link, own, one), symptoms: [...own, ...abandoned] }
  })
}

/** Returns the link on which a request reaches a service, or `*->service` if there are several that it may use. */
function lastLinkOf(request: string | undefined, service: string, { experiment, basis }: Case): string {
  const all = linksTowards(service, basis.plan).filter((link) => endsOf(link)[1] === service)
  const mayUse = (link: string): boolean => {
    const usedBy = linkIn(basis.control, link)?.used_by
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
  const hung = symptomNames(hangs({ symptoms }))
  const endsIn = (report: Report) =>
    duringFault(report).filter(({ name, real_ends }) => hung.includes(name) && real_ends)
  const report = longReport && endsIn(longReport).length > 0 ? longReport : one.report
  const { waitsMs, withinMs } = promisesOf(basis.description)
  const limitMs = hung.length > 0 ? waitsMs : (basis.plan.slos[0]?.good.withinMs ?? withinMs)
  const isLast = (link: string): boolean => link === place || (caller === '*' && endsOf(link)[1] === called)
  const above = caller === '*' ? linksTowards(called, basis.plan) : [place, ...linksTowards(caller, basis.plan)]
  const waits = above.flatMap((link) => waitOn(link, report) ?? [])
  const last = waits.filter(({ link }) => isLast(link)).sort((a, b) => b.ms - a.ms)[0]
  const period = linkDuring(report, place)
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
          ? [noticedFor(hangs({ symptoms }), report, basis)]
          : sufferingOf(symptoms, one)),
      ...[...new Set([last, blamed])].flatMap((wait) => (wait ? say.sentence(wait.clause) : [])),
      ...(isHidden ? [say.connectsUnseen(called)] : []),
    ],
    link,
    service: isCleared ? undefined : link && endsOf(link)[0],
    weight: [report === longReport, hung.length > 0, blamed, last, last?.period.timeout].filter(Boolean).length,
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
