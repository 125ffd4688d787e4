/** The desktop app: opens the window, starts the engine, and connects the two. */
import { existsSync, mkdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { app, type BrowserWindow, dialog, nativeTheme, protocol } from 'electron'
import { PRESENTING, type Settings } from '@shared/api/settings'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { logError, logUncaught } from '../lab/processes/error-log'
import { dataFolder } from '../lab/processes/paths'
import { replaceFile } from '../files/write'
import { prepareEnvironment } from '../setup/environment.mjs'
import { inRoot } from '../setup/places.mjs'
import { explainRefusal } from '../setup/say.mjs'
import { STUDY_IPC, ENGINE_IPC, LIVE_IPC } from './bridge-channels'
import { shellHandlers } from './channels'
import { choosePath, confirmStop } from './dialogs'
import { Backend } from './backend'
import { EngineLink, type EngineLinkOptions } from './engine-link'
import { AppExit, type InProgress } from './exit'
import { handle } from './ipc'
import { MasterWindow } from './master-window'
import { ORIGIN, SCHEME } from './pages'
import { printReport } from './pdf'
import { engineRuntime } from './runtime'
import { applyToEnvironment, readAppSettings } from './settings'
import { smokeTest } from './smoke'
import { openMainWindow, restrictPages, setMenu } from './window'
import { applyZoom, zoomMenu } from './zoom'

async function boot(): Promise<void> {
  prepareEnvironment()
  logUncaught('window')
  if (!app.requestSingleInstanceLock()) return app.quit()
  // enableSandbox() overrides --no-sandbox, which root needs to start Chromium.
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox()
  // Without a graphics device, Chromium's GPU process can't start, and the page sometimes hangs while it waits for it.
  if (process.platform === 'linux' && !existsSync('/dev/dri')) app.disableHardwareAcceleration()
  const privileges = { standard: true, secure: true, supportFetchAPI: true, codeCache: true }
  protocol.registerSchemesAsPrivileged([{ scheme: SCHEME, privileges }])

  let window: BrowserWindow | null = null
  const master = new MasterWindow(() => window!)
  const send = (to: readonly (BrowserWindow | null)[], channel: string, value: unknown): void => {
    for (const one of to) if (one && !one.isDestroyed()) one.webContents.send(channel, value)
  }
  let lastFrame: unknown = null
  const settingsPath = join(app.getPath('userData'), 'settings.json')
  let settings = readAppSettings(settingsPath)
  applyToEnvironment(settings, process.env)
  nativeTheme.themeSource = settings.theme
  const dataDir = dataFolder().root
  mkdirSync(dataDir, { recursive: true })
  const linkTo = (name: string, changes: Partial<EngineLinkOptions>): EngineLink =>
    new EngineLink({
      entry: inRoot('out', 'main', `${name}.js`),
      runtime: engineRuntime(process.env, process.versions.node, process.execPath, app.getAppPath()),
      workDir: dataDir,
      logPath: join(dataDir, `${name}.log`),
      ...changes,
    })
  const measuring = linkTo('engine', {
    ...(process.env.FAULTLINE_ENGINE_SCRIPT && { entry: resolve(process.env.FAULTLINE_ENGINE_SCRIPT) }),
    onLive: (frame) => {
      lastFrame = frame
      send([window, master.window], LIVE_IPC, frame)
    },
    onStudy: (progress) => send([window], STUDY_IPC, progress),
    onStatus: (status) => send([window, master.window], ENGINE_IPC, status),
  })
  const engine = new Backend(measuring, linkTo('files', {}))
  let restarts = false
  const confirm = async (what: InProgress): Promise<boolean> => {
    const mayStop = await confirmStop(window, what)
    restarts &&= mayStop
    return mayStop
  }
  const exit = new AppExit({ engine, confirm, quit: () => app.quit() })
  const requestExit = (event: { preventDefault(): void }): void => exit.request(event)
  app.on('before-quit', requestExit)
  app.on('second-instance', () => {
    if (window?.isMinimized()) window.restore()
    window?.focus()
  })
  app.on('window-all-closed', () => app.quit())
  app.on('will-quit', () => {
    if (restarts) app.relaunch()
  })

  await app.whenReady()
  // Replaces Electron's own handlers, which would show a dialog. Nobody can answer it at a shutdown or in a terminal.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => exit.now())
  engine.start()
  restrictPages()
  const active = {
    language: settings.language,
    dataFolder: dataDir,
    toxiproxy: process.env.FAULTLINE_TOXIPROXY ?? null,
  }
  const shownSettings = () => ({ settings, active })
  const changeSettings = (changes: Partial<Settings>) => {
    settings = { ...settings, ...changes }
    nativeTheme.themeSource = settings.theme
    if (changes.zoom === PRESENTING) window?.maximize()
    if (changes.zoom !== undefined && window) applyZoom(window, changes.zoom)
    replaceFile(settingsPath, JSON.stringify(settings, null, 2))
    return shownSettings()
  }
  const zoom = zoomMenu((focused, factor) =>
    focused === window ? changeSettings({ zoom: factor }) : applyZoom(focused, factor),
  )
  setMenu(process.platform, zoom, master.menu())
  /** Restarts in the language of the settings, unless the user keeps a run that is in progress. */
  const restart = (): Record<string, never> => {
    delete process.env.FAULTLINE_LANG
    restarts = true
    app.quit()
    return {}
  }
  const settingsHandlers = {
    'settings:restart': restart,
    'settings:read': shownSettings,
    'settings:change': changeSettings,
    'settings:choose': async ({ path, reset }: { path: 'dataFolder' | 'toxiproxy'; reset: boolean }) => {
      const chosen = reset ? null : await choosePath(window, path === 'dataFolder' ? 'openDirectory' : 'openFile')
      return chosen === null && !reset ? shownSettings() : changeSettings({ [path]: chosen })
    },
  }
  handle(
    () => ({ main: window, master: master.window }),
    shellHandlers(engine, () => window, master, settingsHandlers),
    engine,
  )

  window = openMainWindow(join(app.getPath('userData'), 'window.json'))
  window.on('close', requestExit)
  window.on('resize', () => settings.zoom === PRESENTING && applyZoom(window, PRESENTING))
  window.webContents.once('did-navigate', () => applyZoom(window, settings.zoom))
  await window.loadURL(`${ORIGIN}/index.html`)
  if (app.commandLine.hasSwitch('smoke')) {
    process.stdout.write(`${JSON.stringify(await smokeTest(window, engine, () => lastFrame))}\n`)
    exit.now()
  }
}

// The command line starts the app without a window to print a PDF.
const start = process.argv.includes('--print-report') ? printReport : boot
start().catch((error: unknown) => {
  logError('window', error)
  const refusal = explainRefusal(error)
  const text = refusal
    ? `${translated(refusal.message)}\n\n${translated(refusal.remedy)}`
    : error instanceof Error
      ? (error.stack ?? error.message)
      : String(error)
  process.stderr.write(`${texts.shell.log.noWindow(text)}\n`)
  dialog.showErrorBox(texts.shell.dialogs.cannotStart, text)
  app.exit(1)
})
