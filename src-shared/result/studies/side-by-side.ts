/**
 * Compares runs: the plan values that differ, the key metrics side by side, and everything else that could explain a
 * difference.
 * One run of each is no statistical proof, and the document says so.
 */
import { configurationWords, texts, words } from '../../languages'
import { message } from '../../languages/message'
import type { Message, Text as Phrase } from '../../languages/text'
import { translated } from '../../languages/translated'
import { byCheck, type CheckName, checks } from '../../plan/expectations/data-checks'
import { planDifferences, type PlanDifference } from '../../plan/variants/difference'
import { failedShareOf, type Percentile, type ResponseMs } from '../../run/figures/response'
import { had, hadLoad, leaderlessOf, type Report, type ReportModel, wasChecked } from '../../run/report'
import type { Systems } from '../../descriptions/in-plan'
import { letterOf, sharedTimeline } from '../charts/shared-timeline'
import { type Cell, type Document, partsOf, section, table } from '../document'
import { headlineOf } from '../outcome'
import { figuresOf, recoveryValue } from '../runs'
import { checkValue, SHOWN_CHECKS } from '../sections/data'
import { timelineSection } from '../sections/summary'
import type { TimeoutChange } from '../timeouts/changes'
import { conclusiveTimeouts } from '../timeouts/headline'
import { changesOfRuns, changesPage } from '../timeouts/side-by-side'
import { count, NONE } from '../words/numbers'
import { brokenInAll, comparedFact, differencesTable, labelsOf, whatDiffers } from './compared-plans'
import { type StudyHeadline, firstPage } from './first-page'

const say = words.comparison
/** Summary and warnings are also written as JSON, so they are messages. */
const tell = message.results.comparison
const { grammar, numbers: formats } = message

/** What `compare RUN RUN… --json` prints. `values` has one for each run; `a` and `b` are the first two. */
export interface RunComparison {
  /** run ids */
  runs: string[]
  /** what differs, and what changed with it */
  summary: Message
  /** null = the plan doesn't have the value; `default` applies then */
  differences: { path: string; a: string | null; b: string | null; values: (string | null)[]; default: string | null }[]
  /** other reasons for different results */
  warnings: Message[]
  /** ratios are 0…1, times in ms; null = there is no value */
  metrics: Compared<MetricName | keyof typeof LATENCIES>[]
  /** only if all runs have measured timeouts: what has changed from the first run to each further one */
  timeout_changes?: TimeoutChange[][]
}

interface Compared<Name> {
  metric: Name
  a: Value
  b: Value
  values: Value[]
}

type Value = number | Phrase | null
/** Only scripts get these: a failed request counts at its time limit there, which is no measured time. */
const LATENCIES = { latency_p50_ms: 'p50', latency_p99_ms: 'p99' } as const
type FixedName = keyof typeof say.metrics | CheckName
/** a check that a description declares */
type DeclaredName = `check.${string}`
type MetricName = FixedName | DeclaredName

interface Metric {
  /** whether a run has the metric; absent = every run with a load has it */
  applies?(report: Report): boolean
  value(report: Report): Value
  text(value: number): Phrase
  /** whether the change is large enough for the summary; words that differ always are */
  isNotable(a: number, b: number): boolean
}

const factor = (a: number, b: number): number => Math.max(a, b) / Math.max(Math.min(a, b), Number.MIN_VALUE)
/** Two single runs of the same plan rarely differ by this factor and by this many ms. */
const isNotableTime = (a: number, b: number): boolean => factor(a, b) >= 1.5 && Math.abs(a - b) >= 50

const responseTime = (of: keyof ResponseMs, percentile: Percentile): Metric => ({
  value: ({ response_ms }) => response_ms?.[of][percentile] ?? null,
  text: formats.duration,
  isNotable: isNotableTime,
})

/** Runs of the register always list the metrics of a leader. */
const mayHaveLeader = (report: Report): boolean =>
  hadLoad(report) && (had(report, 'leader') || !had(report, 'named-requests'))

const wentCallByCall = (report: Report): boolean => had(report, 'call-by-call')
const measuredTimeouts = (report: Report): boolean => had(report, 'timeouts')

