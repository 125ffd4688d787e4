/** Exports reports to files, with the same options for each verb that does. */
import { join } from 'node:path'
import { type ReportFormat, reportFormatNames } from '@shared/result/formats'
import type { Purpose } from '../output/recognize'
import { writeNew } from '../output/write'
import type { Printer } from '../report/formats'
import { reportFileName } from '../report/save'
import { papers, pdfPrinter } from './pdf'
import { oneOf } from './values'
import type { VerbArguments } from './verb'

/** The options of these verbs. */
export const exportHelp = [
  `  --format LIST        formats, separated by commas: ${reportFormatNames.join(', ')}`,
  `  --paper SIZE         paper of a PDF: ${Object.keys(papers).join(' or ')} (default ${Object.keys(papers)[0]})`,
]

type Render<M, F> = (model: M, format: F, print: Printer) => Promise<string | Uint8Array>

/**
 * Checks the options, and finds what the formats need. The result writes a file in each format, and returns the paths.
 * Title and id become part of the file names, and existing files are never replaced.
 *
 * @param purpose with `result`, the files belong to the result in their folder, and the next one removes them
 * @throws FaultlineError when a format is unknown, or Electron is missing for a PDF
 */
export async function exporter<M, F extends ReportFormat>(
  { format = '', paper = 'a4' }: VerbArguments['values'],
  known: readonly F[],
  render: Render<M, F>,
  purpose?: Purpose,
) {
  const names = String(format)
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '')
  const formats = [...new Set(names)].map((name) => oneOf(known, name, 'report format'))
  const size = oneOf(Object.keys(papers) as (keyof typeof papers)[], paper, 'paper size')
  const print: Printer = formats.some((one) => one === 'pdf')
    ? await pdfPrinter(size)
    : () => Promise.reject(new Error('no PDF was requested'))
  return async (model: M, title: string, id: string, dir: string): Promise<string[]> => {
    const files: string[] = []
    for (const one of formats)
      files.push(writeNew(join(dir, reportFileName(title, id, one)), await render(model, one, print), purpose))
    return files
  }
}
