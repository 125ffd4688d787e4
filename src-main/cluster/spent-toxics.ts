/**
 * Keeps Toxiproxy from hanging when a toxic that holds data back is removed.
 *
 * `RemoveToxic` (link.go) flushes that data with the proxy's lock held. If the receiver has closed the connection
 * meanwhile, the goroutine that writes to it ends, and the flush waits 5 s for each further chunk. So such a toxic ends
 * by setting its toxicity to 0, which flushes one chunk only. The rest drains without the lock, and the spent toxic is
 * removed later.
 */
import type { Call } from '@shared/plan/schedule'
import type { Toxic } from '../lab/processes/toxiproxy-api'

const HOLDING = ['latency', 'bandwidth', 'slicer']

/** Whether a call ends a toxic, so that data which was held back begins to flow. */
export const isRelease = ({ method, body }: Call): boolean => method === 'PATCH' && (body as Toxic).toxicity === 0

/** The toxics on one stream of a proxy that have ended, and that Toxiproxy still has. */
export class SpentToxics {
  private readonly removals: Call[] = []

  /**
   * Returns the calls to make in place of these. Spent toxics are removed before another one is added, because that one
   * could block them.
   *
   * @param toxicAt returns the toxic at the path of a call
   */
  defer(calls: readonly Call[], toxicAt: (path: string) => Toxic): Call[] {
    return calls.flatMap((call): Call[] => {
      if (call.method === 'POST') return [...this.takeRemovals(), call]
      if (call.method !== 'DELETE' || !HOLDING.includes(toxicAt(call.path).type)) return [call]
      this.removals.push(call)
      return [{ method: 'PATCH', path: call.path, body: { ...toxicAt(call.path), toxicity: 0 } }]
    })
  }

  has(path: string): boolean {
    return this.removals.some((removal) => removal.path === path)
  }

  takeRemovals(): Call[] {
    return this.removals.splice(0)
  }
}
