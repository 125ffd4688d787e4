/**
 * The HTTPS proxy of one caller. A CONNECT for a named host leads into the caller's link to it, and any other is refused.
 * The proxy itself connects only to ports on 127.0.0.1, and looks up no name.
 */
import { Agent, createServer, type IncomingMessage, request as send, type Server, type ServerResponse } from 'node:http'
import { Agent as SecureAgent } from 'node:https'
import { isIP, type Socket } from 'node:net'
import { type SecureContext, TLSSocket } from 'node:tls'
import { normalHost } from '@shared/descriptions/host-names'
import { dial, join } from '../../lab/processes/sockets'

/** Where a CONNECT leads. */
export interface ConnectTarget {
  /** the port of the link */
  port: number
  /** the proxy answers the TLS handshake itself, so that the link carries plain HTTP */
  isStandIn: boolean
}

/** A call that did not get to a link. */
export interface Miss {
  why: 'refused' | 'distrusted'
  /** host and port, as in `api.provider.example:443` */
  target: string
}

const NOT_NAMED = 'Not named in the description (Faultline)'
/** By the caller's connection, so that each has one of its own on the link. */
const agents = new WeakMap<Socket, Map<ConnectTarget, Agent>>()

/**
 * @param tunnels by normalized host and port
 * @param secureContext with the certificate of the stand-ins, if there are any
 */
export function tunnelServer(
  tunnels: ReadonlyMap<string, ConnectTarget>,
  secureContext: SecureContext | undefined,
  onMiss: (miss: Miss) => void,
): Server {
  let isTrusted = false
  const tunnelTo = (target: string): ConnectTarget | undefined => {
    if (!tunnels.has(target)) onMiss({ why: 'refused', target })
    return tunnels.get(target)
  }
  const server = createServer({ noDelay: true, keepAliveTimeout: 0 }, (request, response) => {
    const url = URL.canParse(request.url!) ? new URL(request.url!) : null
    const tunnel = url?.protocol === 'https:' ? tunnelTo(normalized(`${url.hostname}:${url.port || 443}`)) : undefined
    if (tunnel) forward(request, response, url!, tunnel)
    else response.writeHead(403, NOT_NAMED, { Connection: 'close' }).end()
  })
  return server.on('connect', (request, caller: Socket, early) => {
    const target = normalized(request.url!)
    const tunnel = tunnelTo(target)
    caller.on('error', () => undefined)
    if (!tunnel) return refuse(caller, `403 ${NOT_NAMED}`)
    if (early.length > 0) caller.unshift(early)
    open(caller, tunnel.port, (link) => {
      if (!tunnel.isStandIn) return void join(caller, link)
      decrypt(caller, link, secureContext!, (end) => {
        // Node's clients reject a certificate without a word, but so does any client whose time is up.
        if (end === 'done') isTrusted = true
        else if (end === 'rejected' || !isTrusted) onMiss({ why: 'distrusted', target })
      })
    })
  })
}

const normalized = (target: string): string => target.replace(/^.*(?=:\d+$)/, normalHost)

/** Confirms the tunnel only when the link has accepted it, so that a link that refuses or hangs does so for the caller. */
function open(caller: Socket, port: number, onOpen: (link: Socket) => void): void {
  const link = dial(port, true)
  const giveUp = (): void => [caller, link].forEach((socket) => socket.destroy())
  const fail = (): void => refuse(caller, '502 Connection refused (Faultline)')
  caller.on('end', giveUp).on('close', giveUp)
  link.on('close', fail).on('connect', () => {
    caller.off('end', giveUp).off('close', giveUp)
    link.off('close', fail)
    caller.write('HTTP/1.1 200 Connection established\r\n\r\n')
    onOpen(link)
  })
}

function refuse(caller: Socket, status: string): void {
  caller.resume().end(`HTTP/1.1 ${status}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n`)
}

/** @param onHandshake is told how it has ended. `left`: the caller got the certificate, and closed without a reason */
function decrypt(
  caller: Socket,
  link: Socket,
  secureContext: SecureContext,
  onHandshake: (end: 'done' | 'rejected' | 'left') => void,
): void {
  const secure = new TLSSocket(caller, { isServer: true, secureContext, ALPNProtocols: ['http/1.1'] })
  // `join` passes a reset on, and only the socket under the TLS can send one.
  secure.resetAndDestroy = () => (caller.resetAndDestroy(), secure)
  let isPending = false
  const settle = (end: Parameters<typeof onHandshake>[0] | null): void => {
    if (isPending && end) onHandshake(end)
    isPending = false
  }
  secure.once('keylog', () => (isPending = true)).once('secure', () => settle('done'))
  secure.once('end', () => isPending && secure.destroy()).once('close', () => settle('left'))
  secure.on('error', ({ code = '' }: NodeJS.ErrnoException) => {
    settle(code.startsWith('ERR_SSL_') ? 'rejected' : 'left')
    secure.destroy()
  })
  link.once('error', () => settle(null)).once('end', () => settle(null))
  join(secure, link)
}

/**
 * Passes on a call of a client that sends the whole URL instead of CONNECT, as axios 1.7 does. Such a client leaves TLS to
 * the proxy, so the certificate of a real host is verified here.
 */
function forward(request: IncomingMessage, response: ServerResponse, url: URL, tunnel: ConnectTarget): void {
  const { socket: caller, method, headers } = request
  const agent = agentFor(caller, tunnel, url.hostname)
  const [protocol, path] = [tunnel.isStandIn ? 'http:' : 'https:', url.pathname + url.search]
  const onward = send({ agent, protocol, host: '127.0.0.1', port: tunnel.port, method, path, headers }, (answer) => {
    response.writeHead(answer.statusCode!, answer.rawHeaders)
    answer.on('error', () => caller.destroy()).pipe(response)
  })
  onward.on('error', ({ code = '' }: NodeJS.ErrnoException) => {
    if (response.headersSent || /^(?:ECONN|EPIPE)/.test(code)) caller.destroy()
    else response.writeHead(502, `${code} (Faultline)`, { Connection: 'close' }).end()
  })
  request.pipe(onward)
}

function agentFor(caller: Socket, tunnel: ConnectTarget, host: string): Agent {
  const own = agents.get(caller) ?? new Map<ConnectTarget, Agent>()
  agents.set(caller, own)
  if (!own.has(tunnel)) {
    const options = { keepAlive: true, servername: isIP(host) ? '' : host }
    const agent = tunnel.isStandIn ? new Agent(options) : new SecureAgent(options)
    own.set(tunnel, agent)
    caller.once('close', () => agent.destroy())
  }
  return own.get(tunnel)!
}
