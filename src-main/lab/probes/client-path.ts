/**
 * Probes that measure a client path: throughput, slices, silences, bytes until the connection closes, and delay of the
 * close.
 */
import { medianOf } from '@shared/stats/quantiles'
import { beat, BEATING_MS_MAX, connecting, type Silences } from './conversation'
import { HEALTH_REQUEST } from './health'
import type { Probe } from './prober'

/**
 * A request with a body that the node ignores. The node answers the next request only after the whole body has arrived.
 */
const padded = (bytes: number): string => `GET /healthz HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-length: ${bytes}\r\n\r\n`

/**
 * Value: throughput of responses in bytes per second, from the first one to the last, or from the request if all arrive
 * at once.
 */
export function answersRateProbe(
  target: string,
  port: number,
  everyMs: number,
  deadlineMs: number,
  bulkBytes: number,
): Probe {
  return connecting(target, port, everyMs, deadlineMs, ({ socket, done }) => {
    let first: { atMs: number; bytes: number } | null = null
    const askedMs = performance.now()
    socket.on('data', () => {
      const atMs = performance.now()
      first ??= { atMs, bytes: socket.bytesRead }
      if (socket.bytesRead < bulkBytes) return
      if (socket.bytesRead === first.bytes) return done((bulkBytes * 1_000) / (atMs - askedMs))
      done(((socket.bytesRead - first.bytes) * 1_000) / (atMs - first.atMs))
    })
    // A response is longer than its request, so this is enough.
    socket.write(HEALTH_REQUEST.repeat(Math.ceil(bulkBytes / HEALTH_REQUEST.length)))
  })
}

/** The last byte of a node's response to an unknown path. It occurs nowhere else in the response. */
const LAST_BYTE = '}'.charCodeAt(0)

/**
 * Value: median size of a read of one response, in bytes. A node repeats an unknown path in its response, so a response
 * can have any length.
 */
export function answerSlicesProbe(
  target: string,
  port: number,
  everyMs: number,
  deadlineMs: number,
  answerBytes: number,
): Probe {
  return connecting(target, port, everyMs, deadlineMs, ({ socket, done }) => {
    let reads: number[] = []
    const ask = (pathBytes: number): void =>
      void socket.write(`GET /${'x'.repeat(pathBytes)} HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n`)
    const firstPathBytes = answerBytes / 2 // the first response shows how long it is without the path
    let isExact = false
    socket.on('data', (part: Buffer) => {
      reads.push(part.length)
      if (part.at(-1) !== LAST_BYTE) return
      if (isExact) return done(medianOf(reads)!.median)
      isExact = true
      const bytes = reads.reduce((sum, read) => sum + read, 0)
      reads = []
      ask(firstPathBytes + answerBytes - bytes)
    })
    ask(firstPathBytes)
  })
}

/** A probe responder answers a request for this path with the median size of the pieces in which its body arrived. */
export const SLICES_PATH = '/slices'

/** Value: median size of a read of a request's body, in bytes. Only a probe responder answers it. */
export function requestSlicesProbe(
  target: string,
  port: number,
  everyMs: number,
  deadlineMs: number,
  bodyBytes: number,
): Probe {
  return connecting(target, port, everyMs, deadlineMs, ({ socket, done }) => {
    let answers = ''
    let isSent = false
    socket.setEncoding('latin1').on('data', (text: string) => {
      answers += text
      const bytes = /"bytes":([\d.]+)\}/.exec(answers)?.[1]
      if (bytes !== undefined) return done(Number(bytes))
      if (isSent || !answers.endsWith('\r\n\r\n')) return
      isSent = true
      socket.write(Buffer.alloc(bodyBytes)) // apart from the head, so that it is sliced on its own
    })
    socket.write(
      `PUT ${SLICES_PATH} HTTP/1.1\r\nhost: 127.0.0.1\r\nexpect: 100-continue\r\ncontent-length: ${bodyBytes}\r\n\r\n`,
    )
  })
}

/**
 * Value: throughput of requests in bytes per second, from the first byte of a body until the request after it is
 * answered.
 */
export function requestsRateProbe(
  target: string,
  port: number,
  everyMs: number,
  deadlineMs: number,
  bulkBytes: number,
): Probe {
  return connecting(target, port, everyMs, deadlineMs, ({ socket, done }) => {
    let sentMs: number | null = null
    socket.on('data', () => {
      if (sentMs !== null) return done((bulkBytes * 1_000) / (performance.now() - sentMs))
      sentMs = performance.now()
      socket.write(Buffer.alloc(bulkBytes))
      socket.write(HEALTH_REQUEST)
    })
    socket.write(padded(bulkBytes))
  })
}

/**
 * Notes the silences between the responses to regular requests. It has no value of its own, because it only ends when
 * the connection does.
 */
export function beatOnPathProbe(target: string, port: number, nowMs: () => number, silences: Silences): Probe {
  return connecting(target, port, silences.beatMs, BEATING_MS_MAX, ({ socket, note }) => {
    socket.on('data', () => silences.arrived(nowMs(), note))
    beat(socket, silences.beatMs, HEALTH_REQUEST)
  })
}

/**
 * Value: bytes in one direction until the connection closes or `enoughBytes` is reached. Requests count when they are
 * answered.
 */
export function carriedOnPathProbe(
  target: string,
  port: number,
  everyMs: number,
  deadlineMs: number,
  way: 'requests' | 'answers',
  enoughBytes: number,
): Probe {
  return connecting(target, port, everyMs, deadlineMs, ({ socket, done }) => {
    let carried = 0
    socket.on('data', () => {
      carried = way === 'answers' ? socket.bytesRead : socket.bytesWritten
      if (carried >= enoughBytes) return done(carried)
      socket.write(HEALTH_REQUEST)
    })
    socket.write(HEALTH_REQUEST)
    return () => ({ value: carried })
  })
}

/** Value: ms from the probe's end of the connection until the other side closes it. */
export function closeOnPathProbe(target: string, port: number, everyMs: number, deadlineMs: number): Probe {
  return connecting(target, port, everyMs, deadlineMs, ({ socket }) => {
    let endedMs: number | null = null
    socket.on('data', () => {
      endedMs = performance.now()
      socket.end()
    })
    socket.write(HEALTH_REQUEST)
    return (failure) => (endedMs === null ? { failure } : { value: performance.now() - endedMs })
  })
}
