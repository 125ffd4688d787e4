/** Reads the frames of one side. Both sides have the same ones, but only the client's housekeeping makes calls. */
import { check } from '../amqp/frames'
import { nameOf } from '../amqp/names'
import { Topology } from '../amqp/topology'
import { LOGIN, type Outcome } from '../protocol'
import { destinationOf } from './addresses'
import { errorOf, loginErrorOf } from './errors'
import type { FrameHandler, Rest } from './frames'
import { type Amqp1Request, type Connection, type Endpoint, Link, otherThan, Session, type Side } from './session'
import { Transfers } from './transfers'
import type { Value } from './values'

/** of one session. Beyond this, the connection is no longer followed */
const LINKS_MAX = 10_000

export class Peer implements FrameHandler {
  private readonly transfers: Transfers
  private readonly sessions: Map<number, Session>

  constructor(
    private readonly connection: Connection,
    private readonly side: Side,
  ) {
    this.transfers = new Transfers(connection, side)
    this.sessions = connection.sessions[side]
  }

  /** The login lasts from the first header until the broker's `open`. */
  greeted(): void {
    if (this.side === 'client') this.connection.opening = this.ask({ ...LOGIN })
  }

  frame(channel: number, performative: Value, payload: Buffer): Rest | void {
    const { connection } = this
    switch (performative.name) {
      case 'transfer':
        return this.transfers.transfer(this.sessionOn(channel), performative, payload)
      case 'disposition':
        return this.transfers.disposition(this.sessionOn(channel), channel, performative)
      case 'sasl-outcome': {
        const code = performative.fields(1)[0]?.number
        return code ? this.grant(connection, { error: loginErrorOf(code) }) : undefined
      }
      case 'open':
        return this.open(performative)
      case 'begin':
        return this.begin(channel, performative)
      case 'attach':
        return this.attach(this.sessionOn(channel), performative)
      case 'detach':
        return this.detach(this.sessionOn(channel), performative)
      case 'end': {
        const session = this.sessionOn(channel)
        this.sessions.delete(channel)
        return this.close(session, 'session.end', performative.fields(1)[0], session.stream)
      }
      case 'close':
        return this.close(connection, 'connection.close', performative.fields(1)[0])
    }
  }

  private sessionOn(channel: number): Session {
    const session = this.sessions.get(channel)
    check(session !== undefined)
    return session
  }

  private open(performative: Value): void {
    const { connection } = this
    if (this.side === 'broker') return this.grant(connection)
    const [_container, hostname] = performative.fields(2)
    connection.topology = Topology.of(connection.broker, /^vhost:(.*)/s.exec(hostname?.text ?? '')?.[1] ?? '/')
  }

  private begin(channel: number, performative: Value): void {
    const remote = performative.fields(1)[0]?.number
    const session =
      remote === undefined ? new Session(channel) : this.connection.sessions[otherThan(this.side)].get(remote)
    // The other side may have ended it already, without waiting for this reply.
    this.sessions.set(channel, session ?? new Session(channel))
    if (!session) return
    if (this.side === 'broker') this.grant(session)
    else if (remote === undefined) session.opening = this.ask(housekeeping('session.begin'), channel)
  }

  private attach(session: Session, performative: Value): void {
    const [name, handle, role, _sendMode, _receiveMode, source, target] = performative.fields(7)
    const [links, number] = [session.links[this.side], handle?.number]
    // In a transaction, an outcome doesn't say what becomes of a message.
    check(number !== undefined && target?.name !== 'coordinator')
    check(links.size + session.halfAttached.size < LINKS_MAX)
    const sender = role?.isTrue ? otherThan(this.side) : this.side
    const id = `${sender} ${name?.text}`
    const isReply = session.halfAttached.has(id)
    const link = session.halfAttached.get(id) ?? new Link(session, sender)
    if (isReply) session.halfAttached.delete(id)
    else session.halfAttached.set(id, link)
    links.set(number, link)
    const node = sender === 'client' ? target : source
    link.address ??= node?.fields(1)[0]?.text || undefined
    // A broker that refuses a link replies without its node, and gives the reason in a `detach`.
    if (this.side === 'broker') return node && this.grant(link)
    const { exchange, key } = destinationOf(link.address)
    if (!isReply) link.opening = this.ask(housekeeping(nameOf('link.attach', exchange, key)), session.stream)
  }

  private detach(session: Session, performative: Value): void {
    const [handle, _closed, error] = performative.fields(3)
    const [links, number] = [session.links[this.side], handle?.number ?? -1]
    const link = links.get(number)
    links.delete(number)
    if (link) this.close(link, 'link.detach', error, session.stream)
  }

  /** The broker's error is the answer to all calls that wait, as it is in a client's library. */
  private close(endpoint: Endpoint, name: string, reason: Value | undefined, stream?: number): void {
    const { listener } = this.connection
    const closedBy = (endpoint.closedBy ??= this.side)
    if (this.side === 'client') {
      if (closedBy === 'broker') listener.dropped(endpoint.takeWaiting(), 'cut')
      // Some clients don't wait for the reply to their goodbye, which must not look like a timeout.
      else if (endpoint === this.connection) this.ask({ ...housekeeping(name), isOneWay: true })
      else endpoint.closing = this.ask(housekeeping(name), stream)
      return
    }
    const [error, waiting] = [errorOf(reason), endpoint.takeWaiting()]
    const failed = error ? waiting.filter(({ isPushed }) => !isPushed) : []
    const answered = endpoint.closing ? [...failed, endpoint.closing] : failed
    endpoint.closing = undefined
    if (error && answered.length === 0) listener.complained(name, error, stream)
    const unanswered = error ? waiting.filter(({ isPushed }) => isPushed) : waiting
    listener.dropped(unanswered, closedBy === 'client' ? 'given-up' : 'cut')
    listener.answered(answered.map((request) => [request, error ? { error } : {}]))
  }

  private ask(request: Amqp1Request, stream?: number): Amqp1Request {
    this.connection.listener.began(request, stream === undefined ? {} : { stream })
    this.connection.listener.ended(request)
    return request
  }

  private grant(endpoint: Endpoint, outcome: Outcome = {}): void {
    const { opening } = endpoint
    endpoint.opening = undefined
    if (opening) this.connection.listener.answered([[opening, outcome]])
  }
}

const housekeeping = (name: string): Amqp1Request => ({ name, kind: 'housekeeping', isChanging: false })
