/**
 * Reads `compare`: which configurations to compare, and how precisely. A configuration is the plan with a few other
 * values. They come from `vary`, which lists the values of one or several paths, or whole configurations, or else from
 * the plan's variants. Without `by` and `find` (`run-comparison.ts`), trials crash the leader of each idle cluster.
 */
import { isScalar, isSeq, type Node, Scalar, type YAMLMap } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { NOISE } from '../../vocabulary/studies'
import { fewestValues } from '../../stats/ranks'
import type { Plan } from '../plan'
import { describeValue, duration, integer, type ValuesOf } from '../../yaml/field'
import { openAnyMap, openList, type PlanMap } from '../../yaml/map'
import { type Problem, writtenText } from '../../yaml/source'
import { parseDuration } from '../../yaml/units'
import { CLUSTER_KEYS } from '../sections/cluster'
import { readVariedValues, type VariedValue, type Variant } from './variants'

export const CONFIGURATIONS_MAX = 25
export const TRIALS_MAX = 500
/** A round of `NOISE` has room for two stalls of this length. */
export const STALL_MS_MAX = 800

const fields = {
  trials: { ...integer({ help: message.planFields.compare.trials, min: 1, max: TRIALS_MAX }), initial: 10 },
  difference: { ...duration({ help: message.planFields.compare.difference, min: 1, max: 60_000 }), initial: 20 },
  stall: {
    ...duration({ help: message.studies.fields.stall, min: 1, max: STALL_MS_MAX }),
    initial: NOISE.stallMs as number,
  },
}

/** The keys of each kind of comparison, besides `trials` and `difference`. */
const KEYS = { trials: ['vary', 'stall'], figures: ['vary', 'by', 'against'], search: ['find', 'between'] }

export interface TrialComparison extends ValuesOf<typeof fields> {
  kind: 'trials'
  configurations: Configuration[]
}

export interface Configuration {
  name: string
  /** the values that differ from the plan, by path, as written */
  settings: Record<string, unknown>
  plan: Plan
}

/** Reads the whole plan again with other values, and with figures to measure. The result is null if it has errors. */
export type Reread = (
  variant: Variant,
  measures: readonly YAMLMap[],
) => { result: (Configuration & { text: string }) | null; problems: Problem[] }

/** Returns why a value can't differ between configurations; null = it can. */
type WhyUnused = (path: string) => { why: Message; suggestion: string | null } | null

/** Opens the section, which may be absent, and reports keys that belong to another kind of comparison. */
export function openComparison(plan: PlanMap): { kind: keyof typeof KEYS; section: PlanMap } {
  const own = [...new Set(Object.values(KEYS).flat())]
  const section = plan.map('compare', { known: [...own, 'trials', 'difference'] })
  const kind = section.has('find') ? 'search' : section.has('by') ? 'figures' : 'trials'
  const { needs, notWith } = message.studies.checks
  for (const key of own.filter((one) => section.has(one) && !KEYS[kind].includes(one))) {
    const why =
      kind === 'trials'
        ? needs(key, key === 'between' ? 'find' : 'by')
        : notWith(key, kind === 'search' ? 'find' : 'by')
    plan.source.error(section.at(key), why, null, section.keyNode(key))
  }
  return { kind, section }
}

/** The section as written. `varied` is null if the plan's variants are to be compared. */
export interface TrialSection extends ValuesOf<typeof fields> {
  varied: Variant[] | null
}

/** Returns null if the plan compares nothing, or after reporting a problem. */
export function readTrials(plan: PlanMap, section: PlanMap, variants: readonly Variant[]): TrialSection | null {
  const { source } = plan
  if (!plan.has('compare')) return variants.length < 2 ? null : { varied: null, ...section.values(fields) }
  const compared = configurationsIn(plan, section, variants, whyUnused)
  const read = { varied: compared === variants ? null : [...compared], ...section.values(fields) }
  const fewest = fewestTrials(compared.length)
  if (read.trials < fewest)
    source.warn(section.at('trials'), message.planChecks.compare.tooFewTrials(fewest), String(fewest))
  return source.isBroken('compare') ? null : read
}

