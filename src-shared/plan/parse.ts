/**
 * Reads a plan's text. Never throws, whatever the text: everything that is wrong with it becomes a problem with a line,
 * a column and, where there is one, the nearest right word.
 */
import { type Document, isSeq, Scalar, type YAMLMap, YAMLSeq } from 'yaml'
import { wrongKindOf } from '../file-kinds'
import { message } from '../languages/message'
import { descriptionFor, type Systems } from '../descriptions/in-plan'
import { capabilitiesOf } from './capabilities'
import { type Plan, TITLE_LENGTH_MAX } from './plan'
import { describeValue, integer, text } from '../yaml/field'
import { openMap, type PlanMap } from '../yaml/map'
import { type Problem, Source, writtenText } from '../yaml/source'
import { areAliasesValid, causesOf, sortProblems, countLines, problemAt, syntaxProblems } from '../yaml/syntax'
import { DEPTH_MAX, readYaml } from '../yaml/yaml'
import { withCallByCall } from './sections/call-by-call'
import { withTimeouts } from './sections/timeouts'
import { readBlastRadius, readCluster } from './sections/cluster'
import { readDrill } from './sections/drill'
import { readAlerts, readExpectations, readGuards, readSlos } from './sections/judging'
import { readLoads } from './sections/load'
import { readZones } from './sections/nodes'
import { readObserve, readTraces } from './sections/observability'
import { readMonkey, readPhases, readTimeline } from './sections/timeline'
import { votersOf } from './targets/outage'
import { MONKEY } from './time/unfold'
import { namedServices } from '../services/names'
import { checkPlan } from './validation/check'
import {
  type Configuration,
  heartbeatFor,
  isUsed,
  openComparison,
  readTrials,
  repeatedConfigurations,
  type Reread,
  settingsByPath,
  type TrialComparison,
} from './variants/comparison'
import { type FigureComparison, readFigureComparison, readSearch, type Search } from './variants/run-comparison'
import { applySettings, problemOfVariant, readVariants, type Variant, variantTitle } from './variants/variants'

export const PLAN_BYTES_MAX = 1024 * 1024
const PROBLEMS_MAX = 100

/** The version of the plan format that this code reads. */
const VERSION = 1

const keys = {
  known: [
    'faultline',
    'title',
    'hypothesis',
    'seed',
    'cluster',
    'zones',
    'blastRadius',
    'load',
    'phases',
    'timeline',
    'monkey',
    'callByCall',
    'timeouts',
    'slos',
    'alerts',
    'expect',
    'guards',
    'observe',
    'traces',
    'variants',
    'compare',
    'drill',
  ],
  ignored: /^x-/, // holds anchors, as in Compose files
}

const fields = {
  title: text({ help: message.planFields.top.title, maxLength: TITLE_LENGTH_MAX }),
  hypothesis: text({ help: message.planFields.top.hypothesis, maxLength: 2000 }),
  seed: {
    ...integer({ help: message.planFields.top.seed, min: 0, max: Number.MAX_SAFE_INTEGER }),
    initial: 42,
  },
}

export type PlanComparison = TrialComparison | FigureComparison | Search

export interface ParsedPlan {
  /** the plan as it is written, without a variant's values; null when there is an error, also one in a variant */
  plan: Plan | null
  variants: PlanVariant[]
  /** what `compare` compares; absent if there is nothing to compare */
  comparison?: PlanComparison
  /** in the order of the text */
  problems: Problem[]
}

/** What a plan is checked against in addition to its text. */
interface Given {
  capacityPerS: number
  systems: Systems
}

/** A plan with the values of one of its variants. */
export interface PlanVariant {
  name: string
  /** paths of the values that the variant sets */
  paths: string[]
  plan: Plan
  /** a plan file of its own: running it repeats the run */
  text: string
}

/**
 * @param systems finds the description that the plan names. Its nodes, requests and capabilities depend on it
 * @param capacityPerS highest total request rate that this machine sustains; a plan that exceeds it gets a warning
 */
