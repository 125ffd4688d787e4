import { runLabels } from '@shared/api/contract'
import { FaultlineError } from '@shared/failure'
import { repeatWords as say, words } from '@shared/languages'
import { parseDuration } from '@shared/plan/units'
import { megabytes } from '@shared/result/numbers'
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
import type { RunSummary } from '@shared/run/report'
import { Archive } from '../../engine/archive'
import type { Output } from '../output'
import { aligned } from '../summary'
import { oneOf } from '../values'
import type { Verb, VerbArguments } from '../verb'

/** The list waits this long for missing verdicts and key figures; the next call continues. */
const COMPLETING_MS_MAX = 2_000

const wordOf = (kind: OutcomeKind): string => kind.toLowerCase().replace(' ', '-')
const verdictWords = outcomeKinds.map(wordOf)

export const runs: Verb = {
  name: 'runs',
  usage:
    '[--search TEXT] [--tag TAG] [--verdict VERDICT] [--plan TITLE] [--older-than AGE] | RUN… [--set-note TEXT] [--set-tags LIST] [--delete [--keep-results]]',
  summary: 'list and search the recorded runs, newest first; add a note or tags to runs, or delete them',
  example: 'faultline runs --tag nightly --search "crash leader"',
  words: [0, Infinity],
  accepts: ['run'],
  choices: { verdict: verdictWords },
  help: [
    '  RUN…                 only these runs, or the runs of a repeat; required to change them',
    '  --search TEXT        words that occur in the title, run id, note, tags or faults',
    '  --tag TAG            only runs with this tag',
    `  --verdict VERDICT    ${verdictWords.join(', ')}`,
    '  --plan TITLE         only runs of the plan with this title',
    '  --older-than AGE     only runs that began longer ago, e.g. 30d, 2w or 12h',
    '  --set-note TEXT      replace the note of each RUN',
    '  --set-tags LIST      replace the tags of each RUN, separated by commas; "" removes all',
    '  --delete             delete each RUN, or all runs found with --older-than, which can’t be undone',
    '  --keep-results       with --delete: delete only the records; verdict and report stay',
  ].join('\n'),
  async run({ positionals: ids, values, out }) {
    const hasLabels = values['set-note'] !== undefined || values['set-tags'] !== undefined
    const isDeletion = values.delete === true
    if (ids.length === 0 && (hasLabels || (isDeletion && values['older-than'] === undefined))) {
      throw new FaultlineError(
        'usage',
        'The run to change is missing.',
        'Put its id after `runs`, or use --older-than with --delete. `faultline runs` lists the recorded runs.',
      )
    }
    if (values['keep-results'] === true && !isDeletion)
      throw new FaultlineError('usage', '--keep-results needs --delete.')
    const word =
      values.verdict === undefined
        ? null
        : oneOf(verdictWords, String(values.verdict).toLowerCase().replace(/[ _]/, '-'), 'verdict')
    const verdict = outcomeKinds.find((kind) => wordOf(kind) === word) ?? null
    const startedBeforeMs =
      values['older-than'] === undefined ? Infinity : Date.now() - ageOf(String(values['older-than']))
    using archive = await Archive.open()
    if (hasLabels) for (const id of ids) changeLabels(archive, id, values)
    const signal = AbortSignal.timeout(COMPLETING_MS_MAX)
    if (!isDeletion) await archive.completeList(() => !signal.aborted, signal)
    const entries = archive.entries()
    const recorded = withParts(entries)
    const unknown = ids.find((id) => !recorded.some(({ run }) => run === id))
    if (unknown !== undefined)
      throw new FaultlineError(
        'not-found',
        `There is no run "${unknown}".`,
        '`faultline runs` lists the recorded runs.',
      )
    const all = ids.length === 0 ? entries : recorded.filter(({ run }) => ids.includes(run))
    const list = filterRuns(all, {
      search: textOr('', values.search),
      tag: textOr(null, values.tag),
      plan: textOr(null, values.plan),
      verdict,
    }).filter(({ started }) => Date.parse(started) < startedBeforeMs)
    if (isDeletion) return await deleteRuns(archive, list, values['keep-results'] === true, out)
    if (all.length === 0) out.line('There are no recorded runs yet. Start with: faultline run quick')
    else
      out.line(
        list.length === 0
          ? `None of the ${all.length} recorded runs match.`
          : tableOf(ids.length === 0 ? list : list.flatMap((one) => [one, ...(one.repeat?.runs ?? [])])),
      )
    const missing = list.filter(({ verdict: judged, figures }) => judged !== null && figures === null).length
    if (missing > 0)
      out.line(
        `The key figures of ${missing} runs from an earlier version are not calculated yet. Repeat the command to continue.`,
      )
    out.document({ runs: list })
  },
}

