/** Counts what has passed each link between services. */
import type { LinkCall, LinkTraffic } from '@shared/run/records/calls'
import type { ProtocolName } from '@shared/protocols/protocols'
import { type UnreadFields, unreadFieldsOf } from '@shared/protocols/unread'

export interface Use extends UnreadFields {
  calls: number
  /** those of its calls */
  protocols: Set<ProtocolName>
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
    for (const { link, request, isLogin, protocol } of calls) {
      if (request === undefined || isLogin) continue
      const use = this.of(link)
      use.calls++
      if (protocol) use.protocols.add(protocol)
      if (use.routes.size < ROUTES_MAX) use.routes.add(request)
    }
    for (const reading of traffic) {
      const use = this.of(reading.link)
      use.connections += reading.connections
      use.bytes += reading.sentBytes + reading.receivedBytes
      if (reading.unread && !use.unread_protocol) Object.assign(use, unreadFieldsOf([reading]))
    }
  }

  of(link: string): Use {
    if (!this.uses.has(link))
      this.uses.set(link, { calls: 0, protocols: new Set(), routes: new Set(), connections: 0, bytes: 0 })
    return this.uses.get(link)!
  }

  isUsed(link: string): boolean {
    const { connections, bytes } = this.of(link)
    return connections + bytes > 0
  }
}