export function parsePlan(text: string, systems: Systems, capacityPerS = Infinity): ParsedPlan {
  const given = { capacityPerS, systems }
  const planText = text.replace(/^\uFEFF/, '') // a byte order mark would shift the columns of the first line
  const wrongKind = wrongKindOf(planText, 'plan')
  if (wrongKind !== null) return failed([problemAt(1, 1, wrongKind)])
  const tooMuch = refusalOfSize(planText)
  if (tooMuch) return failed([tooMuch])
  const lines = countLines(planText)
  const document = readYaml(planText)
  if (document === null) return failed([problemAt(1, 1, message.planSyntax.plan.tooDeep(DEPTH_MAX))])
  const refused = (problems: readonly Problem[]): ParsedPlan => failed(causesOf(planText, problems) ?? problems)
  const syntax = syntaxProblems(document, lines)
  if (syntax.length > 0) return refused(syntax)

  const source = new Source(document, lines)
  const root = openPlan(source, document)
  if (!root) return refused(source.problems)
  const plan = readPlan(root, given)
  const written = readVariants(root)
  const variants = written.map((variant) => readVariant(variant, document, source, given))
  const reread: Reread = (variant, measures) => readRunnable(variant, measures, plan.title, document, source, given)
  const { section, ofRuns } = readCompare(root, plan, written, reread)
  const varied = section?.varied?.map((variant) => readConfiguration(variant, document, source, systems))
  const own = source.problems.filter(
    ({ path, severity }) =>
      !(
        (root.has('compare') || root.has('drill')) &&
        ['expect', 'hypothesis'].includes(path) &&
        severity === 'warning'
      ),
  ) // comparisons and drills need no expectations
  const problems = distinct([
    ...own,
    ...[...variants, ...(varied ?? []), ofRuns].flatMap((read) => read?.problems ?? []),
  ]).slice(0, PROBLEMS_MAX)
  if (problems.some(({ severity }) => severity === 'error')) return refused(problems)
  const results = variants.flatMap(({ result }) => result ?? [])
  const configurations =
    varied?.flatMap(({ result }) => result ?? []) ??
    results.map(({ name, plan: changed }, i) => ({
      name,
      plan: changed,
      settings: settingsByPath(written[i]!.settings),
    }))
  const { trials = 0, differenceMs = 0, stallMs = 0 } = section ?? {}
  const comparison: PlanComparison | null = section
    ? { kind: 'trials', configurations, trials, differenceMs, stallMs }
    : (ofRuns?.comparison ?? null)
  // Without a section `compare`, variants are for runs.
  const repeated = section
    ? repeatedConfigurations(root, configurations, section.varied ?? written, root.has('compare'))
    : []
  return {
    plan,
    variants: results,
    ...(comparison ? { comparison } : {}),
    problems: sortProblems([...problems, ...repeated]),
  }
}

/**
 * Reads as much of a text as possible, also with errors, for help while it is being written.
 *
 * @returns null if the text is no YAML map at all
 */
export function outlineOf(
  text: string,
  systems: Systems,
): { document: Document; source: Source; root: PlanMap | null; plan: Plan | null } | null {
  if (refusalOfSize(text)) return null
  const document = readYaml(text)
  if (document?.contents == null) return null
  const source = new Source(document, countLines(text))
  const root = openPlan(source, document)
  return { document, source, root, plan: root && readPlan(root, { capacityPerS: Infinity, systems }) }
}

/** Returns the plan of `outlineOf`, with the values of a variant if one is named; null also if there is no such variant. */
export function outlinedPlanOf(text: string, systems: Systems, variant?: string): Plan | null {
  const outline = outlineOf(text, systems)
  if (!outline?.root || variant === undefined) return outline?.plan ?? null
  const named = readVariants(outline.root).find(({ name }) => name === variant)
  const given = { capacityPerS: Infinity, systems }
  return named ? readWith(named, outline.document.clone(), outline.source, given).plan : null
}

/** As `outlineOf`, but it also looks for the keys of `variants` and `compare`, which are not values of a run. */
export function wholeOutlineOf(text: string, systems: Systems): ReturnType<typeof outlineOf> {
  const outline = outlineOf(text, systems)
  const { root, plan } = outline ?? {}
  if (root && plan) readCompare(root, plan, readVariants(root), () => ({ result: null, problems: [] }))
  return outline
}

/** Reads `compare`, which is about trials (`section`) or about whole runs (`ofRuns`). The other one is null. */
function readCompare(root: PlanMap, plan: Plan, variants: readonly Variant[], reread: Reread) {
  const { kind, section } = openComparison(root)
  if (kind === 'trials') return { section: readTrials(root, section, variants), ofRuns: null }
  const ofRuns =
    kind === 'figures' ? readFigureComparison(root, section, plan, variants, reread) : readSearch(section, plan, reread)
  return { section: null, ofRuns }
}

