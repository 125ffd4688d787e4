/** What each service did after each fault, in sentences. */
import { grammar, texts } from '../../languages'
import { rankOf, type ServiceFact, type ServiceFacts } from '../../run/figures/service-facts'
import { ranElsewhere, type Report, type ReportModel } from '../../run/report'
import { type Block, code, list, note, paragraph, type Section, section, strong, type RichText } from '../document'
import { faultTextInSentence } from '../words/fault-name'
import { count, seconds } from '../words/numbers'

const say = texts.serviceFacts

const GROUPS_MAX = 12
const FACTS_MAX = 8

export function serviceFacts({ report }: ReportModel): Section | null {
  const all = report.service_facts
  if (all === undefined) {
    const why = ranElsewhere(report) ? say.elsewhere : say.earlier
    return report.faults.length === 0 ? null : section('services', say.title, [note(why)], { summary: why })
  }
  if (all.length === 0) return null
  const notable = all.filter(({ facts }) => facts.length > 0)
  const shown = all.length > GROUPS_MAX ? notable.slice(0, GROUPS_MAX) : all
  const total = all.reduce((sum, { facts }) => sum + facts.length, 0)
  const left = shown.reduce((rest, { facts }) => rest - Math.min(FACTS_MAX, facts.length), total)
  const [first] = mostImportant(all, 1)
  return section(
    'services',
    say.title,
    [...shown.flatMap((group) => blocksOfGroup(group, report)), left > 0 && note(say.more(left)), note(say.note)],
    { summary: first ? factText(first) : say.nothing },
  )
}

function blocksOfGroup({ faults, from_ms, facts }: ServiceFacts, report: Report): Block[] {
  const names = faults.map((id) => faultTextInSentence(id, report.faults))
  return [
    paragraph(strong(names.length === 0 ? say.withoutFault : say.after(names, timeText(from_ms)))),
    facts.length === 0 ? paragraph(say.nothing) : list(facts.slice(0, FACTS_MAX).map(factText)),
  ]
}

/** Returns the first facts of the groups that have the most important ones. */
export const mostImportant = (all: readonly ServiceFacts[], most: number): ServiceFact[] =>
  all
    .filter(({ facts }) => facts.length > 0)
    .toSorted((a, b) => rankOf(a.facts[0]!) - rankOf(b.facts[0]!))
    .flatMap(({ facts }) => facts)
    .slice(0, most)

/** Traffic is read five times a second, so more digits would mean nothing. */
const timeText = (ms: number): string => seconds(ms, 1)
const endText = (ms: number | null): string | null => (ms === null ? null : timeText(ms))

export function factText(fact: ServiceFact): RichText {
  const [{ service }, at] = [fact, timeText(fact.at_ms)]
  switch (fact.kind) {
    case 'exited': {
      const { node, signal, by_lab: isByLab, back_ms: backMs } = fact
      const end = fact.port_closed
        ? say.closedPort(node, at)
        : signal === null
          ? (isByLab ? say.stoppedByLab : say.exited)(node, at, fact.code)
          : (isByLab ? say.killedByLab : say.killed)(node, at, signal)
      const cause = fact.out_of_memory ? [texts.containerNodes.hadNoMemory] : []
      return grammar.sentences([end, ...cause, backMs === null ? say.notBack : say.back(timeText(backMs))])
    }
    case 'stopped-calling': {
      const silence = fact.may_have_tried ? say.noCallArrived : fact.after_unseen ? say.notCalling : say.stoppedCalling
      return grammar.sentences([
        fact.bytes_only && !fact.may_have_tried
          ? say.sentNothing(service, fact.called, at, timeText(fact.again_ms!))
          : silence(service, fact.called, at, endText(fact.again_ms)),
        ...(fact.waiting ? [say.waiting(fact.waiting)] : []),
        ...(fact.background ? [say.onlyBackground] : []),
      ])
    }
    case 'kept-sending':
      return say.keptSending(service, fact.called, at, endText(fact.until_ms))
    case 'piled-up': {
      const figures = [count(fact.peak), at, fact.baseline_peak] as const
      if (fact.called === undefined) return say.piledRequests(service, ...figures)
      return (fact.what === 'calls' ? say.piledCalls : say.piledConnections)(service, fact.called, ...figures)
    }
    case 'answered': {
      const { caller, request = null } = fact
      const start =
        caller === undefined
          ? say.answeredUsers(service, fact.count, request, at)
          : say.answeredCalls(service, caller, fact.count, request, at)
      return [start, code(fact.error)]
    }
    case 'logged':
      return [say.logged(service, fact.count, fact.at_least === true, at), code(fact.text)]
  }
}
