/** Arranges the list of runs as a tree: systems, their studies and single runs, and the runs of each study. */
import { grammar, repeatWords, texts } from '../languages'
import { invalidText } from './outcome'
import {
  detailOf,
  type ListEntry,
  matcherOf,
  runsOfStudy,
  type RunFilter,
  type RunOrder,
  sortRuns,
  studyKindOf,
} from './runs'

const say = texts.studies.list

/** A study or a single run that a filter has found. */
export interface FoundEntry {
  entry: ListEntry
  /** false = the study itself doesn't match, but some of its runs do */
  isWhole: boolean
  /** all runs of a whole study, otherwise those that match */
  runs: ListEntry[]
}

export function findEntries(entries: readonly ListEntry[], filter: RunFilter): FoundEntry[] {
  const matches = matcherOf(filter)
  return entries.flatMap((entry): FoundEntry[] => {
    if (matches(entry)) return [{ entry, isWhole: true, runs: runsOfStudy(entry) }]
    const runs = runsOfStudy(entry).filter((run) => matches(run))
    return runs.length > 0 ? [{ entry, isWhole: false, runs }] : []
  })
}

export type Row = {
  /** the id of its run or study, or one that no id can equal */
  key: string
  /** the key of the row that it stands under */
  parent: string | null
  /** from 1 */
  level: number
  /** null = nothing stands under it */
  isOpen: boolean | null
  /** the entries that stand under it, also while it is folded */
  count: number
} & ({ kind: 'system'; system: string } | { kind: 'entry' | 'part'; entry: ListEntry })

/**
 * Returns the visible rows. A system stands where its first entry would. Systems are unfolded at first, and so are the
 * studies that were found only for some of their runs.
 *
 * @param unfolded the rows that the user has unfolded or folded, by key
 * @param hasSystems whether entries stand under their systems
 */
export function rowsOf(
  found: readonly FoundEntry[],
  order: RunOrder,
  unfolded: ReadonlyMap<string, boolean>,
  hasSystems: boolean,
): Row[] {
  const foundFor = new Map(found.map((one) => [one.entry, one]))
  const rowsUnder = (parent: string | null, entries: readonly ListEntry[]): Row[] =>
    entries.flatMap((entry): Row[] => {
      const { runs, isWhole } = foundFor.get(entry)!
      const [key, level] = [entry.run, parent === null ? 1 : 2]
      const isOpen = runs.length === 0 ? null : (unfolded.get(key) ?? !isWhole)
      const part = { kind: 'part', parent: key, level: level + 1, isOpen: null, count: 0 } as const
      return [
        { kind: 'entry', entry, key, parent, level, isOpen, count: runs.length },
        ...(isOpen ? sortRuns(runs, order) : []).map((run) => ({ ...part, entry: run, key: run.run })),
      ]
    })
  const sorted = sortRuns([...foundFor.keys()], order)
  if (!hasSystems) return rowsUnder(null, sorted)
  return [...Map.groupBy(sorted, ({ system = 'faultline' }) => system)].flatMap(([system, entries]): Row[] => {
    const key = `system ${system}`
    const isOpen = unfolded.get(key) ?? true
    return [
      { kind: 'system', system, key, parent: null, level: 1, isOpen, count: entries.length },
      ...(isOpen ? rowsUnder(key, entries) : []),
    ]
  })
}

/**
 * Returns the line below the name of an entry: the kind of a study, what tells a run apart, and why it is invalid.
 * @param foundRuns how many runs of a study the filter has found
 */
export function subtitleOf(entry: ListEntry, foundRuns = runsOfStudy(entry).length): string {
  const [kind, runs] = [studyKindOf(entry), runsOfStudy(entry).length]
  const isNarrowed = foundRuns < runs
  return grammar.separate(
    [
      kind !== null && (isNarrowed ? say.narrowed(kind, foundRuns, runs) : !entry.repeat && say.entry(kind, runs)),
      entry.repeat && !isNarrowed && grammar.labelled(say.entry('repeat', 0), repeatWords.entry(entry.repeat)),
      detailOf(entry),
      entry.invalid.length > 0 && invalidText(entry),
    ].filter((text): text is string => Boolean(text)),
  )
}

export interface Deletion {
  /** the selected entries, with a study in place of all its runs */
  entries: ListEntry[]
  /** with the runs of these studies */
  runCount: number
  /** the studies that would lose some of their runs, and how many */
  needing: { study: ListEntry; count: number }[]
}

/** Returns what deleting the selected entries means. @param find returns the study with an id */
export function deletionOf(selected: readonly ListEntry[], find: (id: string) => ListEntry | undefined): Deletion {
  const entries = new Set(selected)
  const needing: Deletion['needing'] = []
  for (const [id, parts] of Map.groupBy(selected, ({ part_of }) => part_of)) {
    const study = id === undefined ? undefined : find(id)
    if (!study) continue
    if (entries.has(study) || parts.length === runsOfStudy(study).length) {
      entries.add(study)
      for (const part of parts) entries.delete(part)
    } else needing.push({ study, count: parts.length })
  }
  const runCount = [...entries].reduce((sum, one) => sum + (studyKindOf(one) ? runsOfStudy(one).length : 1), 0)
  return { entries: [...entries], runCount, needing }
}
