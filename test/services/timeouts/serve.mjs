/** The HTTP server of the Node services in this folder. */
import { createServer } from 'node:http'

/**
 * Serves `/NAME` with `routes[NAME]`: 200 if that resolves, and 502 if it rejects. Any other path gets a 200.
 * A route gets a signal that aborts when its caller leaves, and the next segment of the path.
 * The server never closes an idle connection.
 */
export function serve(routes) {
  const server = createServer(async (request, response) => {
    const left = new AbortController()
    response.on('close', () => left.abort())
    request.resume()
    try {
      const [, name, rest] = request.url.split('/')
      await routes[name]?.(left.signal, rest)
    } catch {
      response.statusCode = 502
    }
    response.setHeader('Content-Type', 'application/json')
    response.end(JSON.stringify({ ok: response.statusCode === 200, text: 'long enough to arrive in many parts' }))
  })
  server.keepAliveTimeout = 0
  return server.listen(Number(process.env.PORT), '127.0.0.1')
}
