/**
 * Writes reports to disk. In the run's own folder, file names are fixed and existing files are replaced. A report that
 * is saved elsewhere has the plan's title and the run id in its name, and never replaces a file without confirmation.
 */
import { closeSync, existsSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { RUN_IS_KEPT, writingTo } from '@shared/failure'
import { fileEnding, type ReportFormat, reportFormats } from '@shared/result/formats'
import type { ReportModel } from '@shared/run/report'
import { type TextFormat, textFormats } from './formats'

/** File names may have 255 bytes. The rest is for run id, number and extension. */
const TITLE_BYTES_MAX = 120

/**
 * Writes `report.<extension>` into the folder of a run and returns its path.
 * @throws FaultlineError when it can't be written
 */
export function saveReport(model: ReportModel, format: TextFormat, dir: string): string {
  return writeWhole(join(dir, `report${fileEnding(format)}`), textFormats[format](model))
}

/** Writes to the file that the user chose. An existing file is replaced, because the dialog asked for confirmation. */
export function saveAs(path: string, format: ReportFormat, content: string | Uint8Array): string {
  // Some dialogs don't add the extension. With it, the name differs from the confirmed one, so no file may be replaced
  return extname(path) === ''
    ? writeNew(`${path}.${reportFormats[format].extension}`, content)
    : writeWhole(path, content)
}

/** Returns an unused path in `dir`, as the dialog's default. @param fileName as from `reportFileName` */
export const proposedPath = (fileName: string, dir: string): string =>
  unusedPath(join(dir, fileName), (path) => !existsSync(path))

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

/** Like `writeWhole`, under the first free name: `x.html`, `x-2.html`, … */
export function writeNew(path: string, content: string | Uint8Array): string {
  return writingTo(
    dirname(path),
    () => {
      makeFolder(dirname(path))
      const own = unusedPath(path, reserve)
      try {
        return writeWhole(own, content)
      } catch (error) {
        rmSync(own, { force: true })
        throw error
      }
    },
    RUN_IS_KEPT,
  )
}

/** Writes the file completely or not at all. Creates its folder if necessary. */
export function writeWhole(path: string, content: string | Uint8Array): string {
  const partial = `${path}.partial`
  return writingTo(
    dirname(path),
    () => {
      makeFolder(dirname(path))
      try {
        writeFileSync(partial, content)
        renameSync(partial, path)
      } finally {
        rmSync(partial, { force: true })
      }
      return path
    },
    RUN_IS_KEPT,
  )
}

/**
 * Creates a folder and those above it. Node's own `recursive` never returns if a file system accepts no folders and
 * reports ENOENT, as `/proc` and automounted folders do.
 */
function makeFolder(dir: string): void {
  if (existsSync(dir)) return
  makeFolder(dirname(dir))
  try {
    mkdirSync(dir)
  } catch (error) {
    if (!existsSync(dir)) throw error // another process may have created it
  }
}

/** @param isMine claims the name; returns false if it is already in use */
function unusedPath(path: string, isMine: (path: string) => boolean): string {
  const extension = extname(path)
  const stem = join(dirname(path), basename(path, extension))
  for (let number = 2, candidate = path; ; number++) {
    if (isMine(candidate)) return candidate
    candidate = `${stem}-${number}${extension}`
  }
}

/** Creates an empty file to reserve its name. Returns false if the file exists. */
function reserve(path: string): boolean {
  try {
    closeSync(openSync(path, 'wx'))
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  }
}