const failed = (problems: readonly Problem[]): ParsedPlan => ({
  plan: null,
  variants: [],
  problems: sortProblems(problems),
})

/** Several configurations with the same wrong value have the same problem. */
const distinct = (problems: readonly Problem[]): Problem[] => [
  ...new Map(problems.map((problem) => [`${problem.line}:${problem.column}:${problem.message}`, problem])).values(),
]

/**
 * Reads the cluster of the plan again with the values of a configuration. Problems of the plan's other parts don't
 * matter to trials.
 */
function readConfiguration(
  variant: Variant,
  written: Document,
  source: Source,
  systems: Systems,
): { result: Configuration | null; problems: Problem[] } {
  const { plan, changed } = readWith(variant, written.clone(), source, { capacityPerS: Infinity, systems })
  if (plan && votersOf(plan.cluster.nodes).length < 3)
    changed.error('cluster.nodes', message.planChecks.compare.tooFewVoters, '3')
  const description = plan && descriptionFor(plan, systems)
  if (description?.status === null)
    changed.error('cluster.system', message.planChecks.compare.noLeader(description.name))
  const isOwn = ({ path }: Problem): boolean => variant.settings.some((setting) => setting.path === path)
  const found = changed.problems.filter(
    (problem) => (problem.severity === 'error' ? isUsed(problem.path) : isOwn(problem)) && !source.has(problem),
  )
  const heartbeat = heartbeatFor(variant, found)
  if (heartbeat)
    return readConfiguration({ ...variant, settings: [...variant.settings, heartbeat] }, written, source, systems)
  const result = plan && { name: variant.name, settings: settingsByPath(variant.settings), plan }
  return {
    result,
    problems: found.map((problem) => ({ ...problemOfVariant(problem, variant, source), message: problem.message })),
  }
}

/**
 * Reads the plan again with the values of a configuration that runs as a whole. The figures to measure are read as
 * further expectations, and then kept apart, so that they decide nothing.
 */
function readRunnable(
  variant: Variant,
  measures: readonly YAMLMap[],
  baseTitle: string,
  written: Document,
  source: Source,
  given: Given,
): ReturnType<Reread> {
  const document = written.clone()
  document.delete('variants')
  document.delete('compare')
  const refusals = source.forCopy(written)
  applySettings(document, variant.settings, refusals)
  if (document.has('title')) document.set('title', variantTitle(baseTitle, variant.name))
  const measured = document.clone()
  const own = source.forCopy(measured).resolve(measured.get('expect', true))
  const expect = isSeq(own) ? own : new YAMLSeq()
  const count = expect.items.length
  expect.items.push(...measures)
  if (!isSeq(own)) measured.set(new Scalar('expect'), expect)
  const changed = source.forCopy(measured)
  const root = openPlan(changed, measured)
  const plan = root && readPlan(root, given)
  const found = changed.problems.filter((problem) => !source.has(problem))
  const heartbeat = heartbeatFor(variant, found)
  if (heartbeat) {
    const fitted = { ...variant, settings: [...variant.settings, heartbeat] }
    return readRunnable(fitted, measures, baseTitle, written, source, given)
  }
  const problems = found.flatMap((problem): Problem[] => {
    if (Number(/^expect\[(\d+)\]/.exec(problem.path)?.[1]) >= count) return [{ ...problem, path: 'compare' }]
    // Values that a single plan is warned of are often what a comparison is about.
    return problem.severity === 'error'
      ? [{ ...problemOfVariant(problem, variant, source), message: problem.message }]
      : []
  })
  if (!plan || [source, changed, refusals].some((one) => one.hasErrors()))
    return { result: null, problems: [...refusals.problems, ...problems] }
  const result = {
    name: variant.name,
    settings: settingsByPath(variant.settings),
    plan: { ...plan, expect: plan.expect.slice(0, count), measures: plan.expect.slice(count) },
    text: document.toString({ lineWidth: 0 }),
  }
  return { result, problems }
}

