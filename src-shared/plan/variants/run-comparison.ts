/**
 * Reads the two kinds of `compare` that run the plan's own load and timeline: `by` ranks configurations by a figure,
 * and `find` searches for the value at which the expectations stop holding.
 */
import { isMap, isScalar, type Node, Scalar, YAMLMap } from 'yaml'
import { message } from '../../languages/message'
import type { MetricUnit } from '../../yaml/condition'
import { conditionMetric } from '../expectations/condition'
import { type Metric, metrics } from '../expectations/metrics'
import type { Plan } from '../plan'
import { describeValue, duration, type Field, integer, percentage, rate, text } from '../../yaml/field'
import { type PlanMap, valuesIn } from '../../yaml/map'
import { type Problem, writtenText } from '../../yaml/source'
import { expectedRunMs, runsMs } from '../time/phases'
import { type Configuration, configurationsIn, repeatedConfigurations, type Reread } from './comparison'
import { type Scale, scaleOf } from './scale'
import { missingSituations } from './timeout-costs'
import { settingAt, type Variant } from './variants'

export const REPEATS_MAX = 100

const say = message.studies.checks
const help = message.studies.fields

/** A configuration whose plan runs as it is. */
export interface RunConfiguration extends Configuration {
  /** a plan file of its own */
  text: string
}

export interface FigureComparison {
  kind: 'figures'
  /** The `measures` of each plan are the figure that decides, and the one that shows its price. */
  configurations: RunConfiguration[]
  /** runs of each configuration, unless it has clearly lost before */
  trials: number
  /** smaller differences of the figure don't matter; in its unit */
  difference: number
}

export interface Search {
  kind: 'search'
  /** as written */
  path: string
  scale: Scale
  /** as numbers of the scale, in the order in which they are written */
  between: [number, number]
  /** those of the two ends. The `measures` of each plan are availability, median and P99 of the response time. */
  configurations: RunConfiguration[]
  /** runs that confirm each side of the range */
  trials: number
  /** the search ends when the range is this narrow; null = it depends on the values */
  difference: number | null
  /** Returns the plan with another value; null = it has errors then. */
  at(value: number): RunConfiguration | null
}

export interface Read<C> {
  comparison: C | null
  problems: Problem[]
}

/** With fewer runs of each configuration, even the clearest difference can be chance. */
export const RUNS_MIN = 4
/** A search first tries this many values from end to end. */
export const SCANNED = 5
/** It then halves the range about this often. */
const HALVINGS = 2

/** Smaller differences never count: ms, ratio, count, factor, requests a second. */
export const RESOLUTION: Record<MetricUnit, number> = {
  duration: 1,
  ratio: 0.001,
  count: 0.01,
  factor: 0.01,
  rate: 0.1,
  word: 0,
}

const fields = {
  runs: { ...integer({ help: help.runs, min: 1, max: REPEATS_MAX }), initial: 6 },
  confirmations: { ...integer({ help: help.confirmations, min: 2, max: REPEATS_MAX }), initial: 3 },
  find: text({ help: help.find, maxLength: 200 }),
}

/** Returns how many runs it takes: at most for a comparison, and usually for a search. */
export const expectedRuns = (comparison: FigureComparison | Search): number =>
  comparison.kind === 'figures'
    ? comparison.trials * comparison.configurations.length
    : SCANNED + HALVINGS + 2 * (comparison.trials - 1)

/** Estimates how long so many of its runs take. */
export function expectedMs(comparison: FigureComparison | Search, runs = expectedRuns(comparison)): number {
  const durations = comparison.configurations.map(({ plan }) => expectedRunMs(plan))
  return runsMs(durations.reduce((sum, ms) => sum + ms) / durations.length, runs)
}

/** Whether a larger value of the metric is the better one. */
export const isMoreBetter = (metric: string): boolean => conditionMetric(metric as Metric).usual === '>='

/** @param variants those of the plan, which are compared if there is no `vary` */
export function readFigureComparison(
  root: PlanMap,
  section: PlanMap,
  plan: Plan,
  variants: readonly Variant[],
  reread: Reread,
): Read<FigureComparison> {
  const { source } = section
  const by = measureOf(section, 'by')
  const metric = by && metricOf(by)
  const against = section.has('against') ? measureOf(section, 'against') : usualPrice(metric, plan)
  const compared = configurationsIn(root, section, variants, whyUnused)
  const trials = section.readOr('trials', fields.runs)
  if (trials < RUNS_MIN)
    source.warn(section.at('trials'), message.planChecks.compare.tooFewTrials(RUNS_MIN), String(RUNS_MIN))
  const difference = metric ? section.readOr('difference', differenceField(metrics[metric].unit)) : 0
  if (!by || !against || source.isBroken('compare')) return { comparison: null, problems: [] }
  const read = compared.map((variant) => reread(variant, [by, against]))
  const configurations = read.flatMap(({ result }) => result ?? [])
  const problems = read.flatMap((one) => one.problems)
  if (configurations.length < compared.length) return { comparison: null, problems }
  for (const { situation, unjudged } of missingSituations(configurations))
    source.warn(section.at('by'), say.missing(situation, unjudged))
  problems.push(...repeatedConfigurations(root, configurations, compared, false))
  return { comparison: { kind: 'figures', configurations, trials, difference }, problems }
}

/** Returns the default of `against`. Runs that end when they have recovered are comparable only until then. */
function usualPrice(by: Metric | null, { phases }: Plan): YAMLMap {
  const metric = by && isMoreBetter(by) ? 'response.p99' : 'availability'
  return measure({ metric, ...(phases.untilRecovered && { phase: 'faults' }) })
}

