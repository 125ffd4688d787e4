/** The places of the window in the queue of this computer. The page waits for its turn before it starts anything. */
import { setTimeout as delay } from 'node:timers/promises'
import type { Text } from '@shared/languages/text'
import { ASK_EVERY_MS, joinQueue, type Place, waitingText } from '../janitor/measuring'

export class Turns {
  private readonly places = new Map<string, Place>()

  /** @param isIdle false while a run is still being stored, which outlasts its reservation */
  constructor(private readonly isIdle: () => boolean) {}

  /**
   * Joins the queue at the first call with an id. Later calls take a moment, so that the page can repeat them at once.
   * @returns for whom it waits; null = it is its turn, or it has left meanwhile
   */
  async ask(id: string, title: string): Promise<Text | null> {
    if (this.places.has(id)) await delay(ASK_EVERY_MS)
    else this.places.set(id, joinQueue(title))
    const ahead = this.places.get(id)?.ask() ?? []
    if (ahead.length > 0) return waitingText(ahead)
    return this.isIdle() ? null : waitingText([{ pid: process.pid, title: null }])
  }

  /** @param id null = all */
  leave(id: string | null): void {
    for (const [own, place] of this.places) {
      if (id !== null && own !== id) continue
      place.release()
      this.places.delete(own)
    }
  }
}
