/** Counts the connections that containers open, and those that an ambassador should not have accepted. */
import type { ClosedConnections, ClosingReason } from '@shared/run/figures/interventions'
import { Onlooker, type Recognized } from '../../../tap/onlooker'
import type { BridgeReport, SeenLink } from './messages'

const REPORT_AFTER_MS = 50
/** The request line may be longer than the first piece of data. */
const HTTP1 = /^[A-Z]{3,16} (?:\/|\*|https?:)\S*(?: HTTP\/1\.|$)/
const LOOKED_AT_BYTES = 1_024
const ROUTES_MAX = 100
/** The protocol of a link is taken from its first connections. */
const READ_CONNECTIONS_MAX = 20

export const beginsHttp1 = (first: Buffer): boolean => HTTP1.test(first.toString('latin1', 0, LOOKED_AT_BYTES))

function countCall(calls: SeenLink['calls'], first: Buffer): void {
  const [asked] = /^\S+ [^\s?]*/.exec(first.toString('latin1', 0, LOOKED_AT_BYTES))!
  const route = asked in calls || Object.keys(calls).length < ROUTES_MAX ? asked : '*'
  calls[route] = (calls[route] ?? 0) + 1
}

export class ConnectionCounts {
  private readonly links = new Map<string, SeenLink>()
  private readonly changed = new Set<SeenLink>()
  private readonly intervened = new Map<string, ClosedConnections>()
  private readonly strangers = new Set<string>()
  private timer: NodeJS.Timeout | undefined

  constructor(private readonly report: (report: BridgeReport) => void) {}

  /** @returns functions that say that the connection has begun with an HTTP/1 request, and which bytes have passed no tap */
  connected(way: Omit<SeenLink, 'isHttp' | 'connections' | 'bytes' | 'calls'>): {
    speaksHttp(): void
    sent(chunk: Buffer): void
    received(chunk: Buffer): void
  } {
    const name = `${way.from} ${way.to} ${way.port}`
    const link = this.links.get(name) ?? { ...way, isHttp: false, connections: 0, bytes: 0, calls: {} }
    this.links.set(name, link)
    const change = (values: Partial<SeenLink>): void => {
      this.changed.add(Object.assign(link, values))
      this.reportSoon()
    }
    change({ connections: link.connections + 1 })
    const recognized = (found: Recognized): void => change(found.unread && link.unread_protocol ? {} : found)
    const onlooker = !way.isKnown && link.connections <= READ_CONNECTIONS_MAX ? new Onlooker(recognized) : null
    const sent = (chunk: Buffer): void => {
      onlooker?.see('fromCaller', chunk)
      if (beginsHttp1(chunk)) countCall(link.calls, chunk)
      change({ bytes: link.bytes + chunk.length })
    }
    return { speaksHttp: () => change({ isHttp: true }), sent, received: (chunk) => onlooker?.see('toCaller', chunk) }
  }

  /** Reports each address once for a service. */
  stranger(address: string, service: string, port: number): void {
    const name = `${address} ${service}`
    if (!this.strangers.has(name)) this.report({ type: 'stranger', address, service, port })
    this.strangers.add(name)
  }

  /** Counts a connection that a network would not have opened. */
  wronglyAccepted(link: string, reason: ClosingReason): void {
    const name = `${link} ${reason}`
    this.intervened.set(name, { link, reason, connections: (this.intervened.get(name)?.connections ?? 0) + 1 })
    this.reportSoon()
  }

  private reportSoon(): void {
    this.timer ??= setTimeout(() => {
      this.timer = undefined
      this.report({ type: 'seen', links: [...this.changed], intervened: [...this.intervened.values()] })
      this.changed.clear()
      this.intervened.clear()
    }, REPORT_AFTER_MS)
  }
}