export function readSearch(section: PlanMap, plan: Plan, reread: Reread): Read<Search> {
  const { source } = section
  const path = section.read('find', fields.find)
  const trials = section.readOr('trials', fields.confirmations)
  const ends = section.items('between').flatMap(({ node }) => (writtenText(node) === null ? [] : [node!]))
  const key = section.node('find')!
  if (ends.length !== 2 && !source.isBroken(section.at('between')))
    source.error(section.at('between'), say.needsEnds, section.has('between') ? null : 'between: [10ms, 500ms]')
  if (plan.expect.length === 0 && !source.isBroken('expect')) source.error(section.at('find'), say.needsExpectations)
  const setting = path === undefined ? null : settingAt(path, key, source)
  const unused = setting && whyUnused(setting.path)
  if (unused) source.error(section.at('find'), unused.why)
  if (!setting || source.hasErrors()) return { comparison: null, problems: [] }

  const scope = scopeOf(setting.path, plan)
  const measures = ['availability', 'response.p50', 'response.p99'].map((metric) => measure({ metric, ...scope }))
  const withValue = (value: Node) => reread({ name: writtenText(value)!, settings: [{ ...setting, value }] }, measures)
  const read = ends.map(withValue)
  const problems = read.flatMap((one) => one.problems)
  const configurations = read.flatMap(({ result }) => result ?? [])
  if (configurations.length < 2) return { comparison: null, problems }
  const scale = scaleOf(configurations.map(({ name }) => name))
  const between = configurations.map(({ name }) => scale?.parse(name) ?? 0) as [number, number]
  if (!scale || between[0] === between[1]) {
    source.error(section.at('between'), scale ? say.sameEnds : say.notNumbers(setting.path))
    return { comparison: null, problems }
  }
  const difference = section.readOptional('difference', widthField(scale))
  const at = (value: number): RunConfiguration | null =>
    configurations[between.indexOf(value)] ?? withValue(new Scalar(plainValue(scale.format(value)))).result
  return {
    comparison: { kind: 'search', path: setting.path, scale, between, configurations, trials, difference, at },
    problems,
  }
}

const plainValue = (written: string): string | number => (Number.isNaN(Number(written)) ? written : Number(written))

/** The curve of a search for a value of a fault covers the time of that fault. */
function scopeOf(path: string, { timeline }: Plan): Record<string, string> {
  const [, id] = /^timeline[.[]([^.\]]+)/.exec(path) ?? []
  const entry = timeline.find((one) => one.id === id) ?? timeline[Number(id)]
  return entry ? { fault: entry.id, during: 'fault' } : {}
}

/** Runs get their seeds from the comparison, and the other values only describe a plan. */
function whyUnused(path: string) {
  const isUnused = /^(faultline|title|hypothesis|seed|compare|drill)\b/.test(path)
  return isUnused ? { why: say.noEffect(path), suggestion: null } : null
}

/**
 * Returns a figure as an expectation that every value meets, so that it is read and checked like one. Null after
 * reporting a problem.
 */
function measureOf(section: PlanMap, key: string): YAMLMap | null {
  const { source } = section
  const node = section.node(key)
  const parts = isMap(node) ? valuesIn(source, node) : new Map([['metric', node]])
  const metric = writtenText(parts.get('metric') ?? null)
  if (metric === null) source.error(section.at(key), say.notFigure(describeValue(node)), 'availability')
  else if (parts.has('is')) source.error(section.at(key), say.noLimit, null, parts.get('is'))
  else if (Object.hasOwn(metrics, metric) && metrics[metric as Metric].unit === 'word')
    source.error(section.at(key), say.notNumber(metric), 'availability')
  if (source.isBroken(section.at(key))) return null
  const map = measure({ metric: metric! })
  map.set('metric', parts.get('metric'))
  if (isMap(node)) map.items.push(...node.items.filter((pair) => !(isScalar(pair.key) && pair.key.value === 'metric')))
  map.range = node!.range ?? null
  return map
}

const ALWAYS: Record<MetricUnit, string> = {
  ratio: '>= 0%',
  duration: '>= 0ms',
  count: '>= 0',
  factor: '>= 0',
  rate: '>= 0/s',
  word: '',
}

function measure(parts: { metric: string } & Record<string, string>): YAMLMap {
  const known = Object.hasOwn(metrics, parts.metric) ? conditionMetric(parts.metric as Metric) : null
  const is = new Scalar(known?.isSigned ? '>= -1h' : ALWAYS[known?.unit ?? 'count'])
  is.type = 'QUOTE_DOUBLE'
  const map = new YAMLMap()
  for (const [key, value] of Object.entries(parts)) map.set(new Scalar(key), new Scalar(value))
  map.set(new Scalar('is'), is)
  return map
}

/** Returns null for an unknown one, which is reported with the configurations. */
function metricOf(map: YAMLMap): Metric | null {
  const name = String(map.get('metric'))
  return Object.hasOwn(metrics, name) ? (name as Metric) : null
}

function differenceField(unit: MetricUnit): Field<number> & { initial: number } {
  const bounds = { help: message.planFields.compare.difference, min: 0, max: unit === 'ratio' ? 1 : 1e7 }
  const field = { duration: duration({ ...bounds, fractional: true }), ratio: percentage(bounds), rate: rate(bounds) }
  return { ...(field[unit as keyof typeof field] ?? widthField(scaleOf(['1'])!)), initial: RESOLUTION[unit] }
}

/** A distance between two values of a scale. */
function widthField(scale: Scale): Field<number> {
  return {
    kind: 'text',
    help: message.planFields.compare.difference,
    format: scale.format,
    read(node) {
      const value = scale.parse(writtenText(node) ?? '')
      if (value !== null && value >= 0) return { ok: true, value }
      return {
        ok: false,
        message: say.notDifference(describeValue(node), scale.format(10 * scale.step)),
        suggestion: null,
      }
    },
  }
}
