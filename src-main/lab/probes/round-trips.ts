/**
 * Measures the latency that a proxy adds. The same small request goes alternately over two open connections, one direct
 * and one through the proxy, so that other work on the machine affects both equally.
 */
import type { Socket } from 'node:net'
import { ProbeAnswers } from '../../raft/node/peers/probe'
import { connectTo } from '../processes/ports'
import { Line } from './conversation'
import { HEALTH_REQUEST } from './health'
import { helloOf } from './link'

/** A protocol for small requests: what to send, and when the response is complete. */
export interface PingProtocol {
  /** sent once, when the connection is open */
  greeting?: Buffer
  request: string
  /** Returns a function for the data of one connection. It returns true once everything sent so far is answered. */
  listen(): (chunk: Buffer, sentBytes: number) => boolean
}

/** The first round trips are slower, because code and connections are new. */
const WARM_UP = 10
const PAIRS_MAX = 200
const ANSWER_WITHIN_MS = 500

/** Sends health checks to a node's HTTP API. */
export const healthPing: PingProtocol = { request: HEALTH_REQUEST, listen: () => () => true }

/** Sends single bytes to a node's peer listener, as the probes of links do. */
export function peerPing(token: string, to: string): PingProtocol {
  return {
    greeting: helloOf({ token, to }),
    request: '.',
    listen: () => {
      const answers = new ProbeAnswers()
      return (chunk, sentBytes) => answers.push(chunk).at(-1)?.bytes === sentBytes
    },
  }
}

/** A port to connect to, or a function that opens the connection. */
export type ProbeConnection = number | (() => Promise<Socket>)

/**
 * Returns pairs of round-trip times in ms: direct, and through the proxy.
 * @throws if one of the connections gets no response
 */
export async function pairedRoundTrips(
  protocol: PingProtocol,
  ways: { direct: ProbeConnection; proxied: ProbeConnection },
  withinMs: number,
): Promise<[number, number][]> {
  const lines = [await open(ways.direct, protocol), await open(ways.proxied, protocol)] as const
  try {
    const timed = async (most: number): Promise<[number, number][]> => {
      const pairs: [number, number][] = []
      const endMs = performance.now() + withinMs
      for (let i = 0; i < most && performance.now() < endMs; i++) {
        const pair: [number, number] = [0, 0]
        for (const at of i % 2 === 0 ? ([0, 1] as const) : ([1, 0] as const))
          pair[at] = await roundTripMs(lines[at], protocol.request)
        pairs.push(pair)
      }
      return pairs
    }
    await timed(WARM_UP) // with a time of its own: a node that has just started can use all of it
    return await timed(PAIRS_MAX)
  } finally {
    for (const { socket } of lines) socket.destroy()
  }
}

/** @throws without an answer */
async function roundTripMs(line: Line, request: string | Buffer): Promise<number> {
  const outcome = await line.ask(request)
  if ('value' in outcome) return outcome.value
  throw new Error(
    outcome.failure === 'timeout' ? `no answer within ${ANSWER_WITHIN_MS} ms` : 'the connection was closed',
  )
}

async function open(way: ProbeConnection, { greeting, listen }: PingProtocol): Promise<Line> {
  const line = new Line(typeof way === 'number' ? await connectTo(way) : await way(), ANSWER_WITHIN_MS, listen())
  if (greeting !== undefined) await roundTripMs(line, greeting)
  return line
}