/** Deletes runs that are not in progress, or only their records. */
async function deleteRuns(
  archive: Archive,
  list: readonly RunSummary[],
  keepResults: boolean,
  out: Output,
): Promise<void> {
  const runs = list
    .filter(({ end, records_deleted }) => end !== 'RUNNING' && !(keepResults && records_deleted))
    .map(({ run }) => run)
  const freedBytes = await archive.delete(runs, { keepResults })
  const what = runs.length === 1 ? `run ${runs[0]}` : `${runs.length} runs`
  out.line(`Deleted ${keepResults ? `the records of ${what}` : what} (${megabytes(freedBytes)}).`)
  out.document({ deleted: runs.length === 1 ? runs[0] : runs, freed_bytes: freedBytes })
}

const DAY_MS = 24 * 3600_000

/** Reads an age such as 30d, 2w or 12h. @returns ms */
function ageOf(text: string): number {
  const [, amount, unit] = /^\s*(\d+)\s*(d|days?|w|weeks?)\s*$/i.exec(text) ?? []
  if (amount !== undefined) return Number(amount) * DAY_MS * (unit!.toLowerCase().startsWith('w') ? 7 : 1)
  const duration = parseDuration(text)
  if (duration.ok && duration.value >= 0) return duration.value
  throw new FaultlineError(
    'usage',
    `--older-than ${text} is not an age.`,
    'Write a number and its unit, such as 30d, 2w or 12h.',
  )
}

/** Returns all entries, and the runs of each repeat. */
const withParts = (entries: readonly RunSummary[]): RunSummary[] => [
  ...entries,
  ...entries.flatMap(({ repeat }) => repeat?.runs ?? []),
]

const textOr = <T>(otherwise: T, value: string | boolean | undefined): string | T =>
  typeof value === 'string' ? value : otherwise

/** Keeps the part that isn't given. */
function changeLabels(archive: Archive, id: string, values: VerbArguments['values']): void {
  const before = withParts(archive.entries()).find(({ run }) => run === id)
  const note = textOr(before?.note ?? '', values['set-note'])
  const tags =
    values['set-tags'] === undefined
      ? (before?.tags ?? [])
      : String(values['set-tags'])
          .split(',')
          .map((tag) => tag.trim())
          .filter(Boolean)
  const labels = runLabels.safeParse({ note, tags })
  if (!labels.success)
    throw new FaultlineError(
      'usage',
      'The note or a tag is too long, or there are too many tags.',
      'A note has at most 2,000 characters, a tag 40, and a run 20 tags.',
    )
  archive.label(id, labels.data)
}

/**
 * Returns the title, then what tells the run apart, the result of a repeat, tags, the first line of the note, why the
 * run is invalid, and whether its records are gone.
 */
const detailsOf = (run: RunSummary): string =>
  [
    run.title,
    detailOf(run) && `(${detailOf(run)})`,
    run.repeat && `(${say.entry(run.repeat)})`,
    ...run.tags.map((tag) => `#${tag}`),
    run.note.split('\n')[0],
    run.valid === false && invalidText(run),
    run.records_deleted && '(records deleted)',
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
