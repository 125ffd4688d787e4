/**
 * The list of runs: its columns, and how it is searched, filtered and sorted. Window and terminal use the same ones.
 */
import { grammar, texts, words } from '../languages'
import { message } from '../languages/message'
import { inBoth } from '../languages/shipped'
import type { Message } from '../languages/text'
import { translated } from '../languages/translated'
import { declaredAfterMs } from '../run/drills/drill'
import { type DrillModel, ServiceHistory } from '../run/drills/outages'
import { isAction } from '../plan/templates/drill-actions'
import { hadLoad, type ReportModel } from '../run/report'
import type { FlagTally, RunFigures, RunSummary } from '../run/run-summary'
import type { StudyKind } from '../vocabulary/studies'
import { type Cell, plain, cellText, type Tone, toneSigns } from './document'
import { headlineRecovery } from './facts/recovery'
import {
  type Headline,
  headlineOf,
  headlineSigns,
  headlineTones,
  isPlayground,
  type Judged,
  lowerBound,
} from './outcome'
import { flagsHeadline, tallyFlags } from './timeouts/headline'
import { localTime, type Quantity } from './words/numbers'
import { failuresText, responseFiguresOf } from './words/times'

const say = words.runs

/** A run, or a study with its id in `run`. Its texts are in the language of this process. */
export interface ListEntry extends RunSummary {
  /** only for a run of a study: what tells it apart from the other runs of that study */
  name?: string
  /** only for a comparison, a search or a check-up. A repeat has `repeat` */
  study?: {
    kind: StudyKind
    /** as its result begins; null = it has none yet */
    answer: { tone: Tone; headline: string; sentence: string } | null
    /** oldest first */
    runs: ListEntry[]
  }
}

/** Returns null for a single run. */
export const studyKindOf = ({ repeat, study }: ListEntry): StudyKind | null =>
  repeat ? 'repeat' : (study?.kind ?? null)

/** Returns the runs of a study, oldest first; none for a single run. */
export const runsOfStudy = ({ repeat, study }: ListEntry): ListEntry[] => repeat?.runs ?? study?.runs ?? []

/** Returns the name of a system as people know it. */
export const systemText = (system = 'faultline'): string =>
  system === 'faultline' ? texts.window.app.systems.faultline : translated(system)

/** Returns the key figures that the list keeps of a report. */
export function figuresOf(model: Pick<ReportModel, 'report'> | DrillModel): RunFigures {
  const { report } = model
  const played = 'drill' in model && model.drill ? model : null
  const drill = played?.drill
  const faults = report.faults.filter(({ id }) => !drill || !isAction(id))
  const timeouts = tallyFlags(report)
  return {
    ...(timeouts && { timeouts }),
    availability: report.availability?.requests ?? null,
    p99_ms: report.latency_ms?.p99 ?? null,
    response: responseFiguresOf(report),
    ...(played ? recoveryOfDrill(played) : recoveryOfFaults(report)),
    faults: [...new Set(faults.map(({ fault }) => fault))],
    drill: drill
      ? {
          drill: drill.drill,
          points: drill.total,
          declared_ms: declaredAfterMs(drill),
          ...(drill.isGameDay && { game_day: true }),
        }
      : null,
  }
}

type RecoveryFigures = Pick<RunFigures, 'recovery' | 'recovery_ms'>

function recoveryOfFaults(report: ReportModel['report']): RecoveryFigures {
  const longest = headlineRecovery(report)
  return {
    recovery: longest?.kind ?? (hadLoad(report) ? 'no faults' : 'not measured'),
    recovery_ms:
      longest?.kind === 'restored' ? longest.ms : longest?.kind === 'not restored' ? longest.atLeastMs : null,
  }
}

/** A drill's faults outlast its incident, and actions cut their analysis short. So its outages count instead. */
function recoveryOfDrill(model: DrillModel): RecoveryFigures {
  if (model.drill.void?.kind === 'early') return { recovery: 'not measured', recovery_ms: null }
  const { impact, recoveryMs } = new ServiceHistory(model)
  return { recovery: !impact ? 'no impact' : impact.isOver ? 'restored' : 'not restored', recovery_ms: recoveryMs }
}

export type OutcomeKind = Headline | 'DRILL'

/** Returns what a filter shows for a kind. */
export const kindText = (kind: OutcomeKind): string => (kind === 'DRILL' ? say.drill : words.headlines[kind])

