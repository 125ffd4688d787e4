/** Tells a run in one line. Each function returns several wordings, the fullest first; `chooseLine` takes one that fits. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { blindSpotsInShort } from '../../run/blind-spots'
import { isProof } from '../../run/evidence'
import { isOutage } from '../../run/figures/impact'
import { hadLoad, type LoadReport, type Report } from '../../run/report'
import type { Effects } from '../../call-by-call/effects'
import type { Timeouts } from '../../timeouts/timeouts'
import { linkTitle } from '../charts/link-charts'
import { countBad, type RunFacts } from '../facts/facts'
import { recoveryOf } from '../facts/recovery'
import { headlineOf, observedValue, reasonOf } from '../outcome'
import { conclusiveTimeouts, hasOtherUnmet } from '../timeouts/headline'
import { deaths, recovery } from './account'
import { plainLimit, plainName } from './expectations'
import { toldFault } from './told-fault'

const say = message.opening.line
const { sentences } = message.grammar

/** Returns the lines of a run, with what limits its news before that. */
export function linesOfRun(report: Report, facts: RunFacts): Message[] {
  const isEarly = report.valid && report.end !== 'COMPLETED' && headlineOf(report) !== 'PLAYGROUND'
  const isBad = report.verdict === 'NOT_HELD' || (report.timeouts?.flags.length ?? 0) > 0
  const caveats = [...(isEarly ? [say.endedEarly] : []), ...(report.valid && !isBad ? blindSpotsInShort(report) : [])]
  return afterCaveats(caveats, newsOf(report, facts))
}

/** If no news fits beside the caveats, they stand alone. */
export const afterCaveats = (caveats: readonly Text[], news: readonly Text[]): Message[] => [
  ...news.map((one) => sentences([...caveats, one])),
  ...(caveats.length > 0 ? [sentences([...caveats])] : []),
]

/** Returns what has happened, without the blind spots. */
export function newsOf(report: Report, facts: RunFacts): Message[] {
  if (!report.valid) return [reasonOf(report), sentences([say.invalid, ...damage(report).slice(0, 1)]), say.invalid]
  const timeouts = conclusiveTimeouts(report)
  if (timeouts && !hasOtherUnmet(report)) return ofTimeouts(timeouts)
  if (report.effects?.findings.length) return ofFindings(report.effects)
  if (report.verdict === 'INCONCLUSIVE' && headlineOf(report) !== 'PLAYGROUND') return withoutAnswer(report)
  if (report.effects && report.verdict === 'HELD') return [say.noFinding(report.effects.faults_hit)]
  if (!hadLoad(report) || report.requests.total === 0) return [...missed(report), ...withoutAnswer(report)]
  return ofLoad(report, facts)
}

function ofTimeouts({ links, flags: [first, ...others] }: Timeouts): Message[] {
  if (first === undefined) return [say.noFlag(links.length)]
  const flag = say.flag(message.timeoutReport.flags.kinds[first.kind], linkTitle(first.link))
  return others.length > 0 ? [say.firstOf(others.length + 1, flag), flag] : [flag]
}

function ofFindings({ findings }: Effects): Message[] {
  const { headline, condition } = findings[0]!
  const wordings = [message.callReport.verdict.one(headline, condition), message.systems.sentence(headline)]
  return findings.length > 1 ? wordings.map((one) => say.firstOf(findings.length, one)) : wordings
}

function withoutAnswer(report: Report): Message[] {
  const { blind_spots: _named, ...alone } = report
  const { faults, expectations } = report
  const open = expectations.filter(({ held }) => held === null).length
  const why = faults.some(({ not_shown }) => not_shown !== undefined)
    ? say.noEffect
    : faults.some(({ good_before }) => good_before !== undefined)
      ? say.badBefore
      : open > 0
        ? say.unanswered(open, expectations.length)
        : say.noConclusion
  return [reasonOf(alone), why]
}

/** The worst news comes first, and the fault is named if there is room. The timeline shows it anyway. */
function ofLoad(report: LoadReport, facts: RunFacts): Message[] {
  const { main, confirmed } = facts
  const isStuck = main !== undefined && recoveryOf(main.result).kind === 'not restored'
  const afterwards = main ? recovery(main, facts, report) : []
  const [harm, isOut] = harmOf(report, facts)
  const grave = [...damage(report), ...deaths(facts), ...(isOut ? [harm] : []), ...(isStuck ? afterwards : [])]
  const failures = missed(report)
  const news = grave.length > 0 ? grave.slice(0, 1) : failures.length > 0 ? failures : [harm]
  const cause =
    confirmed.length > 1
      ? [message.opening.several(confirmed.length)]
      : main
        ? [toldFault(main)]
        : report.faults.length === 0
          ? [message.opening.noFault]
          : []
  const fullest = news[0] === harm && afterwards.length === 1 ? [sentences([...cause, harm, ...afterwards])] : []
  return [...fullest, ...news.flatMap((one) => [sentences([...cause, one]), one])]
}

/** Returns the outage of a named request during the main fault, or else the bad requests of the whole run. */
function harmOf(report: LoadReport, { main }: RunFacts): [harm: Message, isOut: boolean] {
  const out = main?.requests.filter(({ availability, total, good }) => isOutage(availability, total - good)) ?? []
  const [worst] = out.toSorted((a, b) => b.total - b.good - (a.total - a.good))
  if (worst) return [say.outage(worst.name, worst.total - worst.good, worst.total, out.length - 1), true]
  const [{ total }, bad] = [report.requests, countBad(report)]
  return [bad > 0 ? say.bad(bad, total) : message.opening.users.noneFailed(total), isOutage(1 - bad / total, bad)]
}

function damage({ lost_writes: lost, linearizable, checks = [] }: Report): Message[] {
  return [
    ...(lost ? [message.opening.data.lost(lost)] : []),
    ...(linearizable?.verdict === 'violated' ? [message.opening.data.inconsistent] : []),
    ...checks.filter(({ verdict }) => verdict === 'violated').map(({ name }) => say.violated(name)),
  ]
}

/** Returns the wordings of the first expectation that was not met. */
function missed(report: Report): Message[] {
  const all = report.expectations.filter(({ held }) => held === false)
  const first = all.find(isProof) ?? all[0]
  if (first === undefined) return []
  const item = message.opening.expectations.item(plainName(first), observedValue(first, report), plainLimit(first))
  return [message.systems.sentence(item), say.missed(all.length, report.expectations.length)]
}
