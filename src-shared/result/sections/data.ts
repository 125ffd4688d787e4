/** The results of the checks of the data, and the operations that show a violation. */
import { texts, words } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import { type CheckName, checkNames, checks } from '../../plan/expectations/data-checks'
import { type VerdictResult, verdictsIn, type Violation } from '../../run/figures/data-checks'
import { type Report, type ReportModel, wasChecked } from '../../run/report'
import type { Timeline } from '../../run/timeline'
import { layOut } from '../charts/violation-lanes'
import {
  type Block,
  type Cell,
  code,
  columnsOf,
  facts,
  note,
  paragraph,
  type Section,
  section,
  table,
} from '../document'
import { count, duration, seconds } from '../words/numbers'

const say = words.data

/** Verdicts come before counts. */
export const SHOWN_CHECKS = (['verdict', 'count'] as const).flatMap((finds) =>
  checkNames.filter((name) => checks[name].finds === finds),
)

/** Returns the count of a check, or its verdict as a word; null = it has no result. */
export function checkValue(report: Report, name: CheckName): number | Message | null {
  const result = report[name] ?? null
  return result === null || typeof result === 'number' ? result : message.results.data.verdicts[result.verdict]
}

export function data({ report, violation, timeline }: ReportModel): Section | null {
  const names = SHOWN_CHECKS.filter((name) => wasChecked(report, name))
  if (names.length === 0) return null
  const verdicts = verdictsIn(report)
  const isEmpty = verdicts.some(([, { operations }]) => operations === 0)
  const valueText = (name: CheckName): string => {
    if (isEmpty && checks[name].finds === 'count') return words.outcome.notMeasured
    const value = checkValue(report, name)
    if (value === null) return words.outcome.notReported
    return typeof value === 'number' ? count(value) : translated(value)
  }
  return section(
    'data',
    say.title,
    [
      facts([
        ...names.map((name): [string, string] => [texts.dataChecks[name].title, valueText(name)]),
        ...verdicts.flatMap(([, result]) => effortOf(result)),
      ]),
      ...verdicts.map(([name, { verdict, reason }]) =>
        note(
          texts.grammar.sentences([
            texts.dataChecks[name].means[verdict],
            ...(reason ? [words.outcome.asSentences([translated(reason)])] : []),
          ]),
        ),
      ),
      ...(violation === undefined ? [] : violationBlocks(violation, timeline)),
    ],
    { summary: texts.grammar.clauses(names.map((name) => texts.dataChecks[name].summary(valueText(name)))) },
  )
}

/** Returns how much a check has looked at, and for how long, as far as it reports that. */
const effortOf = ({ operations, keys, seconds: durationS }: VerdictResult): ([string, string] | false)[] => [
  operations !== undefined && [say.operations, count(operations)],
  keys !== undefined && [say.keys, count(keys)],
  durationS !== undefined && operations !== 0 && [say.time, duration(durationS * 1_000)],
]

/** Shows the operations on lanes, then lists them in the longest order that fits. */
function violationBlocks(violation: Violation, { faults }: Timeline): Block[] {
  const exactly = (ns: number): string => seconds(ns / 1e6, 4)
  const bars = layOut(violation).lanes.flatMap((lane) =>
    lane.bars.map(({ position, label }) => ({
      ...violation.operations[position]!,
      client: lane.client,
      label,
      position,
    })),
  )
  const placeOf = (position: number): number => violation.longest_order.indexOf(position)
  const rank = (position: number): number => (placeOf(position) < 0 ? Infinity : placeOf(position))
  const rows = bars
    .toSorted((a, b) =>
      rank(a.position) === rank(b.position) ? a.position - b.position : rank(a.position) - rank(b.position),
    )
    .map((bar): Cell[] => {
      const place = placeOf(bar.position)
      const missing: Cell = bar.end_ns === null ? say.maybeNever : { kind: 'tone', tone: 'bad', text: say.noPlace }
      return [
        place < 0 ? missing : String(place + 1),
        bar.client,
        code(translated(bar.label)),
        exactly(bar.start_ns),
        bar.end_ns === null ? say.noAnswer : exactly(bar.end_ns),
      ]
    })
  return [
    paragraph(
      say.caption(
        count(violation.prefix.operations),
        violation.key,
        exactly(violation.prefix.until_ns),
        violation.operations.length,
      ),
    ),
    { kind: 'operations', violation, faults },
    table(
      'violation',
      columnsOf(say.columns, { order: null, client: null, operation: null, from: null, to: null }),
      rows,
      say.violation,
    ),
  ]
}
