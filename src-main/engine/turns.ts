/** The places of the window in the queue of this computer. The page waits for its turn before it starts anything. */
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { ASK_EVERY_MS, joinQueue, type QueuePlace } from '../lab/janitor/measuring'
import { waitingText } from '../lab/janitor/waiting-time'

export class Turns {
  private readonly places = new Map<string, QueuePlace>()
  private isClosed = false

  /** @param isIdle false while a run is still being stored, which outlasts its reservation */
  constructor(private readonly isIdle: () => boolean) {}

  /**
   * Joins the queue at the first call with an id. Later calls take a moment, so that the page can repeat them at once.
   * @param lengthMs the expected length of its measurement. One call with it is enough
   * @returns for whom it waits; null = it is its turn
   * @throws FaultlineError `canceled` if it has left meanwhile, or the queue is closed
   */
  async ask(id: string, title: string, lengthMs?: number): Promise<Text | null> {
    if (this.places.has(id)) await delay(ASK_EVERY_MS)
    else if (!this.isClosed) this.places.set(id, joinQueue(title))
    if (lengthMs !== undefined) this.places.get(id)?.announce(lengthMs)
    const ahead = this.places.get(id)?.ask()
    if (!ahead) throw new FaultlineError('canceled', message.janitor.leftQueue)
    if (ahead.length > 0) return waitingText(ahead)
    return this.isIdle() ? null : waitingText([{ pid: process.pid, title: null, leftMs: 0 }])
  }

  /** @param id null = all */
  leave(id: string | null): void {
    for (const [own, place] of this.places) {
      if (id !== null && own !== id) continue
      place.release()
      this.places.delete(own)
    }
  }

  /** Leaves all places and takes no new one, so that nothing begins while the engine ends. */
  close(): void {
    this.isClosed = true
    this.leave(null)
  }
}
