/** Exports reports to files, with the same options for each verb that does. */
import { join } from 'node:path'
import { texts } from '@shared/languages'
import type { ReportFormat } from '@shared/result/formats'
import type { FilePurpose } from '../files/recognize'
import { writeNew } from '../files/write'
import type { Printer } from '../report/formats'
import { reportFileName } from '../report/save'
import { optional, withDefault } from './options'
import { type Paper, papers, pdfPrinter } from './pdf'
import { choice, listOf, oneOf } from './values'

export const formatList = (formats: readonly ReportFormat[]) => listOf(choice('FORMAT', formats))

/** Returns the options of a verb that can write its report in these formats. */
export const exportOptions = (formats: readonly ReportFormat[]) => ({
  format: optional(formatList(formats), texts.help.options.format),
  paper: withDefault(choice('SIZE', Object.keys(papers) as Paper[]), 'a4', texts.help.options.paper),
})

export interface ExportValues {
  format: readonly ReportFormat[] | undefined
  paper: Paper
}

type Render<M, F> = (model: M, format: F, print: Printer) => Promise<string | Uint8Array>

/**
 * Finds what the formats need. The result writes a file in each format, and returns the paths. Title and id become
 * part of the file names, and existing files are never replaced.
 *
 * @param known the formats of this kind of result, which can be fewer than those of the verb
 * @param purpose with `result`, the files belong to the result in their folder, and the next one removes them
 * @throws FaultlineError for a format that isn't known, or if Electron is missing for a PDF
 */
export async function exporter<M, F extends ReportFormat>(
  { format = [], paper }: ExportValues,
  known: readonly F[],
  render: Render<M, F>,
  purpose?: FilePurpose,
) {
  const formats = [...new Set(format)].map((name) => oneOf(known, name, '--format'))
  const print: Printer = format.includes('pdf')
    ? await pdfPrinter(paper)
    : () => Promise.reject(new Error('no PDF was requested'))
  return async (model: M, title: string, id: string, dir: string): Promise<string[]> => {
    const files: string[] = []
    for (const one of formats)
      files.push(writeNew(join(dir, reportFileName(title, id, one)), await render(model, one, print), purpose))
    return files
  }
}