const checkMetrics = byCheck((name): Metric => ({
  applies: (report) => wasChecked(report, name),
  value: (report) => checkValue(report, name),
  text: count,
  isNotable: (a, b) => a !== b,
}))

/** in the order in which a summary names them, which is after the checks */
const figures: Record<Exclude<FixedName, 'verdict' | CheckName>, Metric> = {
  findings: {
    applies: wentCallByCall,
    value: ({ effects }) => effects?.findings.length ?? null,
    text: count,
    isNotable: (a, b) => a !== b,
  },
  faults_hit: {
    applies: wentCallByCall,
    value: ({ effects }) => effects?.faults_hit ?? null,
    text: count,
    isNotable: () => false,
  },
  flags: {
    applies: measuredTimeouts,
    value: ({ timeouts }) => timeouts?.flags.length ?? null,
    text: count,
    isNotable: (a, b) => a !== b,
  },
  timed_links: {
    applies: measuredTimeouts,
    value: ({ timeouts }) => timeouts?.links.length ?? null,
    text: count,
    isNotable: (a, b) => a !== b,
  },
  elections: {
    applies: mayHaveLeader,
    value: ({ elections }) => elections ?? null,
    text: count,
    isNotable: (a, b) => Math.abs(a - b) >= 2,
  },
  availability: {
    value: ({ availability }) => availability?.requests ?? null,
    text: formats.share,
    isNotable: (a, b) => Math.abs(a - b) >= 0.001 && factor(1 - a, 1 - b) >= 1.5,
  },
  recovery_ms: {
    value: (report) => recoveryValue(figuresOf({ report })),
    text: formats.duration,
    isNotable: isNotableTime,
  },
  leaderless_longest_ms: {
    applies: mayHaveLeader,
    value: (report) => leaderlessOf(report)?.longest ?? null,
    text: formats.duration,
    isNotable: isNotableTime,
  },
  response_p99_ms: responseTime('all', 'p99'),
  ok_p50_ms: responseTime('ok', 'p50'),
  ok_p99_ms: responseTime('ok', 'p99'),
  // The summary names the availability instead.
  failed_share: {
    value: ({ requests }) => (requests ? failedShareOf(requests) : null),
    text: formats.roughShare,
    isNotable: () => false,
  },
  failed_p50_ms: responseTime('failed', 'p50'),
  failed_max_ms: { ...responseTime('failed', 'max'), isNotable: () => false },
  requests: { value: ({ requests }) => requests?.total ?? null, text: count, isNotable: () => false },
}

const metrics: Record<FixedName, Metric> = {
  verdict: {
    applies: (report) => conclusiveTimeouts(report) === null,
    value: headlineOf,
    text: String,
    isNotable: () => true,
  },
  ...checkMetrics,
  ...figures,
}

function metricNamesOf(reports: readonly Report[]): MetricName[] {
  const declared = reports.flatMap(({ checks: results = [] }) => results.map(({ name }) => `check.${name}`))
  return ['verdict', ...SHOWN_CHECKS, ...new Set(declared), ...Object.keys(figures)] as MetricName[]
}

const isDeclared = (name: MetricName): name is DeclaredName => name.startsWith('check.')
const declaredIn = (name: DeclaredName): string => name.slice('check.'.length)

function metricOf(name: MetricName): Metric {
  if (!isDeclared(name)) return metrics[name]
  const value = ({ checks: results }: Report): Value => {
    const result = results?.find((one) => one.name === declaredIn(name))
    return result ? message.declaredChecks.verdicts[result.verdict] : null
  }
  return { value, text: String, isNotable: () => true }
}

const isCheck = (name: MetricName): name is CheckName => name in checks

function titleOf(name: MetricName): string {
  if (isDeclared(name)) return texts.declaredChecks.section.ofRuns(declaredIn(name))
  return isCheck(name) ? texts.dataChecks[name].title : say.metrics[name]
}

function textOfValue(name: MetricName, value: Value): Phrase {
  if (name === 'verdict') return message.results.headlines[value as keyof typeof words.headlines]
  return typeof value === 'number' ? metricOf(name).text(value) : (value ?? NONE)
}

