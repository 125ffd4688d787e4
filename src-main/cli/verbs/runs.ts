import { runLabels } from '@shared/api/contract'
import { FaultlineError } from '@shared/failure'
import { repeatWords, texts, words } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { parseDuration } from '@shared/yaml/units'
import { invalidText } from '@shared/result/outcome'
import { findEntries } from '@shared/result/run-tree'
import {
  detailOf,
  everyRun,
  filterRuns,
  type ListEntry,
  type OutcomeKind,
  outcomeKinds,
  runsOfStudy,
  runColumnIds,
  runColumns,
  runText,
  studyKindOf,
} from '@shared/result/runs'
import { megabytes } from '@shared/result/words/numbers'
import type { RunSummary } from '@shared/run/run-summary'
import { Archive } from '../../run/archive/archive'
import { ResultList } from '../../run/archive/result-list'
import { aligned } from '../layout'
import { flag, optional, words as someWords } from '../options'
import { note as warn, type Output } from '../output'
import { choice, listOf, oneOf, text as anyText, usageError, type ValueType } from '../values'
import { verb } from '../verb'

/** The list waits this long for missing verdicts and key figures; the next call continues. */
const COMPLETING_MS_MAX = 2_000

const wordOf = (kind: OutcomeKind): string => kind.toLowerCase().replace(' ', '-')
const verdictWords = outcomeKinds.map(wordOf)

const help = texts.help.verbs.runs
const say = texts.commands.runs
const ofStudies = texts.studies.list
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
    const filter = { ...everyRun, search, isNarrow: isDeletion, tag, plan, verdict }
    const isOld = ({ started }: RunSummary): boolean => Date.parse(started) < startedBeforeMs
    const grouped = new ResultList(archive).entries()
    const named = withParts(grouped).filter(({ run }) => ids.includes(run))
    const unknown = ids.find((id) => !named.some(({ run }) => run === id))
    if (unknown !== undefined) throw new FaultlineError('not-found', refusal.unknown(unknown), refusal.areListed)
    const shown = ids.length === 0 ? grouped : named
    const found = findEntries(shown, filter).filter(({ entry }) => isOld(entry))
    // For scripts, only a repeat is one entry. The runs of other studies are entries of their own.
    const entries = archive.entries()
    const isNamed = ({ run, part_of = '', variant }: RunSummary): boolean =>
      ids.includes(run) || (!isDeletion && variant !== undefined && ids.includes(part_of))
    const list = filterRuns(ids.length === 0 ? entries : withParts(entries).filter(isNamed), filter).filter(isOld)
    if (isDeletion) {
      // Filters select among runs and repeats. Any other study is deleted only if its id is named.
      const studies = ids.filter((id) => named.some(({ run, study }) => run === id && study))
      return await deleteRuns(archive, list, studies, grouped, options['keep-results'], out)
    }
    const lines = found.flatMap(({ entry, runs: parts, isWhole }) => [
      { entry, isPart: false },
      ...(isWhole && ids.length === 0 ? [] : parts).map((part) => ({ entry: part, isPart: true })),
    ])
    out.line(shown.length === 0 ? say.none : found.length === 0 ? say.noMatch(shown.length) : tableOf(lines))
    if (ids.length === 0 && found.some(({ runs: parts, isWhole }) => isWhole && parts.length > 0))
      out.line(ofStudies.unfold)
    const missing = list.filter(({ verdict: judged, figures }) => judged !== null && figures === null).length
    if (missing > 0) out.line(say.figuresMissing(missing))
    out.document({ runs: list })
  },
})

/**
 * Deletes runs and repeats that are not in progress, or only their records. Warns about each study that loses runs.
 *
 * @param studies ids of check-ups and comparisons to delete as well
 * @param all the whole list, with one entry for each study
 */
async function deleteRuns(
  archive: Archive,
  list: readonly RunSummary[],
  studies: readonly string[],
  all: readonly ListEntry[],
  keepResults: boolean,
  out: Output,
): Promise<void> {
  const ids = list
    .filter(({ end, records_deleted }) => end !== 'RUNNING' && !(keepResults && records_deleted))
    .map(({ run }) => run)
    .concat(studies)
  const freedBytes = await archive.delete(ids, { keepResults })
  const chosen = new Set(ids)
  const affected = all.map((entry) => {
    const [kind, isWhole] = [studyKindOf(entry), chosen.has(entry.run)]
    const runs = kind === null ? [entry] : runsOfStudy(entry)
    return { entry, kind, isWhole, lost: runs.map(({ run }) => run).filter((run) => isWhole || chosen.has(run)) }
  })
  const runs = affected.flatMap(({ lost }) => lost)
  const gone = affected.filter(({ kind, isWhole }) => kind !== null && isWhole && !keepResults)
  if (runs.length > 0 || gone.length === 0)
    out.line((keepResults ? say.deletedRecords : say.deleted)(runs, megabytes(freedBytes)))
  for (const { entry, kind, isWhole, lost } of affected) {
    if (kind === null || keepResults) continue
    if (isWhole) out.line(ofStudies.deleted(kind, entry.run, lost.length))
    else if (lost.length > 0) warn(ofStudies.lost(kind, entry.run, lost.length, runsOfStudy(entry).length))
  }
  out.document({
    deleted: ids.length === 1 ? ids[0] : ids,
    ...(gone.length > 0 && { deleted_studies: gone.map(({ entry }) => entry.run) }),
    freed_bytes: freedBytes,
  })
}

/** Returns all entries, and the runs of each study among them. */
const withParts = (entries: readonly ListEntry[]): ListEntry[] => [...entries, ...entries.flatMap(runsOfStudy)]

/** Keeps the part that isn't given. */
function changeLabels(archive: Archive, id: string, note: string | undefined, tags: string[] | undefined): void {
  const before = archive.store.studies.load(id) ?? archive.list(() => false).find(({ run }) => run === id)
  const labels = runLabels.safeParse({ note: note ?? before?.note ?? '', tags: tags ?? before?.tags ?? [] })
  if (!labels.success) throw usageError(refusal.tooLong, refusal.limits)
  archive.label(id, labels.data)
}

/**
 * Returns the title, then what tells the run apart, the kind of a study, tags, the first line of the note, why the run
 * is invalid, and whether its records are gone.
 *
 * @param isPart it stands below its study, so its name is enough
 */
const detailsOf = (run: ListEntry, isPart: boolean): string =>
  [
    isPart ? `└ ${run.name}` : translated(run.title),
    !isPart && detailOf(run) && `(${detailOf(run)})`,
    run.repeat && `(${repeatWords.entry(run.repeat)})`,
    run.study && `(${ofStudies.entry(run.study.kind, run.study.runs.length)})`,
    ...run.tags.map((tag) => `#${tag}`),
    run.note.split('\n')[0],
    run.invalid.length > 0 && invalidText(run),
    run.records_deleted && say.recordsDeleted,
  ]
    .filter(Boolean)
    .join('  ')

/** Returns a line for each entry. */
function tableOf(list: readonly { entry: ListEntry; isPart: boolean }[]): string {
  const ids = runColumnIds.filter((id) => id !== 'title')
  const head = [words.reproduce.run, ...ids.map((id) => runColumns[id].name), runColumns.title.name]
  const rows = list.map(({ entry, isPart }) => [
    entry.run,
    ...ids.map((id) => runText(id, entry)),
    detailsOf(entry, isPart),
  ])
  return aligned([head, ...rows]).join('\n')
}
