/** The table of the control in the handbook. */
import { cpus } from 'node:os'
import { agree, RESOLUTION, spreadOf } from './figures.mjs'

const [BEGIN, END] = ['<!-- begin control -->\n', '<!-- end control -->']
const HEAD = [
  '| system | lab | kills | outage (ms) | errors | lost writes | agree | measured |',
  '|---|---|--:|--:|--:|--:|---|---|',
]
const NAMES = { outageMs: 'outage', errors: 'errors', lost: 'lost writes' }

const KILLS_MIN = 3

/** Returns the names of the figures that differ; null if there were too few kills to show a spread. */
export const differences = ({ withLab, without }) =>
  without.outageMs.length < KILLS_MIN
    ? null
    : Object.entries(NAMES).flatMap(([key, name]) => (agree(withLab[key], without[key], RESOLUTION[key]) ? [] : [name]))

/** Returns the two rows of a system. */
export function rowsOf(system, sides, date = new Date()) {
  const differing = differences(sides)
  const cells = ({ outageMs, errors, lost }) => [outageMs.length, ...[outageMs, errors, lost].map(spreadText)]
  const verdict =
    differing === null ? 'too few kills' : differing.length === 0 ? 'yes' : `**no**: ${differing.join(', ')}`
  const measured = `${date.toISOString().slice(0, 10)}, ${cpus().length} cores`
  return [
    [system, 'with', ...cells(sides.withLab), verdict, measured],
    [system, 'without', ...cells(sides.without), '', ''],
  ].map((row) => `| ${row.join(' | ')} |`)
}

export const tableOf = (rows) => [...HEAD, ...rows].join('\n')

/** Returns the page with new rows. Those of other systems stay. @param systems all, in the order of the table */
export function withRows(page, rows, systems) {
  const [start, end] = [page.indexOf(BEGIN), page.indexOf(END)]
  if (start < 0 || end < start) throw new Error(`the page has no ${BEGIN.trim()} … ${END}`)
  const old = page.slice(start, end).split('\n')
  const of = (system, lines) => lines.filter((line) => line.startsWith(`| ${system} |`))
  const all = systems.flatMap((system) => of(system, of(system, rows).length > 0 ? rows : old))
  return `${page.slice(0, start + BEGIN.length)}${tableOf(all)}\n${page.slice(end)}`
}

function spreadText(values) {
  if (values.length === 0) return 'not checked'
  const { median, low, high } = spreadOf(values)
  const [middle, from, to] = [median, low, high].map((value) => Math.round(value).toLocaleString('en'))
  return from === to ? middle : `${middle} (${from} to ${to})`
}
