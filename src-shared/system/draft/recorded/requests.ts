/** Turns recorded traffic into named requests. */
import type { DraftRequest, FoundRequests } from '../types'
import type { Exchange } from './exchange'

/** @param exchanges in the order in which their requests were sent */
export function requestsOfExchanges(exchanges: readonly Exchange[]): FoundRequests {
  const byRoute = new Map<string, DraftRequest>()
  for (const { method, url, answer } of exchanges) {
    const { origin, pathname } = new URL(url)
    if (answer === null || answer.status >= 400) continue
    const sent = { headers: {}, basicAuth: null, body: null, isInsecure: false, doubts: [] }
    byRoute.set(`${method} ${pathname}`, { method, origin: new URL(origin), path: pathname, ...sent })
  }
  return { requests: [...byRoute.values()], leftOut: [] }
}