/** Returns the configurations of `vary`, or else the plan's variants. Reports if they are too few or too many. */
export function configurationsIn(
  plan: PlanMap,
  section: PlanMap,
  variants: readonly Variant[],
  unused: WhyUnused,
): readonly Variant[] {
  const { source } = plan
  const varied = readVaried(section, unused)
  if (varied === null && variants.length < 2 && !source.isBroken('compare') && !source.isBroken('variants')) {
    source.error(
      'compare',
      message.planChecks.compare.nothing,
      'vary: { cluster.raft.electionTimeout: [[150ms, 300ms], [500ms, 1s]] }',
      plan.keyNode('compare'),
    )
  }
  if (varied !== null && !source.isBroken('compare') && (varied.length < 2 || varied.length > CONFIGURATIONS_MAX)) {
    source.error(
      section.at('vary'),
      message.planChecks.compare.wrongCount(varied.length, CONFIGURATIONS_MAX),
      null,
      section.keyNode('vary'),
    )
  }
  return varied ?? variants
}

/** What trials use of a plan. Two ways to write the same values give the same text. */
const clusterOf = ({ cluster, zones }: Plan): string => JSON.stringify([cluster, zones])
export const wholePlan = (plan: Plan): string => JSON.stringify({ ...plan, title: '' })

/** Returns an earlier configuration with the same values; null if there is none. */
export function sameConfiguration(
  configurations: readonly Configuration[],
  index: number,
  meaning = clusterOf,
): Configuration | null {
  const own = meaning(configurations[index]!.plan)
  return configurations.slice(0, index).find(({ plan }) => meaning(plan) === own) ?? null
}

/**
 * Returns a warning for each configuration that repeats an earlier one, also if its values are written in another way.
 *
 * @param written the configurations as written, in the same order
 * @param areTrials they use only the cluster; runs use the whole plan
 */
export function repeatedConfigurations(
  plan: PlanMap,
  configurations: readonly Configuration[],
  written: readonly Variant[],
  areTrials: boolean,
): Problem[] {
  const isCompared = plan.has('compare')
  return configurations.flatMap(({ name }, i): Problem[] => {
    const same = sameConfiguration(configurations, i, areTrials ? clusterOf : wholePlan)
    const node = written[i]?.settings[0]?.value ?? plan.keyNode(isCompared ? 'compare' : 'variants')
    if (!same || !node) return []
    const why = message.planChecks.compare.same(name, same.name, areTrials)
    return [
      {
        severity: 'warning',
        path: isCompared ? 'compare' : 'variants',
        ...plan.source.positionOf(node),
        message: why,
        suggestion: null,
      },
    ]
  })
}

/** Returns the smallest number of trials with which the comparison can prove a difference. */
export const fewestTrials = (configurations: number): number =>
  fewestValues(Math.max(1, (configurations * (configurations - 1)) / 2))

/** Says what so few trials can't prove; null = there are enough for differences that only most trials show. */
export function limitsOf(configurations: number, trials: number): Message | null {
  const fewest = fewestTrials(configurations)
  if (trials < fewest) return message.planChecks.compare.cannotProve(fewest)
  return trials <= fewest + 1 ? message.planChecks.compare.onlyClearDifferences(trials) : null
}

/**
 * A map of paths to lists of values gives every combination. A list of maps gives exactly these configurations. Returns
 * null without `vary`.
 */
function readVaried(section: PlanMap, unused: WhyUnused): Variant[] | null {
  if (isSeq(section.node('vary'))) {
    const maps = section.items('vary').flatMap(({ path, node }) => openAnyMap(section.source, path, node) ?? [])
    return named(maps.map((values) => usedSettings(values, unused)))
  }
  const values = section.openMap('vary')
  return values && named(combinations(usedSettings(values, unused).map((setting) => alternatives(setting, values))))
}

/** Reports values without effect, because the configurations would only seem to differ. */
function usedSettings(values: PlanMap, unused: WhyUnused): VariedValue[] {
  const settings = readVariedValues(values)
  for (const { path, key } of settings) {
    const found = unused(path)
    // at the path that it names, so that the other values are checked too
    if (found) values.source.error(path, found.why, found.suggestion, key)
  }
  return settings
}

