/**
 * Names the files of reports. In the run's own folder, the names are fixed. A report that is saved elsewhere has the
 * plan's title and the run id in its name, and never replaces a file without confirmation.
 */
import { basename, extname, join } from 'node:path'
import { fileEnding, type ReportFormat, reportFormats } from '@shared/result/formats'
import type { ReportModel } from '@shared/run/report'
import { replaceFile, unusedPath, writeFiles, writeNew } from '../files/write'
import { type TextFormat, textFormats } from './formats'

/** File names may have 255 bytes. The rest is for run id, number and extension. */
const TITLE_BYTES_MAX = 120

/**
 * Writes `report.<extension>` into the folder of a run and returns its path.
 * @throws FaultlineError when it can't be written
 */
export function saveReport(model: ReportModel, format: TextFormat, dir: string): string {
  return writeFiles(dir, 'result', { [`report${fileEnding(format)}`]: textFormats[format](model) })[0]!
}

/** Writes to the file that the user chose. An existing file is replaced, because the dialog asked for confirmation. */
export function saveAs(path: string, format: ReportFormat, content: string | Uint8Array): string {
  // Some dialogs don't add the extension. With it, the name differs from the confirmed one, so no file may be replaced
  return extname(path) === ''
    ? writeNew(`${path}.${reportFormats[format].extension}`, content)
    : replaceFile(path, content)
}

/** Returns an unused path in `dir`, as the dialog's default. @param fileName as from `reportFileName` */
export const proposedPath = (fileName: string, dir: string): string => unusedPath(join(dir, fileName))

export const reportFileName = (title: string, run: string, format: ReportFormat): string =>
  `${fileNameOf(title) || 'report'}-${run}${fileEnding(format)}`

/** Whether `writeNew` chose this name, also with a number: `x.html`, `x-2.html`. */
export function isCopyName(name: string, title: string, run: string, format: ReportFormat): boolean {
  const own = reportFileName(title, run, format)
  const [extension, stem] = [extname(own), basename(own, extname(own))]
  return (
    extname(name) === extension &&
    name.startsWith(stem) &&
    /^(-\d+)?$/.test(basename(name, extension).slice(stem.length))
  )
}

/**
 * Returns a name that every file system accepts: letters and digits of any script, joined by hyphens; '' if the title
 * has none.
 */
export function fileNameOf(title: string): string {
  const words = title
    .normalize('NFC')
    .split(/[^\p{L}\p{M}\p{N}]+/u)
    .filter((word) => word !== '')
  let name = words.join('-')
  while (Buffer.byteLength(name) > TITLE_BYTES_MAX) name = [...name].slice(0, -1).join('')
  return name
}
