/** Writes the results of scenarios and the recovery times of faults as tables, for the terminal and the handbook. */
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { headlineOf, invalidText, observedText } from '@shared/result/outcome'
import { recoveryByKind } from '@shared/result/sections/faults'
import { padded } from '@shared/result/words/width'
import type { Report } from '@shared/run/report'
import { markdownTable } from '../../report/markdown'
import { type PlanFile, readPlanFile } from '../../plans/plan-files'
import { resourcePath } from '../../lab/processes/paths'
import { type ScenarioConfiguration, configurations, type Scenario, wantedVerdict } from './scenario'

export interface ScenarioRun {
  scenario: Pick<Scenario, 'id' | 'number' | 'title' | 'tells'>
  configuration: ScenarioConfiguration
  report: Report
}

const HEAD = '| scenario | measured | bad | good |'
const RULE = '|---|---|---|---|'

/** Whether the run completed with the expected verdict. It may still be invalid. */
export function isAsWanted({ configuration, report }: ScenarioRun): boolean {
  return report.end === 'COMPLETED' && report.verdict === wantedVerdict[configuration]
}

/** Formats the metrics that differ between the configurations, with their expected values. */
export function differingFigures({ scenario, report }: ScenarioRun): string {
  return report.expectations
    .filter(({ metric }) => scenario.tells.metrics.includes(metric))
    .map((one) => texts.scenarios.figure(one.metric, observedText(one, report), one.expected, one.held === false))
    .join(' · ')
}

/**
 * Adds runs to the handbook's table, which has a row for each scenario. They replace older results of the same
 * configuration.
 *
 * @param before the current table, or ''
 */
export function mergedTable(before: string, runs: readonly ScenarioRun[]): string {
  const rows = new Map(
    before
      .split('\n')
      .filter((line) => /^\| \d\d-/.test(line))
      .map((line) => cellsOf(line))
      .map((cells) => [cells[0]!, cells]),
  )
  for (const alike of Map.groupBy(runs, ({ scenario, configuration }) => `${scenario.id}/${configuration}`).values()) {
    const { scenario, configuration } = alike[0]!
    const cells = rows.get(scenario.id) ?? [scenario.id, '', '–', '–']
    cells[1] = scenario.tells.metrics.join(', ')
    cells[2 + configurations.indexOf(configuration)] = resultOf(alike).replaceAll('|', '\\|')
    rows.set(scenario.id, cells)
  }
  const sorted = [...rows.values()].toSorted(([a], [b]) => (a! < b! ? -1 : 1))
  return [HEAD, RULE, ...sorted.map((cells) => `| ${cells.join(' | ')} |`)].join('\n')
}

const cellsOf = (row: string): string[] =>
  row
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim())

/** Returns the figures of the runs of one configuration, how many they are, and what is wrong with any of them. */
function resultOf(runs: readonly ScenarioRun[]): string {
  const { scenario, report } = runs[0]!
  const figures = scenario.tells.metrics.flatMap((metric) =>
    report.expectations.flatMap((one, index) => (one.metric === metric ? rangeOf(runs, index) : [])),
  )
  const notes = [...(runs.length > 1 ? [`${runs.length} runs`] : []), ...runs.flatMap(problemsOf)]
  return [figures.join(', '), ...notes.map((note) => `(${note})`)].join(' ')
}

/** Formats the lowest and the highest value of the expectation with this index, or each outcome if not all are numbers. */
function rangeOf(runs: readonly ScenarioRun[], index: number): string {
  const results = runs
    .map(({ report }) => ({ ...report.expectations[index]!, text: observedText(report.expectations[index]!, report) }))
    .toSorted((a, b) => Number(a.observed) - Number(b.observed))
  const values = [...new Set(results.map(({ text }) => text))]
  const areNumbers = results.every(({ observed, on_failure }) => typeof observed === 'number' && !on_failure)
  return areNumbers && values.length > 1 ? `${values[0]} to ${values.at(-1)}` : values.join(' or ')
}

function problemsOf(run: ScenarioRun): string[] {
  const { configuration, report } = run
  return [
    ...(isAsWanted(run) ? [] : [`${headlineOf(report)}, expected ${words(wantedVerdict[configuration])}`]),
    ...(report.valid ? [] : [`invalid: ${invalidText(report)}`]),
  ]
}

/** Formats a run as one line for the terminal. */
export function formatScenarioRun(run: ScenarioRun): string {
  const { scenario, configuration, report } = run
  const mark = !report.valid ? '?' : isAsWanted(run) ? '✓' : '✗'
  const why = report.valid ? '' : `${invalidText(report)} `
  return `${mark} ${pad(scenario.number)} ${configuration.padEnd(4)} ${padded(texts.results.headlines[headlineOf(report)], 12)} ${why}${translated(scenario.title)}  ${differingFigures(run)}`
}

/** Formats the number of a scenario. */
export const pad = (number: number): string => String(number).padStart(2, '0')
const words = (verdict: string): string => verdict.replace('_', ' ')

const begin = (name: string): string => `<!-- begin ${name} -->`
const end = (name: string): string => `<!-- end ${name} -->`

/**
 * Returns the text between the markers `begin NAME` and `end NAME` of a page.
 * @throws Error if the page has no such markers
 */
export function betweenMarkers(page: string, name: string): string {
  const from = page.indexOf(begin(name))
  const to = page.indexOf(end(name))
  if (from < 0 || to < from) throw new Error(`the page has no markers "${begin(name)}" and "${end(name)}"`)
  return page.slice(from + begin(name).length, to).trim()
}

/** Replaces the text between the markers. */
export function withMarked(page: string, name: string, text: string): string {
  betweenMarkers(page, name)
  const [before, rest] = [
    page.slice(0, page.indexOf(begin(name))),
    page.slice(page.indexOf(end(name)) + end(name).length),
  ]
  return `${before}${begin(name)}\n${text.trim()}\n${end(name)}${rest}`
}

/**
 * The plans in `recovery-table` by what they run on. Each injects several types of faults, each several times, to
 * compare their recovery times.
 */
export const recoveryPlans = { nodes: 'plan.yaml', valkey: 'valkey.yaml', postgresql: 'postgresql.yaml' }
export const isRecoveryPlan = (on: string): on is keyof typeof recoveryPlans => Object.hasOwn(recoveryPlans, on)
export const recoveryPlan = (on: keyof typeof recoveryPlans): PlanFile =>
  readPlanFile(resourcePath('scenarios', 'recovery-table', recoveryPlans[on]))

/** Formats the recovery times by type of fault as a Markdown table. */
export const recoveryTable = (report: Report): string => markdownTable(recoveryByKind(report))
