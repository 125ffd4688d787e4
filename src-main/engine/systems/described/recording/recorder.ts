/** A reverse proxy in front of one service. It passes on what a browser or a test sends, and adds it to a recording. */
import { type ClientRequest, createServer, type IncomingMessage, request, type ServerResponse } from 'node:http'
import { request as requestWithTls } from 'node:https'
import { isIP, type Socket } from 'node:net'
import { type Duplex, pipeline } from 'node:stream'
import { messageOf } from '@shared/failure'
import { texts } from '@shared/languages'
import type { Address } from '@shared/system/description'
import type { HeaderList } from '@shared/system/draft/recorded/exchange'
import { listening } from '../../../processes/ports'
import { headersOf, type Recording } from './recording'

/** Where a service listens, and how clients address it. */
export interface Upstream extends Address {
  /** the host name that it has to be asked by; null = it takes the recorder's */
  name: string | null
  ca: Buffer | undefined
  isInsecure: boolean
}

/** Without them, a service sends its whole answer instead of a 304, with the values that later requests use. */
const CONDITIONS = /^if-(?:none-match|modified-since)$/i
const NAMING_ORIGIN = /^(?:origin|referer|location)$/i

export class Recorder {
  private readonly server = createServer({ requestTimeout: 0 })
  private readonly sockets = new Set<Duplex>()
  /** the names by which clients reach it, with its port */
  private localHosts: string[] = []

  /** @param onAnswer gets the status of each answer; null = the service gave none */
  constructor(
    private readonly upstream: Upstream,
    private readonly recording: Recording,
    private readonly onAnswer: (request: IncomingMessage, status: number | null) => void,
  ) {
    this.server.on('connection', (socket) => this.own(socket))
    this.server.on('request', (asked, response) => this.pass(asked, response))
    this.server.on('upgrade', (asked, socket, head) => this.upgrade(asked, socket, head))
  }

  async listen(port: number): Promise<void> {
    await listening(this.server, port)
    this.localHosts = [`127.0.0.1:${port}`, `localhost:${port}`]
  }

  get url(): string {
    return `http://${this.localHosts[0]}`
  }

  close(): void {
    this.server.close()
    for (const socket of this.sockets) socket.destroy()
  }

  private pass(asked: IncomingMessage, response: ServerResponse): void {
    const refuse = (status: number, why: string): void =>
      void response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${why}\n`)
    if (!this.isAddressed(asked)) return refuse(421, texts.recording.otherHost(this.url))
    const forwarded = this.forward(asked)
    forwarded.on('response', (answer) => {
      const headers = this.renamed(headersOf(answer), this.outerOrigin, this.url)
      response.writeHead(answer.statusCode!, headers.flat()).flushHeaders()
      pipeline(answer, response, () => undefined) // either side sees that the other has left
    })
    forwarded.on('error', (error) => {
      if (response.headersSent || response.destroyed) return void response.destroy()
      this.onAnswer(asked, null)
      refuse(502, texts.recording.noAnswer(messageOf(error)))
    })
    response.once('close', () => forwarded.destroy())
    asked.pipe(forwarded)
  }

  /** A WebSocket passes, so that the application works as usual. Only its handshake is recorded. */
  private upgrade(asked: IncomingMessage, client: Duplex, head: Buffer): void {
    client.on('error', () => undefined) // it closes next
    if (!this.isAddressed(asked)) return void client.destroy()
    const forwarded = this.forward(asked)
    const headOf = (answer: IncomingMessage, headers: HeaderList): string =>
      [`HTTP/1.1 ${answer.statusCode} ${answer.statusMessage}`, ...headers.map((pair) => pair.join(': ')), '', ''].join(
        '\r\n',
      )
    forwarded.on('upgrade', (answer, service: Socket, rest: Buffer) => {
      this.own(service)
      client.write(headOf(answer, headersOf(answer)), 'latin1')
      client.write(rest)
      service.write(head)
      pipeline(client, service, client, () => service.destroy())
    })
    forwarded.on('response', (answer) => {
      const headers = headersOf(answer).filter(([name]) => !/^(?:transfer-encoding|connection)$/i.test(name))
      client.write(headOf(answer, [...headers, ['Connection', 'close']]), 'latin1')
      pipeline(answer, client, () => client.destroy())
    })
    forwarded.on('error', () => client.destroy())
    client.once('close', () => forwarded.destroy())
    forwarded.end()
  }

  private forward(asked: IncomingMessage): ClientRequest {
    const { host, port, isTls, name, ca, isInsecure } = this.upstream
    const own = headersOf(asked).filter(([header]) => !(asked.method === 'GET' && CONDITIONS.test(header)))
    const headers = this.renamed(own, `http://${asked.headers.host}`, this.outerOrigin).map(
      ([header, value]) => [header, /^host$/i.test(header) ? (name ?? value) : value] as const,
    )
    const tls = { ca, rejectUnauthorized: !isInsecure, ...(isIP(host) === 0 && { servername: host }) }
    const options = { host, port, method: asked.method, path: asked.url, setHost: false, agent: false }
    const forwarded = isTls ? requestWithTls({ ...options, ...tls }) : request(options)
    for (const [header, value] of headers) forwarded.appendHeader(header, value)
    const keep = this.recording.add(asked, `${this.originOf(asked)}${asked.url}`, headers)
    for (const event of ['response', 'upgrade'] as const)
      forwarded.once(event, (answer: IncomingMessage) => {
        keep(answer)
        this.onAnswer(asked, answer.statusCode!)
      })
    return forwarded
  }

  /** It is no proxy for other hosts, and a web page must not reach a remote service by a name that leads here. */
  private isAddressed({ url, headers }: IncomingMessage): boolean {
    return url!.startsWith('/') && (this.upstream.name === null || this.localHosts.includes(headers.host!))
  }

  /** Whether the requests to an origin went to this recorder's service. */
  serves(origin: string): boolean {
    return origin === this.outerOrigin || this.localHosts.some((host) => origin === new URL(`http://${host}`).origin)
  }

  private originOf({ headers: { host } }: IncomingMessage): string {
    return this.outerOrigin ?? (this.localHosts.includes(host!) ? `http://${host}` : this.url)
  }

  private get outerOrigin(): string | null {
    const { name, isTls } = this.upstream
    return name && new URL(`${isTls ? 'https' : 'http'}://${name}`).origin
  }

  private renamed(headers: HeaderList, from: string | null, to: string | null): HeaderList {
    if (from === null || to === null) return headers
    return headers.map(([name, value]) =>
      NAMING_ORIGIN.test(name) && `${value}/`.startsWith(`${from}/`)
        ? [name, to + value.slice(from.length)]
        : [name, value],
    )
  }

  private own(socket: Duplex): void {
    this.sockets.add(socket)
    socket.once('close', () => this.sockets.delete(socket))
  }
}