/** for filters */
export const outcomeKinds = [...Object.keys(headlineSigns), 'DRILL'] as OutcomeKind[]

/** What a run came to, in one or two words. */
export interface ListedOutcome {
  /** null = the answer of a comparison, which no filter for a verdict finds */
  kind: OutcomeKind | null
  text: string
  sign: string
  tone: Tone
}

/** Returns the score of a drill, the answer of a study, or else the headline; null = it isn't judged yet. */
export function outcomeOf({
  verdict,
  figures,
  study,
  ...run
}: Omit<Judged, 'verdict'> &
  Pick<ListEntry, 'verdict' | 'study'> & {
    figures?: { drill?: RunFigures['drill']; timeouts?: FlagTally | null | undefined } | null
  }): ListedOutcome | null {
  if (figures?.drill)
    return { kind: 'DRILL', text: say.points(figures.drill.points), sign: '', tone: scoreTone(figures.drill.points) }
  const kind = verdict && headlineOf({ verdict, ...run })
  const answer = study?.answer
  if (answer) return { kind, text: answer.headline, sign: toneSigns[answer.tone], tone: answer.tone }
  if (kind === null) return null
  const flags = figures?.timeouts && flagsHeadline(figures.timeouts)
  if (flags) return { kind, ...flags, text: translated(flags.text) }
  return { kind, text: words.headlines[kind], sign: headlineSigns[kind], tone: headlineTones[kind] }
}

/** @param points of 100; null = the drill doesn't count */
export function scoreTone(points: number | null): Tone {
  if (points === null) return 'invalid'
  return points >= 70 ? 'good' : points >= 40 ? 'open' : 'bad'
}

/** Returns what the list adds to the title: what tells the run apart from others with the same title. */
export function detailOf({ title, differs = [], figures, verdict, ...run }: RunSummary): string {
  const isCanceled = verdict === 'NOT_HELD' && headlineOf({ verdict, title, ...run }) === 'CANCELED'
  const injected = isPlayground(title) ? (figures?.faults ?? []) : []
  return grammar.clauses([
    ...(isCanceled ? [say.notHeldUntilThen] : []),
    ...injected,
    ...differs.map(({ name, value }) => `${name} ${value ?? words.comparison.absent}`),
  ])
}

export interface RunColumn {
  name: string
  quantity?: Quantity
  value(run: RunSummary): Cell
  /** what the column is sorted by, if not the value; null comes last in either direction */
  order?(run: ListEntry): number | string | null
}

/** from bad to good */
const ORDER: readonly OutcomeKind[] = ['INVALID', 'NOT HELD', 'INCONCLUSIVE', 'CANCELED', 'PLAYGROUND', 'DRILL', 'HELD']

export const runColumns = {
  verdict: {
    name: say.verdict,
    value: (run) => outcomeOf(run)?.text ?? (run.end === 'RUNNING' ? say.running : say.notJudged),
    order: (run) => orderOf(outcomeOf(run), run),
  },
  title: {
    name: say.plan,
    value: ({ title }) => translated(title),
    order: ({ name, title }) => name ?? translated(title),
  },
  started: { name: say.started, value: ({ started }) => localTime(started), order: ({ started }) => started },
  duration: { name: say.duration, quantity: 'duration', value: ({ duration_ms }) => duration_ms },
  availability: {
    name: words.outcome.availability,
    quantity: 'share',
    value: ({ figures }) => figures?.availability ?? null,
  },
  p99: { name: say.p99, quantity: 'duration', value: ({ figures }) => figures?.response?.p99_ms ?? null },
  failed: {
    name: words.times.failed,
    value: ({ figures }) => failuresText(figures?.response),
    order: ({ figures }) => figures?.response?.failed_share ?? null,
  },
  recovery: {
    name: say.recovery,
    quantity: 'duration',
    value: ({ figures }) => recoveryCell(figures),
    order: ({ figures }) => recoveryOrder(figures),
  },
} as const satisfies Record<string, RunColumn>

/** Drills are in the order of their scores. */
const orderOf = (outcome: ListedOutcome | null, { figures }: RunSummary): number | null =>
  outcome?.kind ? ORDER.indexOf(outcome.kind) + (figures?.drill?.points ?? 0) / 101 : null

export type RunColumnId = keyof typeof runColumns

export const runColumnIds = Object.keys(runColumns) as RunColumnId[]

/** Returns the text of a run in one column. */
export function runText(id: RunColumnId, run: RunSummary): string {
  const column: RunColumn = runColumns[id]
  return plain(cellText(column.value(run), column.quantity))
}