const whyUnused: WhyUnused = (path) => {
  if (isUsed(path)) return null
  return CLUSTER_KEYS.includes(path.split('.')[0]!)
    ? { why: message.planChecks.compare.noEffect(path), suggestion: `cluster.${path}` }
    : { why: message.studies.checks.needsFigure(path), suggestion: null }
}

/** Returns the setting once for each value in its list. */
function alternatives(setting: VariedValue, values: PlanMap): VariedValue[] {
  const { source } = values
  const path = values.at(setting.path)
  if (!isSeq(setting.value)) {
    source.error(
      path,
      message.planChecks.compare.notList(describeValue(setting.value)),
      `[${writtenText(setting.value) ?? '…'}]`,
      setting.value,
    )
    return []
  }
  return openList(source, path, setting.value).map(({ node }) => ({ ...setting, value: node ?? new Scalar(null) }))
}

/** Trials start the cluster without load and without the plan's faults. */
export const isUsed = (path: string): boolean => /^(cluster|zones)\b/.test(path)

/** Returns every combination of the alternatives. The last path varies fastest. */
const combinations = (paths: readonly VariedValue[][]): VariedValue[][] =>
  paths.reduce<VariedValue[][]>(
    (all, values) =>
      all.slice(0, CONFIGURATIONS_MAX + 1).flatMap((before) => values.map((value) => [...before, value])),
    [[]],
  )

/** Gives each configuration a unique name that lists its values. */
function named(configurations: readonly VariedValue[][]): Variant[] {
  const names = new Map<string, number>()
  return configurations.map((settings) => {
    const name = settings.map(valueName).join(' · ')
    const times = (names.get(name) ?? 0) + 1
    names.set(name, times)
    return { name: times === 1 ? name : `${name} (${times})`, settings }
  })
}

const NAME_LENGTH_MAX = 60

/**
 * "150–300 ms" for election timeouts and "etcd" for systems, otherwise the end of the path and the value: "preVote
 * false".
 */
function valueName({ path, value }: VariedValue): string {
  const ends = isSeq(value) ? value.items.map((item) => parseDuration(writtenText(item as Node) ?? '')) : []
  const range =
    ends.length === 2 && ends.every((end) => end.ok)
      ? `${ends.map((end) => (end.ok ? end.value : 0)).join('–')} ms`
      : null
  if (range !== null && path === 'cluster.raft.electionTimeout') return range
  const text = range ?? writtenText(isScalar(value) ? value : null) ?? JSON.stringify(value)
  if (path === 'cluster.system') return text
  return `${shortPath(path)} ${text}`.slice(0, NAME_LENGTH_MAX)
}

/** Returns the end of a path, with the fault, service or client policy that it belongs to: `preVote`, `retry.times`. */
export function shortPath(path: string): string {
  const parts = path.split('.')
  const hasOwner = /^(timeline|cluster\.env\.)/.test(path) || parts.at(-3) === 'client'
  return parts.slice(hasOwner ? -2 : -1).join('.')
}

const HEARTBEAT = 'cluster.raft.heartbeat'

/**
 * Returns the heartbeat interval that a configuration needs because it shortens the election timeout and keeps the
 * plan's heartbeat. So timeouts can be compared without a second list.
 */
export function heartbeatFor({ settings }: Variant, problems: readonly Problem[]): VariedValue | null {
  const timeout = settings.find(({ path }) => path === 'cluster.raft.electionTimeout')
  const tooLong = problems.find(
    ({ path, severity, suggestion }) => path === HEARTBEAT && severity === 'error' && suggestion !== null,
  )
  if (!timeout || !tooLong || settings.some(({ path }) => path === HEARTBEAT)) return null
  const value = new Scalar(tooLong.suggestion)
  value.range = timeout.value.range ?? null
  const steps = HEARTBEAT.split('.').map((part) => ({ part, offset: timeout.steps[0]!.offset }))
  return { path: HEARTBEAT, steps, value, key: timeout.key }
}

/** Returns the values of a configuration by path, as they are written. */
export function settingsByPath(settings: readonly VariedValue[]): Record<string, unknown> {
  return Object.fromEntries(settings.map(({ path, value }) => [path, value.toJSON() as unknown]))
}
