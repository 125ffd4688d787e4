/** Reads named requests from a text, and sends them to servers of the test as the load generator does. */
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingHttpHeaders, type RequestListener, type ServerResponse } from 'node:http'
import { createServer as createSecureServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TLSSocket } from 'node:tls'
import { onTestFinished } from 'vitest'
import { message } from '@shared/languages/message'
import type { ClientPolicies } from '@shared/plan/load/client'
import { readFormat } from '@shared/yaml/format'
import { seededRandom } from '@shared/stats/random'
import { type NamedWorkload, readNamedRequests, type RequestTarget } from '@shared/descriptions/sections/named-requests'
import { createClient } from '../../../src-main/load/client'
import type { LongWaits } from '../../../src-main/load/long-waits'
import { NamedLoad } from '../../../src-main/load/named/load'
import { prepareNamed, type Surroundings } from '../../../src-main/load/named/prepare'
import { NamedRequests } from '../../../src-main/load/named/requests'
import type { UsualAnswers } from '../../../src-main/load/named/usual-answers'

const SETTINGS: Record<string, string> = { qty: '3', prefix: 'api/v1' }

export function read(text: string, services: RequestTarget[] = [{ name: 'web', calls: [] }]) {
  const keys = ['system', 'requests', 'lists', 'client']
  return readFormat(
    `system: 1\n${text.replaceAll(/^ {4}/gm, '')}`,
    { key: 'system', version: 1, what: message.descriptions.what, kind: 'description', keys, bytesMax: 2 ** 20 },
    (root) =>
      readNamedRequests(root, { source: root.source, nodes: [], known: ['id', ...Object.keys(SETTINGS)] }, services)
        .client,
  )
}

export function folderWith(files: Record<string, string | Buffer>): string {
  const home = mkdtempSync(join(tmpdir(), 'faultline-named-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  for (const [name, content] of Object.entries(files)) writeFileSync(join(home, name), content)
  return home
}

export function workloadOf(text: string, more: Partial<Surroundings> = {}): NamedWorkload {
  const { value, problems } = read(text)
  if (value === null) throw new Error(problems.map((problem) => problem.message).join('\n'))
  return prepareNamed(value, { home: '.', valueOf: (name) => SETTINGS[name]!, services: {}, program: null, ...more })
}

export interface Asked {
  method: string
  url: string
  headers: IncomingHttpHeaders
  body: string
  servername: unknown
}

/** Status, body and headers. Nothing = the function has dealt with the response itself. */
export type Reply = (
  asked: Asked,
  response: ServerResponse,
) => [number, unknown?, Record<string, string | string[]>?] | void

export async function serviceOf(reply: Reply = () => [200], tls?: { key: string; cert: string }) {
  const calls: Asked[] = []
  const listener: RequestListener = async (request, response) => {
    const { method = '', url = '', headers, socket } = request
    const body = String(Buffer.concat(await request.toArray()))
    calls.push({ method, url, headers, body, servername: (socket as TLSSocket).servername })
    const answer = reply(calls.at(-1)!, response)
    if (!answer) return
    const [status, content = '', more] = answer
    response
      .writeHead(status, more)
      .end(typeof content === 'string' || Buffer.isBuffer(content) ? content : JSON.stringify(content))
  }
  const server = tls ? createSecureServer(tls, listener) : createServer(listener)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const close = (): void => server.close().closeAllConnections()
  onTestFinished(close)
  return { port: (server.address() as AddressInfo).port, calls, close }
}

/** Returns a function that makes the request that is due, and resolves with its result. */
export function usersOf(
  workload: NamedWorkload,
  services: { port: number }[],
  {
    seed = 1,
    longWaits,
    usual,
    ...settings
  }: ClientPolicies & { seed?: number; readTimeoutMs?: number; longWaits?: LongWaits; usual?: UsualAnswers } = {},
) {
  const nodes = services.map(({ port }, index) => ({ id: `web${index + 1}`, port }))
  const load = new NamedLoad(
    new NamedRequests(workload, seed, undefined, undefined, usual),
    nodes,
    seededRandom(seed, 'kept'),
  )
  const limits = { connectTimeoutMs: 20_000, readTimeoutMs: 20_000, pool: null, ...settings }
  const client = createClient(
    nodes,
    limits,
    () => performance.now() * 1e6,
    Math.random,
    longWaits?.sampling(load.api) ?? load.api,
  )
  onTestFinished(() => client.close())
  return async (op: string) => {
    const call = load.begin({ op, key: 'k7' })
    const settled = await client.execute(call)
    load.end(call, settled, {})
    return { op: call.op, ...settled }
  }
}
