/** Reads the messages of one side, and what it says about those of the other. */
import type { MessageFacts } from '@shared/run/records/calls'
import type { MessageRisk } from '@shared/vocabulary/call-by-call'
import { check } from '../amqp/frames'
import { nameOf } from '../amqp/names'
import { destinationOf, isManagement } from './addresses'
import { outcomeOf } from './errors'
import type { Rest } from './frames'
import { SectionReader } from './sections'
import { type Amqp1Request, type Connection, type Link, otherThan, type Session, type Side } from './session'
import type { Value } from './values'

export class Transfers {
  constructor(
    private readonly connection: Connection,
    private readonly side: Side,
  ) {}

  /** How a call ends that this side abandons. */
  private get ending(): 'given-up' | 'cut' {
    return this.side === 'client' ? 'given-up' : 'cut'
  }

  transfer(session: Session, performative: Value, payload: Buffer): Rest | void {
    const { listener } = this.connection
    const [handle, id, _tag, _format, settled, more, _mode, _state, _resume, aborted] = performative.fields(10)
    const link = session.links[this.side].get(handle?.number ?? -1)
    check(link?.sender === this.side)
    const isFirst = !link.transfer
    const sections = link.transfer?.sections ?? new SectionReader(listener.salt())
    sections.add(payload)
    const { request } = (link.transfer ??= { sections, request: this.requestOf(link, id?.number, sections) })
    const unsettled = session.unsettled[this.side]
    if (settled?.isTrue) request.isOneWay = true
    if (request.isOneWay || aborted?.isTrue) unsettled.delete(request.id!)
    else if (isFirst) unsettled.set(request.id!, request)
    if (isFirst) listener.began(request, { stream: session.stream })
    else listener.continued(request)
    if (aborted?.isTrue || !more?.isTrue) link.transfer = undefined
    if (aborted?.isTrue) return listener.dropped([request], this.ending)
    return { add: (piece) => sections.add(piece), end: () => more?.isTrue || this.complete(request, sections) }
  }

  disposition(session: Session, channel: number, performative: Value): void {
    const { listener } = this.connection
    const [role, first, last = first, settled, state] = performative.fields(5)
    const [from, to, isSettled] = [first?.number, last?.number, settled?.isTrue === true]
    check(from !== undefined && to !== undefined)
    // A sender that settles a message no longer waits for its outcome.
    if (!role?.isTrue)
      return isSettled ? listener.dropped(session.takeSettled(this.side, from, to), this.ending) : undefined
    if (!isSettled && (!state || state.name === 'received')) return
    const requests = session.takeSettled(otherThan(this.side), from, to)
    const outcome = outcomeOf(state, this.side === 'client')
    for (const request of requests) request.disposition = { channel, isSettled }
    listener.answered(requests.map((request) => [request, outcome]))
  }

  private requestOf(link: Link, id: number | undefined, { to }: SectionReader): Amqp1Request {
    check(id !== undefined)
    const isPushed = this.side === 'broker'
    const facts = { link, id, isChanging: false, ...(isPushed && { isPushed }) }
    if (isManagement(link.address)) return { ...facts, name: 'management.transfer', kind: 'housekeeping' }
    const { exchange, key } = destinationOf(link.address ?? to)
    return isPushed
      ? { ...facts, name: nameOf('DELIVER', exchange, key), kind: 'delivery' }
      : { ...facts, name: nameOf('PUBLISH', exchange, key), kind: 'write', isChanging: true }
  }

  private complete(request: Amqp1Request, sections: SectionReader): void {
    if (request.kind !== 'housekeeping') {
      request.message = this.factsOf(request, sections)
      if (sections.hash.keyHash) request.keyHash = sections.hash.keyHash
    }
    this.connection.listener.ended(request)
  }

  private factsOf({ link, isPushed, isOneWay }: Amqp1Request, sections: SectionReader): MessageFacts {
    const { topology } = this.connection
    const { exchange, key } = destinationOf(link!.address ?? sections.to)
    const queues = isPushed && exchange ? [] : topology.route(exchange, key)
    const risks: MessageRisk[] = isOneWay ? [isPushed ? 'auto-ack' : 'no-confirms'] : []
    risks.push(...topology.risksIn(queues, !sections.isTransient))
    return {
      hash: sections.hash.end(),
      ...(isPushed && sections.isRedelivered && { isRedelivered: true }),
      ...(!isPushed && { isUnrefusable: true }),
      ...(risks.length > 0 && { risks }),
    }
  }
}
