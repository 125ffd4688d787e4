/** Opens and compares stored studies by their ids, whatever their kind. Each kind has one entry here. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Document } from '@shared/result/document'
import { documentFormatNames, repeatFormatNames, type ReportFormat } from '@shared/result/formats'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { compareCheckups, describeCheckupChanges } from '@shared/checkup/document/changes'
import { describeComparison } from '@shared/result/studies/comparison'
import { describeRepeat } from '@shared/result/studies/repeat'
import { compareRepeats, describeRepeatComparison, repeatOfOne } from '@shared/result/studies/repeat-comparison'
import type { StudyKind } from '@shared/vocabulary/studies'
import { type Printer, renderCheckup, renderDocument, renderRepeat } from '../report/formats'
import type { Archive } from '../run/archive/archive'
import { storedCheckup } from '../checkup/checkups'
import { storedComparison } from '../studies/compare/comparisons'

export interface StudyView {
  title: string
  /** what `--json` prints */
  result: object
  document: Document
}

export interface StoredStudy extends StudyView {
  formats: readonly ReportFormat[]
  /** @param format one of `formats` */
  render(format: ReportFormat, print: Printer): Promise<string | Uint8Array>
}

interface Kind {
  /** @param id of a study of this kind */
  open(archive: Archive, id: string): StoredStudy | Promise<StoredStudy>
  /** @param ids at least one is that of a study of this kind */
  compare?(archive: Archive, ids: readonly string[]): StudyView | Promise<StudyView>
}

const checkup: Kind = {
  open(archive, id) {
    const result = storedCheckup(archive.store, id)!
    return {
      title: result.title,
      result,
      document: describeCheckup(result),
      ...inFormats(repeatFormatNames, (format, print) =>
        renderCheckup(result, format, print, (run) => archive.model(run)),
      ),
    }
  },
  compare({ store }, ids) {
    const [a, b] = ids.map((id) => storedCheckup(store, id))
    if (!a || !b || ids.length > 2) throw new FaultlineError('usage', message.checkups.changes.pairsOnly)
    return { title: a.title, result: compareCheckups(a, b), document: describeCheckupChanges(a, b) }
  },
}

const repeat: Kind = {
  async open(archive, id) {
    const model = (await archive.repeat(id))!
    return {
      title: model.result.title,
      result: model.result,
      document: describeRepeat(model),
      ...inFormats(repeatFormatNames, (format, print) => renderRepeat(model, format, print)),
    }
  },
  /** A single run counts as a repeat of one. */
  async compare(archive, ids) {
    if (ids.length !== 2) throw new FaultlineError('usage', message.repeats.comparison.pairsOnly)
    const repeatOf = async (id: string) => (await archive.repeat(id)) ?? repeatOfOne(await archive.model(id))
    const [a, b] = [await repeatOf(ids[0]!), await repeatOf(ids[1]!)]
    return { title: a.result.title, result: compareRepeats(a, b), document: describeRepeatComparison(a, b) }
  },
}

const comparison: Kind = {
  open({ store }, id) {
    const outcome = storedComparison(store, id)!
    const document = describeComparison(outcome)
    return {
      title: outcome.result.title,
      result: outcome.result,
      document,
      ...inFormats(documentFormatNames, (format, print) => renderDocument(document, format, print)),
    }
  },
}

/** If studies of several kinds are compared, the first of these kinds decides. */
const kinds: Record<StudyKind, Kind> = { checkup, repeat, trials: comparison, figures: comparison, search: comparison }

/**
 * Returns the study with this id; null = there is none, but it may be the id of a run.
 * @throws FaultlineError for a study without a result
 */
export async function storedStudy(archive: Archive, id: string): Promise<StoredStudy | null> {
  return kindOf(archive, id)?.open(archive, id) ?? null
}

/**
 * Compares stored studies; null = none of the ids is that of a study which can be compared.
 * @throws FaultlineError if they don't make a pair, or if one has no result
 */
export async function compareStudies(archive: Archive, ids: readonly string[]): Promise<StudyView | null> {
  const present = ids.map((id) => kindOf(archive, id))
  const kind = Object.values(kinds).find((one) => one.compare && present.includes(one))
  return kind?.compare?.(archive, ids) ?? null
}

function kindOf({ store }: Archive, id: string): Kind | undefined {
  const record = store.studies.load(id)
  return record ? kinds[record.kind] : undefined
}

/** Keeps the formats of a kind and its renderer of one type. */
const inFormats = <Format extends ReportFormat>(
  formats: readonly Format[],
  render: (format: Format, print: Printer) => Promise<string | Uint8Array>,
): Pick<StoredStudy, 'formats' | 'render'> => ({ formats, render })
