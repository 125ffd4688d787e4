/** Decides which window may use a channel. The truth of a game day reaches only the game master's window. */
import type { Channel } from '@shared/api/contract'

export type WindowName = 'main' | 'master'

/** What the game master's page needs to follow the run and to report its errors. */
const SHARED: readonly Channel[] = ['app:error', 'engine:status', 'run:current']

export const mayCall = (window: WindowName, channel: Channel): boolean =>
  SHARED.includes(channel) || window === (channel.startsWith('master:') ? 'master' : 'main')
