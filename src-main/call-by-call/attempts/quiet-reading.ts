/** Waits until the links are quiet, and returns data that no call has changed since it was read. */
import { QUIET_MS } from './pace'

/** The taps are asked this often while a call waits, and at least so often during a longer silence. */
const [ASK_EVERY_MS, ASK_WITHIN_MS] = [5, 50]
/** Data that is not final is read this often, because a service can also change it without a call. */
const READ_EVERY_MS = 100

/** All times are on one axis. */
export interface Watching<Data> {
  nowMs(): number
  wait(ms: number): Promise<void>
  /** Returns the time from which the links count as quiet, unless more happens; Infinity while a call is waiting. */
  look(): Promise<number>
  read(): Promise<Data>
  /** Whether there is no reason to wait for other data. @param readMs when the reading began */
  isFinal(data: Data, readMs: number): boolean
  /** The data is read during the last silence, which saves that time. `isFinal` has to notice if it was too early. */
  readsEarly: boolean
}

/** Returns null if `isOver` comes first. */
export async function readWhenQuiet<Data>(watching: Watching<Data>, isOver: () => boolean): Promise<Data | null> {
  const leadMs = watching.readsEarly ? QUIET_MS : 0
  while (!isOver()) {
    const quietMs = await watching.look()
    const readMs = watching.nowMs()
    const leftMs = quietMs - leadMs - readMs
    if (leftMs > 0) {
      await watching.wait(leftMs === Infinity ? ASK_EVERY_MS : Math.min(leftMs, ASK_WITHIN_MS))
      continue
    }
    const data = await watching.read()
    // A timer can fire a little early.
    while (watching.nowMs() < quietMs && !isOver()) await watching.wait(quietMs - watching.nowMs())
    if ((await watching.look()) > quietMs) continue
    if (watching.isFinal(data, readMs)) return data
    await watching.wait(READ_EVERY_MS)
  }
  return null
}
