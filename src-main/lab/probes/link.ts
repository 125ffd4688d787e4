/**
 * Probes that measure a peer link: delay in one direction, silences, throughput, slices, bytes until the connection
 * closes, and delay of the close. They connect to the peer's own listener through the link's proxy. For each read, the
 * listener answers with its time on the run's clock and the number of bytes received so far.
 */
import { medianOf } from '@shared/stats/quantiles'
import { FRAME_HEADER_BYTES, FrameType, FrameWriter } from '../../raft/node/peers/frame'
import { clusterHash, encodeHello } from '../../raft/node/peers/hello'
import { PROBE, type ProbeAnswer, ProbeAnswers } from '../../raft/node/peers/probe'
import { beat, BEATING_MS_MAX, connecting, type Conversation, type OnEnd, type Silences } from './conversation'
import type { Probe } from './prober'

export interface LinkEnd {
  /** `n1->n2` */
  name: string
  /** port of the link's proxy, or of the peer itself in a cluster without proxies */
  port: number
  /** id of the receiving node */
  to: string
  token: string
  /** ms since the run's origin */
  nowMs(): number
}

type LinkConversation = Conversation & { onAnswer(listener: (answer: ProbeAnswer) => void): void }

/** Value: one-way delay of the first bytes on a new connection, in ms. */
export function reachProbe(link: LinkEnd, everyMs: number, deadlineMs: number): Probe {
  return probe(link, everyMs, deadlineMs, ({ onAnswer, done }) => {
    const sentMs = link.nowMs()
    onAnswer(({ arrivedMs }) => done(arrivedMs - sentMs))
  })
}

/**
 * Notes the silences between the arrivals of single bytes. It has no value of its own, because it only ends when the
 * connection does.
 */
export function beatProbe(link: LinkEnd, silences: Silences): Probe {
  return probe(link, silences.beatMs, BEATING_MS_MAX, ({ socket, onAnswer, note }) => {
    onAnswer(({ arrivedMs }) => silences.arrived(arrivedMs, note))
    beat(socket, silences.beatMs, '.')
  })
}

/**
 * Value: throughput in bytes per second, from the arrival of the first part to that of the last, or from the sending if
 * all arrive at once.
 */
export function throughputProbe(link: LinkEnd, everyMs: number, deadlineMs: number, bulkBytes: number): Probe {
  return probe(link, everyMs, deadlineMs, ({ socket, onAnswer, done }) => {
    let greeting: ProbeAnswer | null = null
    let first: ProbeAnswer | null = null
    let sentMs = 0
    onAnswer((answer) => {
      if (greeting === null) {
        greeting = answer
        sentMs = link.nowMs()
        socket.write(Buffer.alloc(bulkBytes))
        return
      }
      first ??= answer
      if (answer.bytes < greeting.bytes + bulkBytes) return
      if (answer.arrivedMs <= first.arrivedMs) return done((bulkBytes * 1_000) / (answer.arrivedMs - sentMs))
      done(((answer.bytes - first.bytes) * 1_000) / (answer.arrivedMs - first.arrivedMs))
    })
  })
}

/**
 * Value: median size of a read, in bytes. The median ignores the few reads in which a busy receiver gets several slices
 * at once.
 */
export function sliceProbe(link: LinkEnd, everyMs: number, deadlineMs: number, pieceBytes: number): Probe {
  return probe(link, everyMs, deadlineMs, ({ socket, onAnswer, done }) => {
    const helloBytes = helloOf(link).length
    const reads: number[] = []
    let bytesBefore = 0
    onAnswer(({ bytes }) => {
      if (bytesBefore >= helloBytes) reads.push(bytes - bytesBefore) // skips the slices of the hello message
      bytesBefore = bytes
      if (bytes >= helloBytes + pieceBytes) return done(medianOf(reads)!.median)
      if (bytes === helloBytes) socket.write(Buffer.alloc(pieceBytes))
    })
  })
}

/**
 * Value: bytes that arrived until the connection closes or `enoughBytes` is reached. The last piece is not
 * acknowledged, so half of it counts.
 */
export function carriedProbe(
  link: LinkEnd,
  everyMs: number,
  deadlineMs: number,
  pieceBytes: number,
  enoughBytes: number,
): Probe {
  return probe(link, everyMs, deadlineMs, ({ socket, onAnswer, done }) => {
    let carried = 0
    onAnswer(({ bytes }) => {
      carried = bytes
      if (bytes >= enoughBytes) return done(bytes)
      socket.write(Buffer.alloc(pieceBytes))
    })
    return () => ({ value: carried === 0 ? 0 : carried + pieceBytes / 2 })
  })
}

/** Value: ms from the probe's end of the connection until the other side closes it. */
export function closeProbe(link: LinkEnd, everyMs: number, deadlineMs: number): Probe {
  return probe(link, everyMs, deadlineMs, ({ socket, onAnswer }) => {
    let endedMs: number | null = null
    onAnswer(() => {
      endedMs = performance.now()
      socket.end()
    })
    return (failure) => (endedMs === null ? { failure } : { value: performance.now() - endedMs })
  })
}

function probe(
  link: LinkEnd,
  everyMs: number,
  deadlineMs: number,
  begin: (conversation: LinkConversation) => OnEnd | void,
): Probe {
  return connecting(link.name, link.port, everyMs, deadlineMs, (conversation) => {
    const answers = new ProbeAnswers()
    const onAnswer = (listener: (answer: ProbeAnswer) => void): void =>
      void conversation.socket.on('data', (chunk: Buffer) => answers.push(chunk).forEach(listener))
    const onEnd = begin({ ...conversation, onAnswer })
    conversation.socket.write(helloOf(link))
    return onEnd
  })
}

/** Returns what a probe sends first to a node's peer listener. */
export function helloOf({ token, to }: Pick<LinkEnd, 'token' | 'to'>): Buffer {
  const hello = encodeHello(clusterHash(token), { from: PROBE, to, boot: '' }, FRAME_HEADER_BYTES)
  return Buffer.concat(new FrameWriter().seal(FrameType.hello, hello))
}
