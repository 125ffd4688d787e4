/** What each fault did to each named request: a table to read at one look, and the numbers behind it. */
import { grammar, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import { type ErrorCount, type ImpactRow, LATE, type Period, type RequestImpact } from '../../run/figures/impact'
import { objectiveOf } from '../../run/figures/slo'
import type { Report, ReportModel } from '../../run/report'
import {
  type Block,
  type Cell,
  columnsOf,
  type Inline,
  list,
  note,
  type Section,
  section,
  signed,
  table,
  type RichText,
} from '../document'
import { faultTextInSentence } from '../words/fault-name'
import { count, duration, NONE, PERCENT } from '../words/numbers'
import { realEndSentences } from '../words/real-ends'

const say = texts.impact

/** Returns the table of faults × requests with its legend; nothing if the requests have no names. */
export function impactGrid(report: Report): Block[] {
  const { impact = [], by_request: requests = [] } = report
  if (impact.length === 0) return []
  const baseline = impact.find(({ fault }) => fault === null)
  const objective = objectiveOf(report)
  const rows = impact.map((row): Cell[] => [
    [periodName(row), ...remarksOn(row, report)],
    ...row.requests.map((one, i) => cellOf(one, baseline?.requests[i], objective)),
  ])
  const unconfirmed = report.faults
    .filter(({ effective_ms }) => effective_ms === null)
    .map(({ id }): Cell[] => [[{ kind: 'fault', id }, aside(say.notConfirmed)], ...requests.map(() => null)])
  const columns = [words.faults.columns.fault, ...requests.map(({ name }) => name)]
  const grid: Block = { ...table('impact', columns, [...rows, ...unconfirmed], say.title), isWide: true }
  return [grid, note(say.legend)]
}

/** Returns what the cells of that table have no room for. */
export const impactRemarks = (report: Report): Block[] => [...wholeErrors(report), ...realEnds(report)]

function realEnds({ impact = [], faults }: Report): Block[] {
  const items = impact.flatMap(({ fault, requests: all }) =>
    realEndSentences(all).map((sentence) => say.in(periodInSentence(fault, faults), translated(sentence))),
  )
  return items.length === 0 ? [] : [list(items), note(say.hungNote)]
}

const WHOLE_ERRORS_MAX = 8

/** Returns a sentence for each error of which the table shows only the status or the beginning. */
function wholeErrors({ impact = [], faults }: Report): Block[] {
  const cut = impact.flatMap(({ fault, requests: all }) =>
    all.flatMap(({ name, error }) =>
      error && inShort(error) !== errorText(error.error)
        ? [{ name, fault: periodInSentence(fault, faults), ...error }]
        : [],
    ),
  )
  const items = [...Map.groupBy(cut, ({ name, error }) => say.failedWith(name, error))]
    .slice(0, WHOLE_ERRORS_MAX)
    .map(([text, same]) =>
      say.links.during(
        text,
        same.map(({ fault }) => fault),
      ),
    )
  return items.length === 0 ? [] : [list(items)]
}

/** Returns what a sentence calls the fault of a period; null = the baseline. */
export const periodInSentence = (fault: string | null, faults: Report['faults']): string =>
  fault === null ? say.noFault : faultTextInSentence(fault, faults)

export const periodName = ({ fault }: Pick<Period, 'fault'>): Inline =>
  fault === null ? say.noFault : { kind: 'fault', id: fault }

export const aside = (text: string): Inline => ({ kind: 'note', text: ` ${text}` })

/** Says when the figures of a row are not the work of its fault alone. */
function remarksOn({ fault, with: others }: ImpactRow, { faults }: Report): Inline[] {
  const wasBad = faults.some(({ id, good_before }) => id === fault && good_before !== undefined)
  const wasMissed = faults.some(({ id, unexercised }) => id === fault && unexercised)
  return [
    ...(others ? [aside(say.together(others))] : []),
    ...(wasBad ? [aside(say.badBefore)] : []),
    ...(wasMissed ? [aside(texts.exercise.remark)] : []),
  ]
}

/** Below this ratio, a request fails more often than not. */
const MOSTLY = 0.5
/** Answers are slow if their median is this many times that of the baseline, and this much longer. */
const SLOW = { times: 3, moreMs: 100 }

function cellOf(own: RequestImpact, usual: RequestImpact | undefined, objective: number): RichText {
  const { availability, response_ms: times, error } = own
  const unsent = own.unsent === undefined ? [] : [say.unsent(count(own.unsent))]
  if (availability === null) return unsent[0] ?? NONE
  const usualMs = usual?.response_ms.p50 ?? Infinity
  const isSlow = (times.p50 ?? 0) >= Math.max(SLOW.times * usualMs, usualMs + SLOW.moreMs)
  const tone = availability < MOSTLY ? 'bad' : availability < objective || isSlow || own.unsent ? 'weak' : 'good'
  // Whole percents are enough for one look. They are rounded down, so that only all requests are 100 %.
  const percent = Math.floor(Number((100 * availability).toFixed(6)))
  const details = [duration(times.p50), ...(error ? [inShort(error)] : []), ...unsent]
  return [signed(tone, `${percent}${PERCENT}`), ...details.map((one) => ` · ${one}`)]
}

const errorText = (error: string): string => (error === LATE ? words.times.late : error)

const ERROR_LENGTH_MAX = 24

/** An error status stands for its message, which the section on requests has. */
function inShort({ error, status = 0 }: ErrorCount): string {
  const text = status >= 300 && error !== LATE ? String(status) : errorText(error)
  return text.length <= ERROR_LENGTH_MAX ? text : `${text.slice(0, ERROR_LENGTH_MAX - 1)}…`
}

export function requests({ report, drill }: ReportModel): Section {
  const { impact = [], by_request: all = [] } = report
  const whole = all.map(({ name, requests: counts, availability, response_ms: times, errors }): Cell[] => [
    name,
    counts.total,
    availability.requests,
    ...(['p50', 'p99', 'max'] as const).map((percentile) => times?.all[percentile] ?? null),
    errors.length === 0
      ? null
      : grammar.series(errors.map(({ error, requests: n }) => grammar.noted(errorText(error), count(n)))),
  ])
  const byFault = impact.flatMap((row) =>
    row.requests.map(({ name, total, availability, response_ms: { p50, p99, max }, error }): Cell[] => [
      periodName(row),
      ...[name, total, availability, p50, p99, max],
      ...(error ? [errorText(error.error), error.requests] : [null, null]),
    ]),
  )
  const figures = { request: null, requests: 'count', good: 'share' } as const
  const times = { p50: 'duration', p99: 'duration', max: 'duration' } as const
  const failing = all.filter(({ errors }) => errors.length > 0).map(({ name }) => name)
  return section(
    'requests',
    say.requests,
    [
      // A drill has no verdict, below which the table would stand.
      ...(drill ? [...impactGrid(report), ...impactRemarks(report)] : []),
      table('by-request', columnsOf(say.columns, { ...figures, ...times, errors: null }), whole, say.wholeRun),
      byFault.length > 0 &&
        table(
          'requests-by-fault',
          columnsOf(say.columns, { fault: null, ...figures, ...times, error: null, errorCount: 'count' }),
          byFault,
          say.byFault,
        ),
      note(say.requestsNote),
    ],
    { summary: say.requestsSummary(all.length, failing) },
  )
}