/** @param runs 2 to COMPARED_MAX */
export function compareRuns(runs: readonly ReportModel[], systems: Systems): RunComparison {
  const reports = runs.map(({ report }) => report)
  const differences = planDifferences(
    runs.map(({ planText }) => planText),
    systems,
  )
  const metricsOfAll = shownMetrics(reports)
  const latencies = (Object.keys(LATENCIES) as (keyof typeof LATENCIES)[]).map((metric) => ({
    metric,
    ...named(reports.map(({ latency_ms }) => latency_ms?.[LATENCIES[metric]] ?? null)),
  }))
  const changes = changesOfRuns(reports)
  const changed = changes ? message.timeoutReport.changes.headline(changes.flat().length) : whatChanged(metricsOfAll)
  return {
    runs: reports.map(({ run }) => run),
    summary: grammar.labelled(
      whatDiffers(
        differences,
        runs.map(({ planText }) => planText),
        new Set(reports.map(({ plan }) => plan.seed)).size > 1,
      ),
      reports.every(({ valid }) => valid) ? changed : tell.notComparable,
    ),
    differences: differences.map(({ path, values, initial }) => ({ path, ...named(values), default: initial })),
    warnings: warningsOf(runs, differences),
    metrics: [...metricsOfAll, ...latencies],
    ...(changes && { timeout_changes: changes }),
  }
}

const shownMetrics = (reports: readonly Report[]): Compared<MetricName>[] =>
  metricNamesOf(reports)
    .filter((metric) => reports.some((report) => metricOf(metric).applies?.(report) ?? hadLoad(report)))
    .map((metric) => ({ metric, ...named(reports.map((report) => metricOf(metric).value(report))) }))

const named = <T>(values: T[]): { a: T; b: T; values: T[] } => ({ a: values[0]!, b: values[1]!, values })

const areEqual = (values: readonly Value[]): boolean => new Set(values.map(String)).size === 1

const NAMED_MAX = 3

function whatChanged(compared: readonly Compared<MetricName>[]): Message {
  const changes = compared.flatMap(({ metric, values }) => {
    if (metric === 'verdict' || values.includes(null) || areEqual(values)) return [] // the table begins with the verdict
    const [least, most] = [Math.min(...values.map(Number)), Math.max(...values.map(Number))]
    if (values.every((value) => typeof value === 'number') && !metricOf(metric).isNotable(least, most)) return []
    if (isDeclared(metric))
      return [message.declaredChecks.section.change(declaredIn(metric), rangeText(metric, values))]
    const change = isCheck(metric) ? message.dataChecks[metric].change : tell.changes[metric]
    return [change(rangeText(metric, values))]
  })
  return changes.length === 0 ? tell.noChange : grammar.clauses(changes.slice(0, NAMED_MAX))
}

/** "352 ms → 690 ms" for two runs, "352 ms to 1.2 s" for more, or their words. */
function rangeText(metric: MetricName, values: readonly Value[]): Message {
  const texts = [...new Map(values.map((value) => [String(value), textOfValue(metric, value)])).values()]
  if (values.length === 2) return tell.fromTo(texts[0]!, texts[1]!)
  const numbers = values.filter((value) => typeof value === 'number')
  if (numbers.length < values.length) return tell.several(texts)
  return message.results.timeline.interval(
    textOfValue(metric, Math.min(...numbers)),
    textOfValue(metric, Math.max(...numbers)),
  )
}

