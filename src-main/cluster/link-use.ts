/** Counts what has passed each link between services. */
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'

export interface Use {
  calls: number
  /** the routes of the first calls, such as `GET /items` */
  routes: Set<string>
  connections: number
  bytes: number
}

const ROUTES_MAX = 100

/** Adds up the records of each link, such as `web->db`. */
export class LinkUse {
  private readonly uses = new Map<string, Use>()

  add(calls: readonly LinkCall[], traffic: readonly LinkTraffic[]): void {
    for (const { link, request, isLogin } of calls) {
      if (request === undefined || isLogin) continue
      const use = this.of(link)
      use.calls++
      if (use.routes.size < ROUTES_MAX) use.routes.add(request)
    }
    for (const { link, connections, sentBytes, receivedBytes } of traffic) {
      this.of(link).connections += connections
      this.of(link).bytes += sentBytes + receivedBytes
    }
  }

  of(link: string): Use {
    if (!this.uses.has(link)) this.uses.set(link, { calls: 0, routes: new Set(), connections: 0, bytes: 0 })
    return this.uses.get(link)!
  }

  isUsed(link: string): boolean {
    const { connections, bytes } = this.of(link)
    return connections + bytes > 0
  }
}
