/** Small real servers for the load generator: correct, faulty or silent ones. */
import { spawn, type ChildProcess } from 'node:child_process'
import { createServer as createHttpServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { once } from 'node:events'
import { freePorts } from '../../../src-main/lab/processes/ports'

export interface Call {
  method: string
  key: string
  path: string
  body: string
  client: string | undefined
  seq: number | undefined
}

export interface TestServer {
  port: number
  calls: Call[]
  close(): Promise<void>
}

/** Returns a port in the range of this worker, so that no lab of another test can take it. */
export const freePort = async (): Promise<number> => (await freePorts(1))[0]!

/** @param answer is called when the request has been read completely */
export async function serve(
  answer: (call: Call, response: ServerResponse, socket: Socket) => void,
): Promise<TestServer> {
  const calls: Call[] = []
  const server = createHttpServer((request, response) => void receive(request, response))
  const receive = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    let body = ''
    for await (const chunk of request.setEncoding('utf8')) body += chunk
    const { 'faultline-client': client, 'faultline-seq': seq } = request.headers
    const [, , key = ''] = (request.url ?? '').split('/')
    const call: Call = {
      method: request.method ?? '',
      path: request.url ?? '',
      key: decodeURIComponent(key),
      body,
      client: client === undefined ? undefined : String(client),
      seq: seq === undefined ? undefined : Number(seq),
    }
    calls.push(call)
    answer(call, response, request.socket)
  }
  return { port: await listen(server), calls, close: () => closeHttp(server) }
}

export function reply(response: ServerResponse, status: number, body: object = {}): void {
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body))
}

/** Starts a key-value server that responds as a leader does. */
export function keyValueServer(): Promise<TestServer> {
  const values = new Map<string, string>()
  let index = 0
  return serve(({ method, key, path, body }, response) => {
    index++
    const prior = values.get(key) ?? null
    if (method === 'GET') return reply(response, prior === null ? 404 : 200, { value: prior, index })
    let swapped: boolean | undefined
    if (method === 'DELETE') values.delete(key)
    else if (path.endsWith('/append')) values.set(key, (prior ?? '') + body)
    else if (path.endsWith('/cas')) {
      const { expect, value } = JSON.parse(body) as { expect: string | null; value: string }
      swapped = expect === prior
      if (swapped) values.set(key, value)
    } else values.set(key, body)
    reply(response, 200, { index, term: 1, prior, swapped })
  })
}

/** Starts a key-value server in its own process, so that a signal can stop it. */
export async function startStoppableServer(port: number): Promise<ChildProcess> {
  const script = `
    const server = require('node:http').createServer((request, response) => {
      request.resume()
      const answer = request.method === 'GET' ? { value: null, index: 1 } : { index: 1, term: 1, prior: null }
      request.on('end', () => response.end(JSON.stringify(answer)))
    })
    server.listen(${port}, '127.0.0.1', () => console.log('listening'))`
  const child = spawn(process.execPath, ['-e', script], { stdio: ['ignore', 'pipe', 'inherit'] })
  await once(child.stdout, 'data')
  return child
}

async function listen(server: Server): Promise<number> {
  const port = await freePort()
  server.listen(port, '127.0.0.1')
  await once(server, 'listening')
  return port
}

async function closeHttp(server: Server): Promise<void> {
  const closed = once(server, 'close')
  server.close()
  server.closeAllConnections()
  await closed
}