function warningsOf(runs: readonly ReportModel[], differences: readonly PlanDifference[]): Message[] {
  const conditions: [Message, (report: Report) => Phrase][] = [
    [tell.hostParts.os, ({ host }) => host.os],
    [tell.hostParts.cpu, ({ host }) => message.results.reproduce.cores(host.cpu, host.cores)],
    [tell.hostParts.raft, ({ host }) => host.raft],
    [tell.hostParts.toxiproxy, ({ host }) => host.toxiproxy],
    [tell.hostParts.node, ({ host }) => host.node],
    [tell.hostParts.seed, ({ plan }) => String(plan.seed)],
  ]
  const load = differences.filter(({ path }) => /^load\b/.test(path))
  const others = conditions.map(([name, of]) => ({
    name,
    values: [...new Map(runs.map(({ report }) => [String(of(report)), of(report)])).values()],
  }))
  return [
    ...runs.flatMap(({ report }, i) => [
      ...(report.valid ? [] : [tell.invalid(letterOf(i))]),
      ...(report.end === 'COMPLETED' ? [] : [tell.endedEarly(letterOf(i))]),
      ...(report.judged_again === undefined ? [] : [tell.earlierRules(letterOf(i))]),
    ]),
    ...(load.length > 0 ? [tell.otherLoad(load.map(({ path }) => path))] : []),
    ...others
      .filter(({ values }) => values.length > 1)
      .map(({ name, values }) => tell.other(name, grammar.and(values))),
  ]
}

export function describeSideBySide(runs: readonly ReportModel[], systems: Systems): Document {
  const { summary, differences, warnings, timeout_changes: changes } = compareRuns(runs, systems)
  const reports = runs.map(({ report }) => report)
  const compared = shownMetrics(reports)
  const letters = runs.map((_, i) => letterOf(i))
  const rows = compared.map(({ metric, values }): Cell[] => [
    titleOf(metric),
    ...values.map((value) => translated(textOfValue(metric, value))),
    differenceText(metric, values),
  ])
  const comparison = section('comparison', say.title, [
    table(
      'metrics',
      [say.metric, ...letters, runs.length === 2 ? say.difference : say.largestDifference],
      rows,
      say.metricsTitle,
    ),
    differences.length > 0 && differencesTable(differences, letters),
  ])
  const haveLoad = runs.every(({ report }) => hadLoad(report))
  const facts = runs.map(({ report, startedAt }, i) =>
    comparedFact(letterOf(i), translated(report.plan.title), startedAt, report.run),
  )
  const first = changes
    ? changesPage(reports, changes, warnings.map(translated))
    : firstPage(answerOf(runs, systems), { warnings: warnings.map(translated), picture: null })
  const timeline = haveLoad ? timelineSection(sharedTimeline(runs.map((one) => one.timeline))) : null
  return {
    title: translated(summary),
    facts,
    parts: partsOf([
      ['summary', null, [first, timeline]],
      ['sure', configurationWords.questions.sure, [comparison]],
    ]),
  }
}

/** A repeat of this length can prove a difference. */
const RUNS_ADVISED = 6

/** Single runs have no winner, so the answer only says how each of them ended. */
function answerOf(runs: readonly ReportModel[], systems: Systems): StudyHeadline {
  const { headlines, stored } = texts.comparisonAnswers
  const plans = runs.map(({ planText }) => planText)
  const labels = labelsOf(planDifferences(plans, systems), plans)
  const verdicts = runs.map(({ report }, i) => texts.grammar.labelled(labels[i]!, words.headlines[headlineOf(report)]))
  const areValid = runs.every(({ report }) => report.valid)
  return {
    tone: areValid ? 'open' : 'invalid',
    headline: areValid ? headlines.oneRunEach : configurationWords.headlines.invalid,
    sentences: [stored.verdicts(verdicts), stored.oneRunEach],
    story: brokenInAll(plans, systems),
    next: [areValid ? stored.repeatEach(RUNS_ADVISED) : stored.runAgain],
  }
}

/**
 * From the first run to the second, with its sign; or between the lowest and the highest of several runs. Null = they
 * have no common unit.
 */
function differenceText(metric: MetricName, values: readonly Value[]): string | null {
  if (areEqual(values)) return values[0] === null ? null : say.none
  const numbers = values.filter((value) => typeof value === 'number')
  if (numbers.length < values.length) return null
  const by = numbers.length === 2 ? numbers[1]! - numbers[0]! : Math.max(...numbers) - Math.min(...numbers)
  const size =
    metric === 'availability' || metric === 'failed_share'
      ? say.points((Math.abs(by) * 100).toFixed(2))
      : translated(textOfValue(metric, Math.abs(by)))
  return `${numbers.length > 2 ? '' : by > 0 ? '+' : '−'}${size}`
}
