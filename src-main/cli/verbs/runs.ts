import { runLabels } from '@shared/api/contract'
import { FaultlineError } from '@shared/failure'
import { repeatWords, texts, words } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { parseDuration } from '@shared/plan/reading/units'
import { invalidText } from '@shared/result/outcome'
import {
  detailOf,
  filterRuns,
  type OutcomeKind,
  outcomeKinds,
  runColumnIds,
  runColumns,
  runText,
} from '@shared/result/runs'
import { megabytes } from '@shared/result/words/numbers'
import type { RunSummary } from '@shared/run/report'
import { Archive } from '../../engine/archive'
import { aligned } from '../layout'
import { flag, optional, words as someWords } from '../options'
import type { Output } from '../output'
import { choice, listOf, oneOf, text as anyText, usageError, type ValueType } from '../values'
import { verb } from '../verb'

/** The list waits this long for missing verdicts and key figures; the next call continues. */
const COMPLETING_MS_MAX = 2_000

const wordOf = (kind: OutcomeKind): string => kind.toLowerCase().replace(' ', '-')
const verdictWords = outcomeKinds.map(wordOf)

const help = texts.help.verbs.runs
const say = texts.commands.runs
const refusal = message.commands.runs

/** Also reads a verdict as reports write it: `NOT HELD`, `NOT_HELD`. */
const outcome: ValueType<OutcomeKind> = {
  ...choice('VERDICT', verdictWords),
  read(text, option) {
    const word = oneOf(verdictWords, text.toLowerCase().replace(/[ _]/, '-'), option)
    return outcomeKinds[verdictWords.indexOf(word)]!
  },
}

const DAY_MS = 24 * 3600_000

/** Reads an age such as 30d, 2w or 12h, in ms. */
const age: ValueType<number> = {
  placeholder: 'AGE',
  read(text, option) {
    const [, amount, unit] = /^\s*(\d+)\s*(d|days?|w|weeks?)\s*$/i.exec(text) ?? []
    if (amount !== undefined) return Number(amount) * DAY_MS * (unit!.toLowerCase().startsWith('w') ? 7 : 1)
    const duration = parseDuration(text)
    if (duration.ok && duration.value >= 0) return duration.value
    throw usageError(refusal.notAge(option, text), refusal.writeAge)
  },
}

export const runs = verb({
  example: 'faultline runs --tag nightly --search "crash leader"',
  argument: someWords('RUN…', [0, Infinity], help.argument, 'run'),
  options: {
    search: optional(anyText('TEXT'), help.search),
    tag: optional(anyText('TAG'), help.tag),
    verdict: optional(outcome, help.verdict),
    plan: optional(anyText('TITLE'), help.plan),
    'older-than': optional(age, help.olderThan),
    'set-note': optional(anyText('TEXT'), help.setNote),
    'set-tags': optional(listOf(anyText('TAG')), help.setTags),
    delete: flag(help.delete),
    'keep-results': { ...flag(help.keepResults), needs: 'delete' },
  },
  async run({ argument: ids, options, out }) {
    const { search = '', tag = null, plan = null, verdict = null, delete: isDeletion } = options
    const { 'set-note': note, 'set-tags': tags, 'older-than': ageMs } = options
    const hasLabels = note !== undefined || tags !== undefined
    if (ids.length === 0 && (hasLabels || (isDeletion && ageMs === undefined)))
      throw usageError(refusal.noneNamed, refusal.nameOne)
    const startedBeforeMs = ageMs === undefined ? Infinity : Date.now() - ageMs
    using archive = await Archive.open()
    if (hasLabels) for (const id of ids) changeLabels(archive, id, note, tags)
    const signal = AbortSignal.timeout(COMPLETING_MS_MAX)
    if (!isDeletion) await archive.completeList(() => !signal.aborted, signal)
    const entries = archive.entries()
    const recorded = withParts(entries)
    // A comparison is not in the list, but can be deleted with its runs.
    const compared = ids.filter((id) => isDeletion && (archive.store.studies.load(id)?.kind ?? 'repeat') !== 'repeat')
    const unknown = ids.find((id) => !compared.includes(id) && !recorded.some(({ run }) => run === id))
    if (unknown !== undefined) throw new FaultlineError('not-found', refusal.unknown(unknown), refusal.areListed)
    const all = ids.length === 0 ? entries : recorded.filter(({ run }) => ids.includes(run))
    const list = filterRuns(all, { search, tag, plan, verdict }).filter(
      ({ started }) => Date.parse(started) < startedBeforeMs,
    )
    if (isDeletion) return await deleteRuns(archive, list, compared, options['keep-results'], out)
    if (all.length === 0) out.line(say.none)
    else
      out.line(
        list.length === 0
          ? say.noMatch(all.length)
          : tableOf(ids.length === 0 ? list : list.flatMap((one) => [one, ...(one.repeat?.runs ?? [])])),
      )
    const missing = list.filter(({ verdict: judged, figures }) => judged !== null && figures === null).length
    if (missing > 0) out.line(say.figuresMissing(missing))
    out.document({ runs: list })
  },
})

/** Deletes runs that are not in progress, or only their records. */
async function deleteRuns(
  archive: Archive,
  list: readonly RunSummary[],
  comparisons: readonly string[],
  keepResults: boolean,
  out: Output,
): Promise<void> {
  const runs = list
    .filter(({ end, records_deleted }) => end !== 'RUNNING' && !(keepResults && records_deleted))
    .map(({ run }) => run)
    .concat(comparisons)
  const freedBytes = await archive.delete(runs, { keepResults })
  out.line((keepResults ? say.deletedRecords : say.deleted)(runs, megabytes(freedBytes)))
  out.document({ deleted: runs.length === 1 ? runs[0] : runs, freed_bytes: freedBytes })
}

/** Returns all entries, and the runs of each repeat. */
const withParts = (entries: readonly RunSummary[]): RunSummary[] => [
  ...entries,
  ...entries.flatMap(({ repeat }) => repeat?.runs ?? []),
]

/** Keeps the part that isn't given. */
function changeLabels(archive: Archive, id: string, note: string | undefined, tags: string[] | undefined): void {
  const before = withParts(archive.entries()).find(({ run }) => run === id)
  const labels = runLabels.safeParse({ note: note ?? before?.note ?? '', tags: tags ?? before?.tags ?? [] })
  if (!labels.success) throw usageError(refusal.tooLong, refusal.limits)
  archive.label(id, labels.data)
}

/**
 * Returns the title, then what tells the run apart, the result of a repeat, tags, the first line of the note, why the
 * run is invalid, and whether its records are gone.
 */
const detailsOf = (run: RunSummary): string =>
  [
    translated(run.title),
    detailOf(run) && `(${detailOf(run)})`,
    run.repeat && `(${repeatWords.entry(run.repeat)})`,
    ...run.tags.map((tag) => `#${tag}`),
    run.note.split('\n')[0],
    run.valid === false && invalidText(run),
    run.records_deleted && say.recordsDeleted,
  ]
    .filter(Boolean)
    .join('  ')

/** Returns a line for each run. */
function tableOf(list: readonly RunSummary[]): string {
  const ids = runColumnIds.filter((id) => id !== 'title')
  const head = [words.reproduce.run, ...ids.map((id) => runColumns[id].name), runColumns.title.name]
  const rows = list.map((run) => [run.run, ...ids.map((id) => runText(id, run)), detailsOf(run)])
  return aligned([head, ...rows]).join('\n')
}
