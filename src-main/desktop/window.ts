/** The app's windows and menu, and the restrictions for its pages. */
import { join } from 'node:path'
import {
  app,
  BrowserWindow,
  Menu,
  type MenuItemConstructorOptions,
  nativeTheme,
  type Rectangle,
  screen,
  session,
  type Session,
} from 'electron'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { logError } from '../lab/processes/error-log'
import { replaceFile } from '../files/write'
import { ORIGIN, SCHEME, servePage } from './pages'
import { placeWindow, readWindowState, SIZE_MIN } from './window-state'

/** Returns the folder of the built page. */
export const builtPage = (): string => join(app.getAppPath(), 'out', 'renderer')

/** Opens the main window at its last position. */
export function openMainWindow(statePath: string): BrowserWindow {
  const saved = readWindowState(statePath)
  const screens = screen.getAllDisplays().map((display) => display.workArea)
  const window = openWindow(placeWindow(saved, screens), session.defaultSession)
  if (saved?.maximized) window.maximize()
  window.on('close', () =>
    replaceFile(statePath, JSON.stringify({ ...window.getNormalBounds(), maximized: window.isMaximized() })),
  )
  return window
}

/** Opens a sandboxed window without a page. Its session denies all permissions, and serves the page's files. */
export function openWindow(bounds: Partial<Rectangle>, own: Session): BrowserWindow {
  own.setPermissionRequestHandler((_contents, _permission, answer) => answer(false))
  own.setPermissionCheckHandler(() => false)
  if (!own.protocol.isProtocolHandled(SCHEME)) own.protocol.handle(SCHEME, (request) => servePage(request, builtPage()))
  // Without a display, Chromium can only create offscreen windows.
  const offscreen = app.commandLine.getSwitchValue('ozone-platform') === 'headless'
  const window = new BrowserWindow({
    ...bounds,
    minWidth: SIZE_MIN.width,
    minHeight: SIZE_MIN.height,
    show: false,
    autoHideMenuBar: true,
    backgroundColor: nativeTheme.shouldUseDarkColors ? '#14171A' : '#F6F7F8', // no flash before the first paint
    webPreferences: {
      preload: join(app.getAppPath(), 'out', 'preload', 'preload.cjs'),
      session: own,
      offscreen,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webSecurity: true,
      spellcheck: false,
    },
  })
  if (!offscreen) window.once('ready-to-show', () => window.show())
  window.webContents.on('render-process-gone', (_event, details) => {
    process.stderr.write(`${texts.shell.log.pageEnded(details.reason)}\n`)
    if (details.reason === 'clean-exit') return
    logError('window', message.shell.log.pageEnded(details.reason))
    window.webContents.reload()
  })
  return window
}

/** Denies new windows, embedded pages and navigation to other origins. */
export function restrictPages(): void {
  app.on('web-contents-created', (_event, contents) => {
    const keepOnOwnPages = (event: { preventDefault(): void }, address: string): void => {
      if (!isOwnAddress(address)) event.preventDefault()
    }
    contents.on('will-navigate', (event) => keepOnOwnPages(event, event.url))
    contents.on('will-redirect', (event) => keepOnOwnPages(event, event.url))
    contents.on('will-frame-navigate', (event) => keepOnOwnPages(event, event.url))
    contents.on('will-attach-webview', (event) => event.preventDefault())
    contents.setWindowOpenHandler(() => ({ action: 'deny' }))
  })
}

/** `URL.origin` of a custom scheme is "null" in Node, so scheme and host are compared. */
function isOwnAddress(address: string): boolean {
  if (!URL.canParse(address)) return false
  const url = new URL(address)
  return `${url.protocol}//${url.host}` === ORIGIN
}

/**
 * Sets the application menu. It has the standard entries for copy and quit, but none that reloads the page, which
 * would forget what was done by hand.
 *
 * @param zoom the entries that zoom
 * @param more menus of the app itself
 */
export function setMenu(
  platform: NodeJS.Platform,
  zoom: MenuItemConstructorOptions[],
  ...more: MenuItemConstructorOptions[]
): void {
  Menu.setApplicationMenu(
    Menu.buildFromTemplate([
      ...(platform === 'darwin' ? [{ role: 'appMenu' as const }] : [{ role: 'fileMenu' as const }]),
      { role: 'editMenu' },
      {
        label: 'View',
        submenu: [...zoom, { type: 'separator' }, { role: 'togglefullscreen' }],
      },
      ...more,
      { role: 'windowMenu' },
    ]),
  )
}
