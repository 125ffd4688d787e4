/** The first part of a result: verdict, expectations, key figures and timeline. */
import { texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import { verdictsIn } from '../../plan/expectations/data-checks'
import { isAboutTwice } from '../../run/figures/declared-checks'
import { type ExpectationResult, type Report, type ReportModel } from '../../run/report'
import { guardOf } from '../../run/studies/repeat'
import { timelineChart, type TimelineChart } from '../charts/timeline'
import {
  type Block,
  type Cell,
  columnsOf,
  type Inline,
  paragraph,
  type Section,
  section,
  strong,
  table,
  toned,
  warning,
} from '../document'
import {
  headlineOf,
  headlineSigns,
  headlineTones,
  keyFigures,
  expectationLabel,
  observedText,
  reasonOf,
} from '../outcome'
import { findingList } from './call-by-call'
import { impactBlocks } from './impact'
import { interventionBlocks } from './interventions'
import { timeouts } from './links'

const say = words.summary

/** A drill has no expectations: its debrief takes the place of the verdict. */
export function verdict({ report, hypothesis, drill }: ReportModel): Section | null {
  if (drill) return null
  const headline = headlineOf(report)
  return section('verdict', say.title, [
    {
      kind: 'verdict',
      headline: words.headlines[headline],
      tone: headlineTones[headline],
      sign: headlineSigns[headline],
      sentence: translated(reasonOf(report)),
      end: say.run(report.end, stoppedBy(report)),
    },
    !report.valid && warning(say.invalid),
    report.end !== 'COMPLETED' && warning(report.end === 'CANCELED' ? say.canceled : say.errored),
    findingList(report),
    ...interventionBlocks(report),
    ...impactBlocks(report),
    timeouts(report),
    hypothesis !== null && { kind: 'text', look: 'quote', text: translated(hypothesis) },
    report.expectations.length > 0 && expectations(report),
    powerCuts(report),
    { kind: 'figures', figures: keyFigures(report) },
    paragraph([strong(say.next), ` ${nextAction(report)}`]),
  ])
}

/** Says what the power cuts have dropped, and what that shows if no write was lost. */
function powerCuts({ faults, lost_writes, checks = [] }: Report): Block | null {
  const bytes = faults.flatMap(({ dropped_bytes }) => dropped_bytes ?? [])
  if (bytes.length === 0) return null
  const total = bytes.reduce((sum, one) => sum + one, 0)
  const { plainCrash, summary } = texts.powerCut
  const hasLoss = Boolean(lost_writes) || checks.some((one) => one.verdict === 'violated' && !isAboutTwice(one))
  return paragraph(total === 0 ? plainCrash(bytes.length) : summary(bytes.length, total, hasLoss))
}

function stoppedBy({ stopped_by: by }: Report): string | null {
  const guard = guardOf(by)
  if (guard !== null) return say.byGuard(guard)
  return by === 'person' ? say.byPerson : by && translated(by)
}

function expectations(report: Report): Block {
  const rows = report.expectations.map((one): Cell[] => [
    expectationLabel(one),
    one.expected,
    observedText(one, report),
    resultOf(one),
  ])
  return table(
    'expectations',
    columnsOf(say.columns, { metric: null, expected: null, observed: null, result: null }),
    rows,
  )
}

export const resultOf = ({ held, unexercised }: ExpectationResult): Inline =>
  toned(held, say.met, say.missed, unexercised ? texts.exercise.state : say.open)

function nextAction(report: Report): string {
  const { actions } = say
  if (report.cleanup.done < report.cleanup.of) return actions.clean
  if (!report.valid) return actions.invalid
  if (report.effects?.findings.length) return texts.callReport.next.found
  if (report.effects && report.end === 'COMPLETED')
    return texts.callReport.next[report.verdict === 'HELD' ? 'none' : 'open']
  const [violated] = verdictsIn(report).find(([, { verdict }]) => verdict === 'violated') ?? []
  if (violated) return texts.dataChecks[violated].next
  if (report.checks?.some(({ verdict }) => verdict === 'violated')) return texts.declaredChecks.section.next
  if (report.expectations.some(({ held }) => held === false)) return actions.missed
  if (report.end === 'ERRORED') return actions.errored
  if (report.end !== 'COMPLETED') return actions.unfinished
  if (report.warm_up?.end === 'bad') return texts.warming.next
  if (report.faults.some(({ unexercised }) => unexercised)) return texts.exercise.next
  if (report.faults.some(({ not_shown }) => not_shown !== undefined)) return actions.noEffect
  if (report.verdict === 'INCONCLUSIVE' && report.faults.some(({ good_before }) => good_before !== undefined))
    return actions.badBefore
  return report.verdict === 'INCONCLUSIVE' ? actions.inconclusive : actions.none
}

export const timeline = ({ timeline: recorded, drill }: ReportModel): Section =>
  timelineSection(timelineChart(recorded, drill))

/** @param chart null = no load was recorded */
export const timelineSection = (chart: TimelineChart | null): Section =>
  section('timeline', words.timeline.title, [
    chart === null ? paragraph(words.timeline.empty) : { kind: 'timeline', chart },
  ])
