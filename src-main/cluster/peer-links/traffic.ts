/**
 * Measures each link in the link process: when a member last received an answer, and how long a ping takes in one
 * direction.
 */
import { connect, type Socket } from 'node:net'
import type { LinkSample } from '@shared/run/records/event'
import { medianOf } from '@shared/stats/quantiles'
import { FRAME_HEADER_BYTES, FrameType, FrameWriter } from '../../raft/node/peers/frame'
import { encodeHello } from '../../raft/node/peers/hello'

/**
 * Notes when members answer each other. The traffic is encrypted, so this goes by the order of arrivals: data from b
 * that reaches a counts as an answer if data from a had reached b since the last one. A leader's heartbeats and their
 * answers make such pairs.
 */
export class Answers {
  /** see `LinksReport` */
  readonly answeredNs: number[][]
  /** `heard[a][b]`: data from b has reached a since a last answered b */
  private readonly heard: boolean[][]

  constructor(
    private readonly ids: readonly string[],
    private readonly nowNs: () => number,
  ) {
    this.answeredNs = ids.map(() => ids.map(() => 0))
    this.heard = ids.map(() => ids.map(() => false))
  }

  /** Data from one member has arrived at another. */
  arrived(from: string, to: string): void {
    const [sender, receiver] = [this.ids.indexOf(from), this.ids.indexOf(to)]
    if (sender < 0 || receiver < 0) return
    this.heard[receiver]![sender] = true
    if (!this.heard[sender]![receiver]) return
    this.heard[sender]![receiver] = false
    this.answeredNs[receiver]![sender] = this.nowNs()
  }
}

const PING_EVERY_MS = 100

interface Link {
  from: string
  to: string
  socket: Socket | null
  frames: FrameWriter
  /** a ping is on its way; the next one waits for it, so that a stalled link doesn't collect them */
  isPending: boolean
  sent: number
  received: number
  lastReceivedNs: number | null
  /** one-way delays since the last report, and the median of the one before */
  delaysMs: number[]
  lastMs: number | null
}

/** Pings every link, one way: sender and receiver are both in this process, so no answer has to come back. */
export class LinkPings {
  private readonly links: Link[]

  constructor(
    ids: readonly string[],
    private readonly dial: Readonly<Record<string, number>>,
    private readonly hash: Buffer,
    private readonly nowNs: () => number,
  ) {
    this.links = ids.flatMap((from) =>
      ids
        .filter((to) => to !== from)
        .map((to) => ({
          from,
          to,
          socket: null,
          frames: new FrameWriter(),
          isPending: false,
          sent: 0,
          received: 0,
          lastReceivedNs: null,
          delaysMs: [],
          lastMs: null,
        })),
    )
  }

  start(): void {
    setInterval(() => this.links.forEach((link) => this.ping(link)), PING_EVERY_MS)
  }

  arrived(from: string, to: string, payload: Buffer): void {
    const link = this.link(from, to)
    link.isPending = false
    link.received++
    link.lastReceivedNs = this.nowNs()
    link.delaysMs.push((link.lastReceivedNs - payload.readDoubleLE(0)) / 1e6)
  }

  /** Returns the links of each member. A round trip is the sum of both directions' delays since the last call. */
  take(): Record<string, LinkSample[]> {
    const samples: Record<string, LinkSample[]> = {}
    for (const there of this.links) {
      const back = this.link(there.to, there.from)
      const readings = roundTripsOf(there.delaysMs, back.delaysMs)
      there.lastMs = readings?.medianMs ?? there.lastMs
      const { socket, sent, lastMs: rttMs } = there
      const { received, lastReceivedNs } = back
      const connected = socket !== null && !socket.connecting
      samples[there.from] ??= []
      samples[there.from]!.push({
        peer: there.to,
        connected,
        rttMs,
        readings,
        sent,
        received,
        lastReceivedNs,
        readNs: this.nowNs(),
        gaps: 0,
        duplicates: 0,
        overtaken: 0,
      })
    }
    for (const link of this.links) link.delaysMs = []
    return samples
  }

  private link(from: string, to: string): Link {
    return this.links.find((link) => link.from === from && link.to === to)!
  }

  private ping(link: Link): void {
    if (link.socket === null) return this.open(link)
    if (link.socket.connecting || link.isPending) return
    const payload = Buffer.alloc(FRAME_HEADER_BYTES + 8)
    payload.writeDoubleLE(this.nowNs(), FRAME_HEADER_BYTES)
    link.isPending = true
    link.sent++
    for (const part of link.frames.seal(FrameType.ping, payload)) link.socket.write(part)
  }

  private open(link: Link): void {
    const socket = connect({ host: '127.0.0.1', port: this.dial[`${link.from}-${link.to}`]!, noDelay: true })
    Object.assign(link, { socket, frames: new FrameWriter(), isPending: false })
    socket.on('connect', () => {
      const hello = encodeHello(this.hash, { from: link.from, to: link.to, boot: '' }, FRAME_HEADER_BYTES)
      for (const part of link.frames.seal(FrameType.hello, hello)) socket.write(part)
    })
    socket.on('error', () => socket.destroy())
    socket.on('close', () => {
      if (link.socket === socket) link.socket = null
    })
    socket.resume() // notices the end of the connection
  }
}

function roundTripsOf(thereMs: readonly number[], backMs: readonly number[]): LinkSample['readings'] {
  const [there, back] = [medianOf(thereMs), medianOf(backMs)]
  if (there === null || back === null) return null
  return {
    n: Math.min(there.n, back.n),
    medianMs: there.median + back.median,
    minMs: Math.min(...thereMs) + Math.min(...backMs),
    maxMs: Math.max(...thereMs) + Math.max(...backMs),
  }
}
