/** Sends HTTP requests to a container engine: on its socket, by TCP, or through `docker system dial-stdio`. */
import { spawn } from 'node:child_process'
import { Agent, type ClientRequest, type IncomingMessage, request } from 'node:http'
import { connect, type Socket } from 'node:net'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { jsonOf } from '@shared/text'
import { z } from 'zod'
import { type EngineAddress, environmentFor } from './address'

const say = message.containerEngine

export type Method = 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE'

export interface Request {
  /** An object, such as `filters`, is sent as JSON. */
  query?: Record<string, string | number | boolean | object | undefined>
  /** JSON; or a tar archive, as bytes or as a stream */
  body?: object
  /** the time for the answer, and for a stream the time until it begins; default 30 s */
  withinMs?: number
  /** ends the request, and also a stream */
  signal?: AbortSignal | undefined
}

/** The engine has refused a request, or has not answered it. */
export class EngineError extends FaultlineError {
  constructor(
    text: Message,
    /** the HTTP status; null = no answer */
    readonly status: number | null,
    /** in the words of the engine or of the operating system */
    readonly reason: string,
  ) {
    super('instrument', text)
  }
}

/** For `catch`: turns the refusals with these statuses into null, such as 404 for a container that is gone. */
export const ignoring =
  (...statuses: number[]) =>
  (error: unknown): null => {
    if (error instanceof EngineError && error.status !== null && statuses.includes(error.status)) return null
    throw error
  }

const WITHIN_MS = 30_000
const PLAIN_PORT = 2375
const REASON_CHARS_MAX = 1_000

export class EngineHttp {
  private readonly agent: Agent

  constructor(private readonly address: EngineAddress) {
    const { endpoint, variables } = address
    const isDirect = variables === undefined && /^(?:unix|tcp):/.test(endpoint)
    const createConnection = (): Socket => (isDirect ? connectTo(endpoint) : connectThroughDocker(address))
    // Only indirect connections are kept: each of them costs a process and a login.
    this.agent = Object.assign(new Agent({ keepAlive: !isDirect }), { createConnection })
  }

  /**
   * Sends a request, and lets `read` take what it needs of the answer within the time limit.
   *
   * @param isUpgrade after the answer, its socket carries the input and output of a process
   * @throws EngineError; or the reason of the signal
   */
  async send<T>(
    method: Method,
    path: string,
    { query = {}, body, withinMs = WITHIN_MS, signal }: Request,
    read: (response: IncomingMessage) => T | Promise<T>,
    isUpgrade = false,
  ): Promise<T> {
    const { endpoint } = this.address
    const headers = { Host: 'docker', ...(isUpgrade && { Connection: 'Upgrade', Upgrade: 'tcp' }) }
    const outgoing = request({ agent: this.agent, method, path: path + searchOf(query), headers, signal })
    let isLate = false
    const timer = setTimeout(() => {
      isLate = true
      outgoing.destroy()
    }, withinMs)
    try {
      const response = await responseTo(outgoing, body)
      const status = response.statusCode ?? 0
      if (status < 400) return await read(response)
      const reason = reasonIn(await text(response))
      throw new EngineError(say.refused(`${method} ${path}`, status, reason), status, reason)
    } catch (error) {
      signal?.throwIfAborted()
      if (error instanceof EngineError) throw error
      if (isLate) throw new EngineError(say.late(endpoint, `${method} ${path}`, withinMs / 1000), null, 'ETIMEDOUT')
      const reason = (error as NodeJS.ErrnoException).code ?? messageOf(error)
      throw new EngineError(say.unreachable(endpoint, reason), null, reason)
    } finally {
      clearTimeout(timer)
    }
  }
}

function responseTo(outgoing: ClientRequest, body: object | undefined): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    outgoing.on('error', reject).once('response', resolve)
    outgoing.once('upgrade', (response, socket, head) => {
      socket.unshift(head)
      resolve(response)
    })
    if (body === undefined) return void outgoing.end()
    const isArchive = body instanceof Readable || body instanceof Uint8Array
    outgoing.setHeader('Content-Type', isArchive ? 'application/x-tar' : 'application/json')
    if (body instanceof Readable) body.on('error', (error) => outgoing.destroy(error)).pipe(outgoing)
    else outgoing.end(isArchive ? body : JSON.stringify(body))
  })
}

function searchOf(query: NonNullable<Request['query']>): string {
  const search = new URLSearchParams()
  for (const [name, value] of Object.entries(query))
    if (value !== undefined) search.set(name, typeof value === 'object' ? JSON.stringify(value) : String(value))
  return search.size === 0 ? '' : `?${search}`
}

const reasonIn = (body: string): string =>
  (z.object({ message: z.string() }).safeParse(jsonOf(body)).data?.message ?? body).trim().slice(0, REASON_CHARS_MAX)

function connectTo(endpoint: string): Socket {
  if (endpoint.startsWith('unix:')) return connect({ path: endpoint.replace(/^unix:(?:\/\/)?/, '') })
  const { hostname, port } = new URL(endpoint)
  return connect({ host: hostname.replace(/^\[|\]$/g, ''), port: Number(port || PLAIN_PORT), noDelay: true })
}

/** Docker's client knows the user's certificates and ssh settings. It exits when its socket closes. */
function connectThroughDocker(address: EngineAddress): Socket {
  const child = spawn('/bin/sh', ['-c', 'exec docker system dial-stdio <&3 >&3 3>&-'], {
    env: environmentFor(address),
    detached: true, // Ctrl-C must not cut the connection on which the lab cleans up
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  })
  const [, , stderr, socket] = child.stdio as unknown as [null, null, Socket, Socket]
  const fail = (error: Error): void => void socket.destroy(error)
  let printed = ''
  stderr.setEncoding('utf8').on('data', (more: string) => (printed = (printed + more).slice(-REASON_CHARS_MAX)))
  // What the client has printed says more than the closed socket does.
  const explain = (): void => void (printed.trim() !== '' && fail(new Error(printed.trim())))
  socket.prependListener('end', explain).prependListener('error', (error: NodeJS.ErrnoException) => {
    if (printed.trim() !== '') Object.assign(error, { code: undefined, message: printed.trim() })
  })
  child.on('error', fail).unref()
  stderr.unref()
  return socket
}
