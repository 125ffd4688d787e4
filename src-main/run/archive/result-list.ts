/** The list that people read: one entry for each study and each single run. The runs of a study are named by what differs. */
import { grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { Document, Tone } from '@shared/result/document'
import { chooseLine } from '@shared/result/first-screen'
import type { ListEntry } from '@shared/result/runs'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { describeComparison } from '@shared/result/studies/comparison'
import type { Verdict } from '@shared/run/report'
import type { RunSummary } from '@shared/run/run-summary'
import type { Checkup } from '@shared/checkup/checkup'
import type { ComparisonResult } from '@shared/run/studies/comparison'
import type { StudyOutline } from '../../store/studies'
import type { Archive } from './archive'
import { logError } from '../../lab/processes/error-log'

const say = texts.studies.list

/** What the list needs of a study's result. */
interface Digest {
  answer: NonNullable<ListEntry['study']>['answer']
  /** the names of a check-up's experiments, by id */
  names: ReadonlyMap<string, string>
}

const NO_RESULT: Digest = { answer: null, names: new Map() }

/** Lets the filter and the order of verdicts cover check-ups. A comparison has no verdict, only an answer. */
const verdicts: Record<Tone, Verdict> = {
  good: 'HELD',
  weak: 'NOT_HELD',
  bad: 'NOT_HELD',
  open: 'INCONCLUSIVE',
  invalid: 'INCONCLUSIVE',
}

export class ResultList {
  /** by study, with the state in which its result was read */
  private readonly digests = new Map<string, Digest & { state: string }>()

  constructor(private readonly archive: Archive) {}

  /** newest first */
  entries(): ListEntry[] {
    const studies = this.archive.store.studies.outlines().filter(({ kind }) => kind !== 'repeat')
    const ids = new Set<string | undefined>(studies.map(({ study }) => study))
    const runs = this.archive.entries(({ part_of }) => !ids.has(part_of))
    const partsOf = Map.groupBy(runs, ({ part_of }) => part_of)
    for (const study of this.digests.keys()) if (!ids.has(study)) this.digests.delete(study)
    return [
      ...runs.filter(({ part_of }) => !ids.has(part_of)).map(withNamedRuns),
      ...studies.map((study) => this.entryOf(study, partsOf.get(study.study)?.toReversed() ?? [])),
    ].toSorted((a, b) => b.started.localeCompare(a.started))
  }

  private entryOf(outline: StudyOutline, runs: readonly RunSummary[]): ListEntry {
    const { study, kind, seconds, end, ...same } = outline
    const isRunning = end === null && this.archive.isMeasured(study)
    const { answer: stored, names } = this.digestOf(outline)
    const answer = isRunning ? null : stored
    const judged = kind === 'checkup' ? answer : null
    const nameOf = (run: RunSummary): string => (kind === 'checkup' ? experimentOf(run, names) : (run.variant ?? ''))
    return {
      ...same,
      run: study,
      end: end ?? (isRunning ? 'RUNNING' : 'CANCELED'),
      verdict: judged && verdicts[judged.tone],
      valid: answer && answer.tone !== 'invalid',
      invalid: [],
      sha256: '',
      duration_ms: isRunning ? null : seconds * 1_000,
      figures: null,
      study: { kind, answer, runs: named(runs, nameOf) },
    }
  }

  /** A result changes only when its study ends again, which changes its time. */
  private digestOf({ study, seconds, end }: StudyOutline): Digest {
    const state = end === null ? 'open' : `${end} ${seconds}`
    if (this.digests.get(study)?.state !== state) this.digests.set(study, { ...this.read(study), state })
    return this.digests.get(study)!
  }

  /** One damaged result must not hide the whole list. Opening it says what is wrong. */
  private read(study: string): Digest {
    const { studies, trials } = this.archive.store
    try {
      const record = studies.load(study)
      if (!record?.result) return NO_RESULT
      if (record.kind === 'checkup') {
        const checkup = record.result as Checkup
        const names = new Map(checkup.rows.map(({ id, name }) => [id, translated(name)]))
        return { answer: answerIn(describeCheckup(checkup)), names }
      }
      const result = record.result as ComparisonResult
      if (result.configurations.every((one) => one.trials === 0)) return NO_RESULT
      return { ...NO_RESULT, answer: answerIn(describeComparison({ result, trials: trials.load(study).trials })) }
    } catch (error) {
      logError('engine', error)
      return NO_RESULT
    }
  }
}

/** Takes the words from the document, so that the list and the result always agree. */
function answerIn({ parts }: Document): Digest['answer'] {
  const blocks = parts.flatMap(({ sections }) => sections).flatMap((section) => section.blocks)
  const verdict = blocks.find((block) => block.kind === 'verdict')
  return verdict ? { tone: verdict.tone, headline: verdict.headline, sentence: chooseLine(verdict) } : null
}

const withNamedRuns = (entry: RunSummary): ListEntry =>
  entry.repeat ? { ...entry, repeat: { ...entry.repeat, runs: named(entry.repeat.runs, () => '') } } : entry

/**
 * Names the runs of a study. Those with the same variant get their seed too. The name replaces the values that differ,
 * and the study's row replaces the tag with its id.
 */
function named(runs: readonly RunSummary[], variantOf: (run: RunSummary) => string): ListEntry[] {
  const withVariant = Map.groupBy(runs, variantOf)
  return runs.map(({ differs: _, ...run }) => {
    const variant = variantOf(run)
    const hasSeed = variant === '' || withVariant.get(variant)!.length > 1
    const name = grammar.clauses([variant, hasSeed ? say.seed(run.seed!) : ''].filter(Boolean))
    return { ...run, name, tags: run.tags.filter((tag) => tag !== run.part_of) }
  })
}

/**
 * Puts a variant such as `db-slow for 10s with retries=2` into words. A check-up without a result has no names, so the
 * title of the run has to do: `shop: db is slow`.
 */
export function experimentOf(
  { variant = '', title }: Pick<RunSummary, 'variant' | 'title'>,
  names: Digest['names'],
): string {
  const [ids = '', ...rest] = variant.split(/ (for|at|with|after|without) /)
  const namesOf = (text: string): string => grammar.clauses(text.split(', ').map((id) => names.get(id) ?? id))
  let name = names.has(ids.split(', ')[0]!) ? namesOf(ids) : title.replace(/^.*?(: |：)/, '')
  for (let i = 0; i < rest.length; i += 2)
    name = say.variants[rest[i] as keyof typeof say.variants](name, namesOf(rest[i + 1]!))
  return name
}
