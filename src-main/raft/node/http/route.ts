/** The interface of a group of HTTP routes. To add one, write its file and list it in `server.ts`. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { TransferAnswer } from '../answers'
import type { NodeParts } from '../assemble'
import type { Metrics } from '../metrics'
import type { NodeConfig } from '../protocol'
import type { Traces } from '../traces'

/** What the routes use of a node. */
export interface NodeApi {
  readonly config: NodeConfig
  /** identifies this process */
  readonly boot: string
  /** starting: the log is being replayed */
  readonly phase: 'starting' | 'serving' | 'stopping'
  /** null while the node is starting */
  readonly parts: NodeParts | null
  readonly metrics: Metrics
  /** null if tracing is off */
  readonly traces: Traces | null
  /** Resolves when the other node is leader, or when the transfer has failed. */
  transfer(to: string): Promise<TransferAnswer>
}

export interface HttpExchange {
  request: IncomingMessage
  response: ServerResponse
  method: string
  /** still percent-encoded, without the query */
  path: string
  /** without the question mark */
  query: string
  node: NodeApi
}

export interface HttpRoute {
  /** The first matching route wins. A prefix without a trailing slash must match the whole path. */
  prefix: string
  handle: (exchange: HttpExchange) => void
}

export function sendJson(response: ServerResponse, status: number, body: object): void {
  respond(response, status, 'application/json', JSON.stringify(body))
}

export function sendError(response: ServerResponse, status: number, error: string): void {
  sendJson(response, status, { error })
}

/** Answers with a content length, which is cheaper than a chunked answer. */
export function respond(response: ServerResponse, status: number, type: string, body: string): void {
  if (response.destroyed || response.headersSent) return // the client disconnected, or was answered when the node stopped
  response.writeHead(status, { 'content-type': type, 'content-length': Buffer.byteLength(body) })
  response.end(body)
}

/** @param methods the methods that this path supports */
export function sendMethodNotAllowed(response: ServerResponse, methods: readonly string[]): void {
  response.setHeader('allow', methods.join(', '))
  sendError(response, 405, `method not allowed; this path supports ${methods.join(', ')}`)
}