/** Reads the plan again with a variant's values. `problems` are those that the plan as written doesn't have. */
function readVariant(
  variant: Variant,
  written: Document,
  source: Source,
  given: Given,
): { result: PlanVariant | null; problems: Problem[] } {
  const document = written.clone()
  document.delete('variants')
  document.delete('compare')
  const { plan, changed } = readWith(variant, document, source, given)
  const problems = changed.problems
    .filter((problem) => !source.has(problem))
    .map((problem) => problemOfVariant(problem, variant, source))
  if (!plan || source.hasErrors() || changed.hasErrors()) return { result: null, problems }
  const title = variantTitle(plan.title, variant.name)
  document.set('title', title)
  return {
    result: {
      name: variant.name,
      paths: variant.settings.map(({ path }) => path),
      plan: { ...plan, title },
      text: document.toString({ lineWidth: 0 }),
    },
    problems,
  }
}

/** @param document a copy of the plan's, which gets the variant's values */
function readWith(
  { settings }: Variant,
  document: Document,
  source: Source,
  given: Given,
): { plan: Plan | null; changed: Source } {
  applySettings(document, settings, source)
  const changed = source.forCopy(document)
  const root = openPlan(changed, document)
  return { plan: root && readPlan(root, given), changed }
}

/** @returns null after reporting why this is not a plan of this version */
function openPlan(source: Source, document: Document): PlanMap | null {
  if (!areAliasesValid(source)) return null
  if (document.contents === null) {
    source.error('', message.planSyntax.plan.empty, `faultline: ${VERSION}`)
    return null
  }
  const map = openMap(source, '', document.contents, keys)
  return map && readVersion(map) ? map : null
}

function readPlan(map: PlanMap, given: Given): Plan {
  const title = map.read('title', fields.title)
  const { cluster, workload } = readCluster(map, given.systems)
  const nodeIds = [...cluster.nodes.map((node) => node.id), ...namedServices(cluster).map(({ name }) => name)]
  const loads = readLoads(map, nodeIds, workload)
  const parts = {
    capabilities: capabilitiesOf({ cluster, workload }),
    nodes: cluster.nodes,
    services: cluster.services,
    groups: loads.map(({ name }) => name),
  }
  const timeline = readTimeline(map, parts)
  const entries = timeline.entries.map((entry) => entry.spec)
  const monkey = readMonkey(map, parts)
  const slos = readSlos(map)
  const written: Plan = {
    faultline: VERSION,
    title: title ?? '',
    hypothesis: map.readOptional('hypothesis', fields.hypothesis),
    seed: map.readOr('seed', fields.seed),
    cluster,
    zones: readZones(map, cluster.nodes),
    blastRadius: readBlastRadius(map, cluster),
    workload,
    loads,
    phases: readPhases(map),
    timeline: entries,
    monkey,
    slos,
    alerts: readAlerts(map),
    expect: readExpectations(map, monkey ? [...timeline.ids, MONKEY] : timeline.ids, parts.groups, slos, workload),
    guards: readGuards(map),
    observe: readObserve(map),
    traces: readTraces(map),
    drill: readDrill(map, parts, entries, descriptionFor({ cluster }, given.systems)),
  }
  const plan = withTimeouts(withCallByCall(written, map), map, descriptionFor({ cluster }, given.systems))
  const entryPaths = new Map([
    ...timeline.entries.map(({ path, spec }): [string, string] => [spec.id, path]),
    [MONKEY, MONKEY],
  ])
  checkPlan(plan, entryPaths, map.source, given)
  return plan
}

/** Checks the version of the format. A plan of another version gets no further errors. */
function readVersion(map: PlanMap): boolean {
  if (!map.has('faultline')) {
    map.source.error('faultline', message.planSyntax.plan.noVersion, `faultline: ${VERSION}`)
    return true
  }
  const node = map.node('faultline')
  if (writtenText(node) === String(VERSION)) return true
  map.source.refuse(
    'faultline',
    message.planSyntax.plan.unknownVersion(describeValue(node), VERSION),
    String(VERSION),
    node,
  )
  return false
}

function refusalOfSize(planText: string): Problem | null {
  // Encoding is needed only if the text could be too long in UTF-8 but not in characters.
  const bytes = planText.length > PLAN_BYTES_MAX ? planText.length : new TextEncoder().encode(planText).length
  return bytes > PLAN_BYTES_MAX ? problemAt(1, 1, message.planSyntax.plan.tooLarge) : null
}
