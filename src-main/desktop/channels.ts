/** Handles the page's requests about files, dialogs and settings. */
import { dirname } from 'node:path'
import { app, type BrowserWindow, shell } from 'electron'
import type { Channel, RequestOf, ResponseOf } from '@shared/api/contract'
import { SEALED_EXTENSION } from '@shared/api/drills'
import { FaultlineError, type FailureCode } from '@shared/failure'
import { texts } from '@shared/languages'
import { language } from '@shared/languages/language'
import { asMessage, message } from '@shared/languages/message'
import type { Document } from '@shared/result/document'
import type { ReportFormat } from '@shared/result/formats'
import { describeComparison } from '@shared/result/studies/comparison'
import { describeSideBySide } from '@shared/result/studies/side-by-side'
import { describeTeam } from '@shared/result/team'
import { newestDay, teamOf } from '@shared/run/drills/team'
import type { ReportModel } from '@shared/run/report'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { logError } from '../lab/processes/error-log'
import { dataFolder, resourcePath } from '../lab/processes/paths'
import { Handbook } from '../files/handbook'
import { replaceFile } from '../files/write'
import { type Printer, render, renderCheckup, renderDocument, renderRepeat } from '../report/formats'
import { postmortemOf, renderPostmortem } from '../report/postmortem'
import { fileNameOf, proposedPath, reportFileName, saveAs } from '../report/save'
import type { Backend } from './backend'
import { chooseFile, choosePath, openFile, openResults, openSources, openSystemOfDrill } from './dialogs'
import { handbookHandlers } from './handbook'
import type { ShellHandlers } from './ipc'
import type { MasterWindow } from './master-window'
import { paperIn, printPdf } from './pdf'
import { SavedFiles } from './saved-files'

/**
 * @param window returns the window above which dialogs open
 * @param settings handles requests about the settings
 */
