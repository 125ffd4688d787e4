/**
 * Answers the page. A request must come from the main frame of the app's own window and page, name a channel that this
 * window can use, and match its schema. The shell handles requests about windows and dialogs, and passes all others on.
 */
import { ipcMain, type BrowserWindow, type IpcMainInvokeEvent } from 'electron'
import {
  type Channel,
  contract,
  type Failure,
  failureOf,
  type Handlers,
  type ChannelSpec,
  type RequestOf,
  type Result,
} from '@shared/api/contract'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { logError } from '../lab/processes/error-log'
import { mayCall, type WindowName } from './access'
import type { Backend } from './backend'
import { CALL_IPC } from './bridge-channels'
import { ORIGIN } from './pages'

/** What the shell itself handles. */
export type ShellHandlers = Omit<Handlers<'shell'>, 'engine:shutdown'>

/** @param ownWindows returns the windows that may call; null = this one isn't open */
export function handle(
  ownWindows: () => Record<WindowName, BrowserWindow | null>,
  handlers: ShellHandlers,
  engine: Pick<Backend, 'call'>,
): void {
  ipcMain.handle(CALL_IPC, async (event, channel: unknown, request: unknown): Promise<Result<unknown>> => {
    const windows = ownWindows()
    const caller = (Object.keys(windows) as WindowName[]).find((name) => isOurs(event, windows[name]))
    if (!caller) return refused('forbidden', message.shell.forbidden)
    if (!isChannel(channel)) return refused('unknown-channel', message.shell.noChannel(JSON.stringify(channel)))
    if (!mayCall(caller, channel)) return refused('forbidden', message.shell.otherWindow(channel))
    const parsed = contract[channel].request.safeParse(request)
    if (!parsed.success) return refused('bad-request', `${channel}: ${parsed.error.message}`)
    if (!(channel in handlers)) return engine.call(channel, parsed.data as RequestOf<Channel>)
    try {
      return {
        ok: true,
        value: await (handlers as Record<string, (request: unknown) => unknown>)[channel]!(parsed.data),
      }
    } catch (error) {
      logError('window', error)
      const failure = failureOf(error)
      if (failure.code === 'internal')
        process.stderr.write(`faultline: ${channel} failed: ${error instanceof Error ? error.stack : String(error)}\n`)
      return { ok: false, error: failure }
    }
  })
}

function isOurs(event: IpcMainInvokeEvent, window: BrowserWindow | null): boolean {
  const frame = event.senderFrame
  if (!frame || !window || window.isDestroyed()) return false
  return event.sender === window.webContents && frame === window.webContents.mainFrame && frame.origin === ORIGIN
}

function isChannel(channel: unknown): channel is Channel {
  return (
    typeof channel === 'string' &&
    Object.hasOwn(contract, channel) &&
    !(contract[channel as Channel] as ChannelSpec).isPrivate
  )
}

const refused = (code: string, text: Text): { ok: false; error: Failure } => ({
  ok: false,
  error: { code, message: text, remedy: null },
})