export function recoveryCell(figures: RunFigures | null): Cell {
  const value = recoveryValue(figures)
  return value === null || typeof value === 'number' ? value : translated(value)
}

/** Returns the longest recovery in ms, or what stands in its place. */
export function recoveryValue(figures: RunFigures | null): number | Message | null {
  switch (figures?.recovery) {
    case 'restored':
      return figures.recovery_ms
    case 'not restored':
      return lowerBound({ atLeastMs: figures.recovery_ms })
    case 'no impact':
      return message.results.outcome.noImpact
    default:
      return null
  }
}

function recoveryOrder(figures: RunFigures | null): number | null {
  if (figures?.recovery === 'not restored') return figures.recovery_ms ?? Infinity
  return figures?.recovery === 'no impact' ? 0 : (figures?.recovery_ms ?? null)
}

/** Each condition that is null or empty is left out. */
export interface RunFilter {
  /** words that must all occur in title, system, run ids, note, tags, faults or values that differ */
  search: string
  /** the search leaves out the system and the study of a run, so that deleting by a word never takes all of these */
  isNarrow?: boolean
  verdict: OutcomeKind | null
  tag: string | null
  /** title of the plan */
  plan: string | null
  system: string | null
}

export const everyRun: RunFilter = { search: '', verdict: null, tag: null, plan: null, system: null }

/** A repeat is also found by the id of one of its runs. */
export function filterRuns(runs: readonly RunSummary[], filter: RunFilter): RunSummary[] {
  const matches = matcherOf(filter)
  return runs.filter((run) => matches(run, run.repeat?.runs.map((one) => one.run).join('\n')))
}

/** Returns whether an entry itself meets a filter. Its search also looks into `more`. */
export function matcherOf({
  search,
  isNarrow,
  verdict,
  tag,
  plan,
  system,
}: RunFilter): (run: ListEntry, more?: string) => boolean {
  const wanted = comparable(search).split(/\s+/).filter(Boolean)
  const title = plan === null ? null : comparable(plan)
  return (run, more = '') =>
    (system === null || run.system === system) &&
    (title === null || comparable(run.title) === title) &&
    (tag === null || run.tags.includes(tag) || run.part_of === tag) &&
    (verdict === null || outcomeOf(run)?.kind === verdict) &&
    wanted.every((word) => searchedTextsOf(run)[isNarrow ? 'own' : 'all'].includes(word) || more.includes(word))
}

const QUOTES = /["`´ʼʹ‘’‚‛“”„‟′″‹›«»「」『』＂＇]/g

/** Ignores case, the kind of apostrophe or quote, and the width of the characters that Chinese keyboards type. */
const comparable = (text: string): string => text.replace(QUOTES, "'").normalize('NFKC').toLowerCase()

/** Each key press searches thousands of runs, so their texts are kept. */
const searchedTexts = new WeakMap<ListEntry, Record<'own' | 'all', string>>()

function searchedTextsOf(run: ListEntry): Record<'own' | 'all', string> {
  const known = searchedTexts.get(run)
  if (known !== undefined) return known
  const kind = studyKindOf(run)
  const own = [inBoth(run.title), run.run, run.note, ...run.tags, ...(run.figures?.faults ?? []), detailOf(run)]
  const around = [
    run.name,
    run.system && systemText(run.system),
    kind && texts.studies.list.entry(kind, 0),
    run.part_of,
  ]
  const found = { own: comparable(own.join('\n')), all: comparable([...own, ...around].join('\n')) }
  searchedTexts.set(run, found)
  return found
}

export interface RunOrder {
  column: RunColumnId
  isDescending: boolean
}

/** Runs with equal values keep their order. */
export function sortRuns(runs: readonly ListEntry[], { column, isDescending }: RunOrder): ListEntry[] {
  const { order, value }: RunColumn = runColumns[column]
  const keyed = runs.map((run) => ({ run, key: order ? order(run) : (value(run) as number | string | null) }))
  const sign = isDescending ? -1 : 1
  const compare = (a: number | string, b: number | string): number =>
    typeof a === 'string' ? a.localeCompare(String(b)) : a === b ? 0 : a < Number(b) ? -1 : 1
  return keyed
    .toSorted(({ key: a }, { key: b }) =>
      a === null || b === null ? Number(a === null) - Number(b === null) : sign * compare(a, b),
    )
    .map(({ run }) => run)
}
