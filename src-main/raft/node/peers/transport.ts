/**
 * All links of this node. Sends the core's messages, delivers the peers' messages, and reports the state of each link.
 */
import type { Message } from '../../core/types'
import type { Clock } from '../clocks'
import type { Failpoints } from '../failpoints'
import { type NodeHost, realHost, type TimerHandle } from '../host'
import { FrameType } from './frame'
import { FrameFailpoints, FrameSequence } from './frame-delivery'
import { clusterHash } from './hello'
import { PeerListener } from './listener'
import { decodeMessage } from './message'
import { NUMBER_BYTES, OutgoingLink, PREFIX_BYTES, readNumber } from './outgoing'
import { type Readings, RoundTrip } from './round-trip'

/** An idle link sends a ping after this time, or after PING_TICK_MS if its round-trip time varies. */
const IDLE_PING_MS = 100
export const PING_TICK_MS = 50

export interface TransportOptions {
  id: string
  boot: string
  token: string
  peers: readonly { id: string; port: number }[]
  clock: Clock
  failpoints: Failpoints
  /** default: the computer of this process */
  host?: Pick<NodeHost, 'network' | 'timers'>
  /** default: PING_TICK_MS */
  pingTickMs?: number | undefined
  /** @param transitMs how long ago it was sent, at most; null if that is not known */
  onMessage: (message: Message, transitMs: number | null) => void
  /** A frame about a snapshot, from `start` on. @returns false if the bytes are not valid */
  onSnapshot: (from: string, bytes: Buffer, start: number) => boolean
  /** a connection was closed because of what arrived on it */
  onBad: (from: string | null, reason: string) => void
}

export interface LinkState {
  peer: string
  /** the outgoing connection is open; through a proxy this does not mean that the peer is alive */
  connected: boolean
  rttMs: number | null
  rttDeviationMs: number | null
  /** frames since the process started */
  sent: number
  received: number
  lastReceivedMs: number | null
  /** the peer's frames that were lost, duplicated or reordered since the process started */
  gaps: number
  duplicates: number
  overtaken: number
}

interface Link {
  outgoing: OutgoingLink
  frameFailpoints: FrameFailpoints
  roundTrip: RoundTrip
  sequence: FrameSequence
  received: number
  lastReceivedMs: number | null
}

export class Transport {
  private readonly links = new Map<string, Link>()
  private readonly listener: PeerListener
  private readonly host: Pick<NodeHost, 'network' | 'timers'>
  private pinging: TimerHandle | null = null
  /** connections closed for a bad frame, a wrong hello or an invalid message */
  badFrames = 0
  /**
   * Called at each tick of the ping timer. Periodic work that uses it needs no timer of its own, which would wake the
   * process more often.
   */
  onPingTick: () => void = () => undefined

  constructor(private readonly options: TransportOptions) {
    const { id, boot, token, peers, clock, failpoints, host = realHost() } = options
    this.host = host
    const hash = clusterHash(token)
    for (const peer of peers) {
      const roundTrip = new RoundTrip()
      const outgoing = new OutgoingLink(peer.port, hash, { from: id, to: peer.id, boot }, roundTrip, clock.nowMs, host)
      this.links.set(peer.id, {
        outgoing,
        frameFailpoints: new FrameFailpoints(id, peer.id),
        roundTrip,
        sequence: new FrameSequence(),
        received: 0,
        lastReceivedMs: null,
      })
    }
    const drawFates = (): void => {
      for (const { outgoing, frameFailpoints } of this.links.values())
        outgoing.drawFate = frameFailpoints.drawFrom(failpoints.of('frames'))
    }
    drawFates()
    failpoints.onChange(drawFates)
    this.listener = new PeerListener(
      id,
      new Set(peers.map((peer) => peer.id)),
      hash,
      {
        onConnection: (from) => this.links.get(from)?.sequence.restart(),
        onPayload: (from, type, payload) => this.handlePayload(from, type, payload),
        onBad: (from, reason) => this.reportBad(from, reason),
      },
      clock.nowMs,
      host.network,
    )
  }

  /** @throws when the port is taken */
  async start(port: number): Promise<void> {
    await this.listener.listen(port)
    for (const { outgoing } of this.links.values()) outgoing.dial()
    this.pinging = this.host.timers.setInterval(() => {
      for (const { outgoing, roundTrip } of this.links.values())
        outgoing.ping(roundTrip.hasJitter ? PING_TICK_MS : IDLE_PING_MS)
      this.onPingTick()
    }, this.options.pingTickMs ?? PING_TICK_MS)
  }

  send(message: Message): void {
    this.links.get(message.to)?.outgoing.send(message)
  }

  /** @param buffer the payload after HEADROOM_BYTES */
  sendSnapshot(to: string, buffer: Buffer): void {
    this.links.get(to)?.outgoing.sendSnapshot(buffer)
  }

  state(): LinkState[] {
    return [...this.links].map(([peer, { outgoing, roundTrip, sequence, received, lastReceivedMs }]) => ({
      peer,
      connected: outgoing.isConnected,
      rttMs: roundTrip.rttMs,
      rttDeviationMs: roundTrip.deviationMs,
      sent: outgoing.sent,
      received,
      lastReceivedMs,
      gaps: sequence.gaps,
      duplicates: sequence.duplicates,
      overtaken: sequence.reordered,
    }))
  }

  /** @returns the round-trip times measured on a link since the last call; null if there were none */
  takeReadings(peer: string): Readings | null {
    return this.links.get(peer)?.roundTrip.takeReadings() ?? null
  }

  close(): void {
    if (this.pinging !== null) this.host.timers.clearInterval(this.pinging)
    this.listener.close()
    for (const { outgoing } of this.links.values()) outgoing.close()
  }

  private handlePayload(from: string, type: number, payload: Buffer): void {
    const link = this.links.get(from)
    if (link === undefined)
      throw new Error(`transport: a frame from the unknown peer ${from}, which the listener should have refused`)
    if (payload.length < PREFIX_BYTES) return this.reportBad(from, 'it sent a frame without a stamp')
    const nowMs = this.options.clock.nowMs()
    const isNewest = link.sequence.take(readNumber(payload))
    link.roundTrip.readStamp(payload, NUMBER_BYTES, nowMs)
    link.received++
    link.lastReceivedMs = nowMs
    if (type === FrameType.ping) return
    if (type === FrameType.snapshot) {
      if (!this.options.onSnapshot(from, payload, PREFIX_BYTES))
        this.reportBad(from, 'it sent an invalid snapshot frame')
      return
    }
    const message = type === FrameType.message ? decodeMessage(payload, PREFIX_BYTES, from, this.options.id) : null
    if (message === null) this.reportBad(from, `it sent an invalid frame of type ${type}`)
    else
      this.options.onMessage(
        message,
        isNewest && link.roundTrip.leftAfterMs !== null ? nowMs - link.roundTrip.leftAfterMs : null,
      )
  }

  private reportBad(from: string | null, reason: string): void {
    this.badFrames++
    this.options.onBad(from, reason)
  }
}
