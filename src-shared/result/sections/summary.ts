/** The first part of a result: what happened, its timeline, what to do, and the evidence. */
import { grammar, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import { isAboutTwice } from '../../run/figures/declared-checks'
import { type ExpectationResult, had, type Report, type ReportModel } from '../../run/report'
import { guardOf } from '../../run/studies/repeat'
import { timelineChart, type TimelineChart } from '../charts/timeline'
import {
  advice,
  type Block,
  type Cell,
  columnsOf,
  facts,
  type Inline,
  list,
  note,
  paragraph,
  present,
  type Section,
  section,
  table,
  type RichText,
  toned,
  warning,
} from '../document'
import type { RunFacts } from '../facts/facts'
import { accountOf } from '../opening/account'
import { adviceFor } from '../opening/advice'
import { plainItem } from '../opening/expectations'
import { linesOfRun } from '../opening/lines'
import { keyFigures, expectationLabel, missedObjectives, observedText, shownHeadline } from '../outcome'
import { hasOtherUnmet } from '../timeouts/headline'
import { findingList } from './call-by-call'
import { loggedTrouble } from './course'
import { impactGrid, impactRemarks } from './impact'
import { interventionBlocks } from './interventions'
import { timeouts } from './links'

const say = words.summary

/** A measurement of timeouts counts its flags. Its expectations are in their own section, unless they say more. */
const countsFlags = (report: Report): boolean => had(report, 'timeouts') && !hasOtherUnmet(report)

/** A drill has no expectations: its debrief takes the place of the verdict. */
export function verdict(model: ReportModel, runFacts: RunFacts): Section | null {
  const { report, drill } = model
  if (drill) return null
  const { text, tone, sign } = shownHeadline(report)
  const tally = countsFlags(report) ? '' : tallyOf(report)
  return section('verdict', say.title, [
    {
      kind: 'verdict',
      headline: translated(text),
      tone,
      sign,
      sentence: translated(accountOf(model, runFacts)),
      lines: linesOfRun(report, runFacts).map(translated),
      end: report.end === 'COMPLETED' ? tally : say.run(report.end, stoppedBy(report)),
    },
    !report.valid && warning(say.invalid),
    report.end !== 'COMPLETED' && warning(report.end === 'CANCELED' ? say.canceled : say.errored),
    findingList(report),
  ])
}

/** What to do, and the figures that are read at one look. */
export function conclusion(model: ReportModel, runFacts: RunFacts): Section | null {
  const { report, drill } = model
  if (drill) return null
  const figures = keyFigures(report)
  return section('conclusion', say.title, [
    advice(translated(adviceFor(model, runFacts))),
    ...interventionBlocks(report),
    ...impactGrid(report),
    figures.length > 0 && { kind: 'figures', figures },
  ])
}

/** What the verdict rests on. In the window, it follows the timeline. */
export function evidence(model: ReportModel, runFacts: RunFacts): Section | null {
  const { report, drill } = model
  if (drill || countsFlags(report)) return null
  const objectives = report.valid ? missedObjectives(report).map((one) => translated(one)) : []
  const blocks = [
    ...unmet(report),
    ...impactRemarks(report),
    timeouts(report),
    loggedTrouble(model, runFacts),
    powerCuts(report),
    objectives.length > 0 &&
      facts([[words.objectives.columns.objective, grammar.sentences([...objectives, say.unexpected])]]),
  ]
  return section('evidence', say.title, blocks, { isBelow: true })
}

function tallyOf({ expectations: all, valid }: Report): string {
  const met = all.filter(({ held }) => held).length
  return valid && all.length > 0 ? texts.opening.expectations.tally(met, all.length) : ''
}

const UNMET_MAX = 5

/** Lists the expectations that were not met, and then those without an answer. */
function unmet(report: Report): Block[] {
  const all = [false, null].flatMap((answer) => report.expectations.filter(({ held }) => held === answer))
  const items = all
    .slice(0, UNMET_MAX)
    .map((one): RichText => [
      resultOf(one),
      ` · ${translated(plainItem(one, report))} `,
      { kind: 'note', text: `(${one.metric})` },
    ])
  return present([
    items.length > 0 && list(items),
    all.length > UNMET_MAX && note(texts.opening.expectations.more(all.length - UNMET_MAX)),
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

/** All expectations as the plan has them, below the user's own words. */
export function expectations({ report, hypothesis, drill }: ReportModel): Section | null {
  if (drill) return null
  const rows = report.expectations.map((one): Cell[] => [
    expectationLabel(one, report.faults),
    one.expected,
    observedText(one, report),
    resultOf(one),
  ])
  const columns = columnsOf(say.columns, { metric: null, expected: null, observed: null, result: null })
  return section(
    'expectations',
    texts.opening.expectations.title,
    [
      hypothesis !== null && { kind: 'text', look: 'quote', text: translated(hypothesis) },
      rows.length > 0 && table('expectations', columns, rows),
    ],
    { summary: tallyOf(report) },
  )
}

export const resultOf = ({ held, unexercised }: ExpectationResult): Inline =>
  toned(held, say.met, say.missed, unexercised ? texts.exercise.state : say.open)

export const timeline = ({ timeline: recorded, drill }: ReportModel): Section =>
  timelineSection(timelineChart(recorded, drill))

/** @param chart null = no load was recorded */
export const timelineSection = (chart: TimelineChart | null): Section =>
  section('timeline', words.timeline.title, [
    chart === null ? paragraph(words.timeline.empty) : { kind: 'timeline', chart },
  ])
