/** The node's HTTP server on 127.0.0.1, and the list of its routes. */
import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { admin } from './admin'
import { type NodeApi, type HttpRoute, sendError } from './route'
import { healthz, prometheus, status } from './status'
import { kv, serveKeyValue } from './kv'
import { FastPathConnection } from './fast-path'

const ROUTES: readonly HttpRoute[] = [kv, status, healthz, prometheus, admin, { ...admin, prefix: '/admin' }]

/** Off: closing an idle connection can race with a request that was just sent, and a timer per request costs time. */
const KEEP_ALIVE_MS = 0
const CONNECTIONS_MAX = 4_096
/** How long open connections may still receive their answers when the node stops. */
const CLOSE_MS = 500

export class HttpServer {
  private readonly server: Server
  private readonly fastConnections = new Set<FastPathConnection>()

  constructor(private readonly node: NodeApi) {
    this.server = createServer({ keepAliveTimeout: KEEP_ALIVE_MS, noDelay: true }, (request, response) =>
      this.handle(request, response),
    )
    this.server.maxConnections = CONNECTIONS_MAX
    this.useFastPathFirst()
    this.server.on('clientError', (_error, socket) => {
      if (socket.writable) socket.end('HTTP/1.1 400 Bad Request\r\nconnection: close\r\ncontent-length: 0\r\n\r\n')
      else socket.destroy()
    })
  }

  /** @throws if the port is taken */
  listen(port: number): Promise<unknown> {
    return once(this.server.listen(port, '127.0.0.1'), 'listening')
  }

  /** Accepts no new connections, lets pending answers go out, then closes the rest. */
  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.server.close(() => resolve()))
    for (const connection of this.fastConnections) connection.close()
    const giveUp = setTimeout(() => {
      this.server.closeAllConnections()
      for (const connection of this.fastConnections) connection.destroy()
    }, CLOSE_MS)
    await closed
    clearTimeout(giveUp)
  }

  /** Each connection starts on the fast path. The first request that is not simple moves it to `node:http`. */
  private useFastPathFirst(): void {
    const [toHttp] = this.server.listeners('connection')
    this.server.removeAllListeners('connection')
    this.server.on('connection', (socket: Socket) => {
      const connection = new FastPathConnection(socket, this.node, serveKeyValue, () => {
        this.fastConnections.delete(connection)
        toHttp!.call(this.server, socket)
      })
      this.fastConnections.add(connection)
      socket.on('close', () => this.fastConnections.delete(connection))
    })
  }

  private handle(request: IncomingMessage, response: ServerResponse): void {
    const url = request.url ?? '/'
    const queryAt = url.indexOf('?')
    const path = queryAt < 0 ? url : url.slice(0, queryAt)
    const query = queryAt < 0 ? '' : url.slice(queryAt + 1)
    const route = ROUTES.find(({ prefix }) => (prefix.endsWith('/') ? path.startsWith(prefix) : path === prefix))
    if (this.node.phase === 'stopping') response.setHeader('connection', 'close')
    if (route === undefined) sendError(response, 404, `unknown path ${path}`)
    else route.handle({ request, response, method: request.method ?? 'GET', path, query, node: this.node })
  }
}
