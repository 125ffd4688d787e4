/** The game master's window. The engine has the state of the game day, so the window can be closed at any time. */
import { type BrowserWindow, Menu, type MenuItemConstructorOptions, screen, session } from 'electron'
import { texts } from '@shared/languages'
import { MASTER_KEYS, MASTER_PAGE, SCENARIO_PARAMETER } from '@shared/run/drills/game-day'
import { logError } from '../lab/processes/error-log'
import { ORIGIN } from './pages'
import { openWindow } from './window'
import { placeApart } from './window-state'

export class MasterWindow {
  /** null = it is closed */
  window: BrowserWindow | null = null

  /** @param mainWindow returns the team's window */
  constructor(private readonly mainWindow: () => BrowserWindow) {}

  /** Returns its menu, whose keys work in both windows. The entries are disabled until it has been opened once. */
  menu(): MenuItemConstructorOptions {
    const { name, menu } = texts.window.gameDay
    const submenu = (['show', 'hide'] as const).map((what) => ({
      id: `master-${what}`,
      label: menu[what],
      accelerator: MASTER_KEYS[what].join('+'),
      enabled: false,
      click: () => this[what](),
    }))
    return { id: 'master', label: name, submenu }
  }

  /** Opens the window, or brings it to the front. */
  show(): void {
    if (!this.window) return this.load(this.open())
    if (this.window.isMinimized()) this.window.restore()
    this.window.show()
  }

  /** Shows the scenarios behind the cover, beginning with that of this drill. */
  read(drill: string): void {
    if (this.window) this.show()
    this.load(this.window ?? this.open(), `?${new URLSearchParams({ [SCENARIO_PARAMETER]: drill }).toString()}`)
  }

  hide(): void {
    this.window?.hide()
  }

  private open(): BrowserWindow {
    const screens = screen.getAllDisplays().map((display) => display.workArea)
    // With a session of its own, it shares neither storage nor zoom with the team's window.
    const window = openWindow(placeApart(this.mainWindow().getBounds(), screens), session.fromPartition('master'))
    this.window = window
    window.on('closed', () => (this.window = null))
    for (const item of Menu.getApplicationMenu()!.getMenuItemById('master')!.submenu!.items) item.enabled = true
    return window
  }

  private load(window: BrowserWindow, query = ''): void {
    window.loadURL(`${ORIGIN}/index.html${query}${MASTER_PAGE}`).catch((error: unknown) => logError('window', error))
  }
}
