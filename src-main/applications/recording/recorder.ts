/** A reverse proxy in front of one service. It passes on what a browser or a test sends, and adds it to a recording. */
import { type ClientRequest, createServer, type IncomingMessage, request, type ServerResponse } from 'node:http'
import { request as requestWithTls } from 'node:https'
import { isIP } from 'node:net'
import { type Duplex, pipeline } from 'node:stream'
import { messageOf } from '@shared/failure'
import { texts } from '@shared/languages'
import type { Address } from '@shared/descriptions/description'
import type { HeaderList } from '@shared/drafts/recorded/exchange'
import { listening } from '../../lab/processes/ports'
import { headerForClient, headerForService, headBytes, isFromOtherSite, isLocalUrl } from './headers'
import { rawHeaderList, type Recording } from './recording'

/** Where a service listens, and how clients address it. */
export interface Upstream extends Address {
  /** the origin that its Host header has to name; null = it gets the recorder's */
  origin: string | null
  ca: Buffer | undefined
  isInsecure: boolean
}

/** A browser sends the cookies of all applications on localhost. */
const maxHeaderSize = 256 * 1024

export class RecordingProxy {
  private readonly server = createServer({ requestTimeout: 0, maxHeaderSize })
  private readonly sockets = new Set<Duplex>()
  private port = 0

  /** @param onAnswer gets the status of each answer; null = the service gave none */
  constructor(
    private readonly upstream: Upstream,
    private readonly recording: Recording,
    private readonly onAnswer: (request: IncomingMessage, status: number | null) => void,
  ) {
    this.server.on('connection', (socket) => this.closeAtEnd(socket))
    this.server.on('request', (incoming, response) => this.pass(incoming, response))
    this.server.on('upgrade', (incoming, client, rest) =>
      incoming.headers.upgrade?.toLowerCase() === 'websocket'
        ? this.tunnel(incoming, client, rest)
        : this.ignoreUpgrade(incoming, client, rest),
    )
  }

  async listen(port: number): Promise<void> {
    this.port = await listening(this.server, port)
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`
  }

  /** Whether a recorded URL is one of this recorder's service. */
  serves(url: URL): boolean {
    return this.upstream.origin === null ? Number(url.port || 80) === this.port : url.origin === this.upstream.origin
  }

  close(): void {
    this.server.close()
    for (const socket of this.sockets) socket.destroy()
  }

  private pass(incoming: IncomingMessage, response: ServerResponse): void {
    const refuse = (status: number, why: string): void =>
      void response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${why}\n`)
    const local = this.originOf(incoming)
    if (local === null) return refuse(421, texts.recording.otherHost(this.url))
    const forwarded = this.forward(incoming, local)
    forwarded.on('response', (answer) => {
      const headers = rawHeaderList(answer).map((header) => headerForClient(header, local, this.upstream.origin))
      response.writeHead(answer.statusCode!, headers.flat())
      response.write(Buffer.alloc(0)) // sends the head of a stream now. `flushHeaders` would encode it as UTF-8
      pipeline(answer, response, () => undefined) // either side sees that the other has left
    })
    forwarded.on('error', (error) => {
      if (response.headersSent || response.destroyed) return void response.destroy()
      this.onAnswer(incoming, null)
      refuse(502, texts.recording.noAnswer(messageOf(error)))
    })
    response.once('close', () => forwarded.destroy())
    incoming.pipe(forwarded)
  }

  /** A WebSocket passes, so that the application works as usual. Only its handshake is recorded. */
  private tunnel(incoming: IncomingMessage, client: Duplex, rest: Buffer): void {
    client.on('error', () => undefined) // it closes next
    const local = this.originOf(incoming)
    if (local === null) return void client.destroy()
    const forwarded = this.forward(incoming, local)
    const writeHead = ({ statusCode, statusMessage }: IncomingMessage, headers: HeaderList): void =>
      void client.write(headBytes(`HTTP/1.1 ${statusCode} ${statusMessage}`, headers))
    forwarded.on('upgrade', (answer, service, restOfAnswer) => {
      this.closeAtEnd(service)
      writeHead(answer, rawHeaderList(answer))
      client.write(restOfAnswer)
      service.write(rest)
      pipeline(client, service, client, () => service.destroy())
    })
    forwarded.on('response', (answer) => {
      const headers = rawHeaderList(answer).filter(([name]) => !/^(?:transfer-encoding|connection)$/i.test(name))
      writeHead(answer, [...headers, ['Connection', 'close']])
      pipeline(answer, client, () => client.destroy())
    })
    forwarded.on('error', () => client.destroy())
    client.once('close', () => forwarded.destroy())
    forwarded.end()
  }

  /** Java's HttpClient offers HTTP/2 with every first request. The server reads that request again without the offer. */
  private ignoreUpgrade(incoming: IncomingMessage, client: Duplex, rest: Buffer): void {
    const headers = rawHeaderList(incoming).filter(([name]) => !/^(?:upgrade|connection|http2-settings)$/i.test(name))
    client.unshift(Buffer.concat([headBytes(`${incoming.method} ${incoming.url} HTTP/1.1`, headers), rest]))
    this.server.emit('connection', client)
  }

  private forward(incoming: IncomingMessage, local: string): ClientRequest {
    const { host, port, isTls, origin, ca, isInsecure } = this.upstream
    const { method, url: path } = incoming
    const headers = rawHeaderList(incoming).flatMap((header) => headerForService(header, method!, local, origin))
    const options = { host, port, method, path, maxHeaderSize, setHost: false, agent: false }
    const tls = { ca, rejectUnauthorized: !isInsecure, servername: isIP(host) === 0 ? host : '' }
    const forwarded = isTls ? requestWithTls({ ...options, ...tls }) : request(options)
    for (const [name, value] of headers) forwarded.appendHeader(name, value)
    if (isFromOtherSite(incoming.headers)) return forwarded
    const keep = this.recording.add(incoming, `${origin ?? local}${path}`, headers)
    for (const event of ['response', 'upgrade'] as const)
      forwarded.once(event, (answer: IncomingMessage) => {
        keep(answer)
        this.onAnswer(incoming, answer.statusCode!)
      })
    return forwarded
  }

  /** Returns the recorder's origin as a request names it; null if it names another host, as after DNS rebinding. */
  private originOf({ url, headers }: IncomingMessage): string | null {
    const named = URL.parse(`http://${headers.host}`)
    const isOwn = named !== null && isLocalUrl(named) && Number(named.port || 80) === this.port
    return isOwn && url!.startsWith('/') ? named.origin : null
  }

  private closeAtEnd(socket: Duplex): void {
    if (this.sockets.has(socket)) return
    this.sockets.add(socket)
    socket.once('close', () => this.sockets.delete(socket))
  }
}
