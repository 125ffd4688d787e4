/** Repeats requests until they show no new link. One request meets only one upstream of a load balancer. */
import { setTimeout as delay } from 'node:timers/promises'
import { REPORTED_WITHIN_MS } from './steps'

/** In a row, since two requests that alternate would each meet the same of two upstreams. */
const TIMES_IN_ROUND = 4
const ROUNDS_WITHOUT_NEWS = 2
const WITHIN_MS = 15_000

/** Sends a request on a new connection. */
export type SendOnce = () => Promise<unknown>

export async function repeatWhileLinksAppear(
  sends: readonly SendOnce[],
  countLinks: () => number,
  isOver: () => boolean,
): Promise<void> {
  const untilMs = performance.now() + WITHIN_MS
  for (let quiet = 0; quiet < ROUNDS_WITHOUT_NEWS && sends.length > 0;) {
    const known = countLinks()
    for (const send of sends)
      for (let time = 0; time < TIMES_IN_ROUND; time++) {
        if (isOver() || performance.now() > untilMs) return
        await send()
      }
    await delay(REPORTED_WITHIN_MS)
    quiet = countLinks() > known ? 0 : quiet + 1
  }
}
