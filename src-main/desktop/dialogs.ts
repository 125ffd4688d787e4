/** The native dialogs. */
import { extname } from 'node:path'
import { type MissingSystem, SEALED_EXTENSION } from '@shared/api/drills'
import { texts } from '@shared/languages'
import { reportFormats } from '@shared/result/formats'
import { RESULT_EXTENSION } from '@shared/run/drills/drill-result'
import {
  dialog,
  type BrowserWindow,
  type MessageBoxOptions,
  type OpenDialogOptions,
  type SaveDialogOptions,
} from 'electron'
import type { InProgress } from './exit'

const say = texts.shell.dialogs

const STOP: Record<InProgress, { message: string; detail: string; buttons: string[] }> = {
  run: {
    message: say.stopRun,
    detail: say.stopRunDetail,
    buttons: [say.stopRunAndClose, say.keepRunning],
  },
  comparison: {
    message: say.stopComparison,
    detail: say.stopComparisonDetail,
    buttons: [say.stopComparisonAndClose, say.keepMeasuring],
  },
  checkup: {
    message: texts.checkups.screen.stop,
    detail: texts.checkups.screen.stopDetail,
    buttons: [texts.checkups.screen.stopAndClose, say.keepMeasuring],
  },
}

/** Asks whether to stop what is in progress. */
export async function confirmStop(window: BrowserWindow | null, what: InProgress): Promise<boolean> {
  const { message, detail, buttons } = STOP[what]
  const options: MessageBoxOptions = {
    type: 'question',
    title: 'Faultline',
    message,
    detail,
    buttons,
    defaultId: 1,
    cancelId: 1,
    noLink: true,
  }
  const { response } = await (window ? dialog.showMessageBox(window, options) : dialog.showMessageBox(options))
  return response === 0
}

const SEALED = { name: say.sealedDrills, extensions: [SEALED_EXTENSION] }
const RESULTS = { name: texts.training.files.name, extensions: [RESULT_EXTENSION] }

/**
 * Asks where to save a report, a sealed drill or its result, and asks again before an existing file is replaced.
 * @returns null when the dialog was canceled
 */
export async function chooseFile(window: BrowserWindow | null, proposed: string): Promise<string | null> {
  const extension = extname(proposed).slice(1)
  const options: SaveDialogOptions = {
    title: texts.window.plans.save,
    defaultPath: proposed,
    filters: [
      ...Object.values(reportFormats).map(({ name, extension }) => ({ name, extensions: [extension] })),
      SEALED,
      RESULTS,
    ]
      .filter(({ extensions }) => extensions[0] === extension)
      .slice(0, 1),
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  }
  const { canceled, filePath } = await (window
    ? dialog.showSaveDialog(window, options)
    : dialog.showSaveDialog(options))
  return canceled || !filePath ? null : filePath
}

async function openAll(window: BrowserWindow | null, options: OpenDialogOptions): Promise<string[]> {
  const { canceled, filePaths } = await (window
    ? dialog.showOpenDialog(window, options)
    : dialog.showOpenDialog(options))
  return canceled ? [] : filePaths
}

const open = async (window: BrowserWindow | null, options: OpenDialogOptions): Promise<string | null> =>
  (await openAll(window, options))[0] ?? null

/** Asks for a folder or a program. @returns null when the dialog was canceled */
export const choosePath = (
  window: BrowserWindow | null,
  kind: 'openDirectory' | 'openFile',
  title?: string,
): Promise<string | null> =>
  open(window, { ...(title && { title }), properties: kind === 'openDirectory' ? [kind, 'createDirectory'] : [kind] })

const opened = {
  plan: {
    title: say.openPlan,
    filters: [{ name: texts.window.plans.fileType, extensions: ['yaml', 'yml'] }],
  },
  drill: { title: say.openDrill, filters: [SEALED] },
  system: {
    title: say.chooseDescription,
    filters: [{ name: say.descriptions, extensions: ['yaml', 'yml'] }],
  },
  compose: {
    title: texts.composeVerbs.dialog.title,
    filters: [{ name: texts.composeVerbs.dialog.files, extensions: ['yaml', 'yml'] }],
  },
} satisfies Record<string, OpenDialogOptions>
export type OpenedKind = keyof typeof opened

/** Asks for a plan or a sealed drill. @returns null when the dialog was canceled */
export const openFile = (window: BrowserWindow | null, kind: OpenedKind): Promise<string | null> =>
  open(window, { ...opened[kind], properties: ['openFile'] })

/** Asks for the description that a sealed drill needs. macOS shows only the message. */
export function openSystemOfDrill(window: BrowserWindow | null, { name, path }: MissingSystem): Promise<string | null> {
  const title = texts.ownDrills.system.choose(name ?? path)
  return open(window, { ...opened.system, title, message: title, properties: ['openFile'] })
}

/** Asks for the files to draft from. A Procfile has no extension, so no filter would find it. */
export const openSources = (window: BrowserWindow | null): Promise<string[]> =>
  openAll(window, { title: texts.ownSystems.dialogs.source, properties: ['openFile', 'multiSelections'] })

/** Asks for the result files of trainees. @returns none when the dialog was canceled */
export const openResults = (window: BrowserWindow | null): Promise<string[]> =>
  openAll(window, { title: texts.training.files.open, filters: [RESULTS], properties: ['openFile', 'multiSelections'] })
