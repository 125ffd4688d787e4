/**
 * What happened to a run after its result was reported: later versions judged its records again, or somebody deleted
 * them.
 */
import { words } from '../../languages'
import { translated } from '../../languages/translated'
import type { JudgedAgain, Report, ReportModel } from '../../run/report'
import { type Cell, columnsOf, paragraph, plain, type Section, section, table, cellText, warning } from '../document'
import { headlineOf, keyFigures, expectationLabel, observedText, reasonOf } from '../outcome'
import { resultOf } from './summary'

const say = words.judgedAgain

/**
 * Returns the part of a new judgement that is kept beside the reported one, or null if a reader would see no
 * difference.
 */
export function judgementBeside(reported: Report, today: Report): JudgedAgain | null {
  const {
    summary,
    end,
    verdict,
    valid,
    invalid,
    expectations,
    requests,
    availability,
    latency_ms,
    response_ms,
    slos,
    faults,
    goodput,
  } = today
  const again: JudgedAgain = {
    summary,
    end,
    verdict,
    valid,
    invalid,
    expectations,
    requests,
    availability,
    latency_ms,
    response_ms,
    slos,
    faults,
    goodput,
  }
  return changes(reported, again).length === 0 ? null : again
}

export function deletedRecords({ report }: ReportModel): Section | null {
  const iso = report.records_deleted
  if (iso === undefined) return null
  const { title, before, after } = words.deletedRecords
  return section('deleted-records', title, [paragraph([before, { kind: 'time', iso }, after])])
}

/** Shows both results of an old run. */
export function judgedAgain({ report }: ReportModel): Section | null {
  const again = report.judged_again
  if (again === undefined) return null
  const [was, now] = [headlineOf(report), headlineOf({ ...report, ...again })]
  return section('judged-again', say.title, [
    was === now
      ? paragraph(say.figures)
      : warning(say.verdict(words.headlines[now], words.headlines[was], translated(reasonOf({ ...report, ...again })))),
    table('judged-again', columnsOf(say.columns, { what: null, reported: null, today: null }), changes(report, again)),
  ])
}

/** Returns a row for each text that differs: verdict, expectations and key figures. */
function changes(report: Report, again: JudgedAgain): Cell[][] {
  const [before, after] = [textsOf(report), textsOf({ ...report, ...again })]
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name) !== after.get(name))
    .map((name) => [name, before.get(name) ?? null, after.get(name) ?? null])
}

function textsOf(report: Report): Map<string, string> {
  return new Map([
    [words.summary.title, words.headlines[headlineOf(report)]],
    ...report.expectations.map((one): [string, string] => [
      `${expectationLabel(one)} ${one.expected}`,
      `${observedText(one, report)} ${plain(resultOf(one))}`,
    ]),
    ...keyFigures(report).map(({ name, value, quantity }): [string, string] => [
      name,
      plain(cellText(value, quantity)),
    ]),
  ])
}