export function shellHandlers(
  engine: Backend,
  window: () => BrowserWindow | null,
  master: MasterWindow,
  settings: Pick<ShellHandlers, 'settings:read' | 'settings:change' | 'settings:restart' | 'settings:choose'>,
): ShellHandlers {
  const print: Printer = (html) => printPdf(html, paperIn(app.getLocaleCountryCode()))
  /** @throws FaultlineError for the failure that a process reports */
  async function ask<C extends Channel>(channel: C, request: RequestOf<C>): Promise<ResponseOf<C>> {
    const result = await engine.call(channel, request)
    if (result.ok) return result.value
    const { code, message: text, remedy, file, use } = result.error
    throw new FaultlineError(
      code as FailureCode,
      asMessage(text),
      remedy === null ? null : asMessage(remedy),
      file === undefined ? undefined : { file, ...(use && { use }) },
    )
  }
  /** ids of the drills that were opened from files; the engine doesn't know them */
  const openedDrills = new Set<string>()
  const saved = new SavedFiles()
  /** where the last file was saved */
  let folder = app.getPath('documents')
  /** Asks where to save a file, and writes it. @param fileName what the dialog proposes */
  async function save(
    fileName: string,
    write: (path: string) => string | Promise<string>,
  ): Promise<{ path: string | null }> {
    const path = await chooseFile(window(), proposedPath(fileName, folder))
    if (path === null) return { path }
    folder = dirname(path)
    return { path: saved.add(await write(path)) }
  }
  /** @param id of the run or comparison */
  const saveReport = (
    title: string,
    id: string,
    format: ReportFormat,
    content: () => Promise<string | Uint8Array>,
  ): Promise<{ path: string | null }> =>
    save(reportFileName(title, id, format), async (path) => saveAs(path, format, await content()))

  return {
    ...settings,
    ...handbookHandlers(new Handbook(resourcePath('handbook')), language, (address) => shell.openExternal(address)),
    'app:info': () => ({ version: app.getVersion(), dataDir: dataFolder().root, platform: process.platform }),
    'app:error': (parts) => {
      logError('window', Object.assign(new Error(), parts))
      return {}
    },
    'engine:status': () => engine.status,
    'engine:restart': () => engine.start(),
    'library:choose': async () => {
      const path = await openFile(window(), 'plan')
      return path === null ? null : ask('library:open', { path })
    },
    'drill:start': async (request) => {
      const { source } = request
      const isOpened = 'drill' in source && openedDrills.has(source.drill)
      const sealed = isOpened ? (await ask('drill:sealed', { source })).content : undefined
      const started = await ask('drill:begin', { ...request, sealed })
      if (request.isGameDay) master.show()
      return started
    },
    'drill:read': ({ drill }) => master.read(drill),
    'master:hide': () => master.hide(),
    'drill:seal': async (request) => {
      const { name, content } = await ask('drill:sealed', request)
      return save(`${fileNameOf(name)}.${SEALED_EXTENSION}`, (path) => replaceFile(path, content))
    },
    'drill:choose': async () => {
      const path = await openFile(window(), 'drill')
      if (path === null) return null
      let opened = await ask('drill:open', { path })
      if ('missing' in opened) {
        const system = await openSystemOfDrill(window(), opened.missing)
        if (system !== null) opened = await ask('drill:open', { path, system })
      }
      if ('missing' in opened) {
        const { missing, openAgain } = message.ownDrills.system
        throw new FaultlineError('not-found', missing(opened.missing.name, opened.missing.path), openAgain)
      }
      openedDrills.add(opened.brief.id)
      return opened.brief
    },
    'drill:hand-back': async (request) => {
      const { name, content } = await ask('drill:result-file', request)
      return save(name, (path) => replaceFile(path, content))
    },
    'postmortem:save': async ({ run, format }) => {
      const document = postmortemOf(await ask('run:result', { run }), await ask('postmortem:read', { run }))
      return saveReport(document.title, run, format, () => renderPostmortem(document, format, print))
    },
    'team:choose': async () => {
      const paths = await openResults(window())
      return paths.length === 0 ? null : ask('team:add', { paths })
    },
    'team:save': async ({ format }) => {
      const team = teamOf((await ask('team:list', {})).results)
      const document = describeTeam(team)
      return saveReport(document.title, newestDay(team), format, () => renderDocument(document, format, print))
    },
    'system:choose': async () => ({ path: await openFile(window(), 'system') }),
    'saved:show': async ({ path, what }) => {
      await saved.show(path, what)
      return {}
    },
    'own-system:choose': async ({ from }) => {
      if (from === 'source') {
        const paths = await openSources(window())
        return paths.length === 0 ? null : ask('own-system:draft', { paths })
      }
      const path = await (from === 'description' || from === 'compose'
        ? openFile(window(), from === 'compose' ? from : 'system')
        : choosePath(window(), 'openDirectory', texts.ownSystems.dialogs.folder))
      return path === null ? null : ask('own-system:open', { from, path })
    },
    'trial:browse': async ({ service }) => {
      // The address comes from the engine, so the page can't have any other one opened.
      const urls = (await ask('trial:state', {}))?.recording?.urls ?? {}
      if (Object.hasOwn(urls, service)) await shell.openExternal(urls[service]!)
      return {}
    },
    'report:save': async ({ run, format }) => {
      const model = await ask('run:result', { run })
      return saveReport(model.report.plan.title, run, format, () => render(model, format, print))
    },
    'runs:save-comparison': async ({ runs, format }) => {
      const compared = (await ask('repeats:compare', { runs })) ?? (await compareRuns(runs))
      return saveReport(compared.title, runs.join('-'), format, () => renderDocument(compared.document, format, print))
    },
    'repeat:save': async ({ repeat, format }) => {
      const model = await ask('repeat:result', { repeat })
      return saveReport(model.result.title, repeat, format, () => renderRepeat(model, format, print))
    },
    'checkup:save': async ({ checkup, format, withToday }) => {
      const result = await ask('checkup:result', { checkup })
      const today = withToday ? await ask('checkup:today', { checkup }) : undefined
      return saveReport(result.title, checkup, format, () =>
        renderCheckup(result, format, print, (run) => ask('run:result', { run }), today),
      )
    },
    'comparison:save': async ({ comparison, format }) => {
      const document = describeComparison(await ask('comparison:result', { comparison }))
      return saveReport(document.title, comparison, format, () => renderDocument(document, format, print))
    },
  }

  async function compareRuns(runs: readonly string[]): Promise<{ title: string; document: Document }> {
    const compared: ReportModel[] = []
    for (const run of runs) compared.push(await ask('run:result', { run }))
    return { title: compared[0]!.report.plan.title, document: describeSideBySide(compared, noDescriptions) }
  }
}
