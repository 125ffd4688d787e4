/** The HTTP server of the Node services in this folder. */
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'

/** Serves routes such as `POST /orders`. A route gets the fields of the query and the body, and `key` from the header. */
export function serve(routes) {
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url, 'http://service')
    const route = routes[`${request.method} ${pathname}`]
    response.setHeader('Content-Type', 'application/json')
    try {
      const body = JSON.parse((await text(request)) || '{}')
      const input = { key: request.headers['idempotency-key'], ...Object.fromEntries(searchParams), ...body }
      response.statusCode = route ? 200 : 404
      response.end(JSON.stringify((await route?.(input)) ?? { ok: route !== undefined }))
    } catch (error) {
      console.error(error.message)
      response.writeHead(500).end('{"error":"internal"}')
    }
  })
  server.keepAliveTimeout = 0
  server.listen(Number(process.env.PORT), '127.0.0.1')
}
