/** What the tap remembers about a connection, its sessions and their links. Each side numbers these in its own way. */
import { Topology } from '../amqp/topology'
import type { Request } from '../protocol'
import type { TwoWayListener } from '../two-way'
import type { SectionReader } from './sections'

export type Side = 'client' | 'broker'
export const otherThan = (side: Side): Side => (side === 'client' ? 'broker' : 'client')

export interface Amqp1Request extends Request {
  /** of a message */
  link?: Link
  id?: number
  /** of a delivery: how its consumer has acknowledged it */
  disposition?: { channel: number; isSettled: boolean }
}

/** A connection, a session or a link. One side asks to open or to close it, and the other one replies. */
export class Endpoint {
  /** the client's calls that wait */
  opening: Amqp1Request | undefined
  closing: Amqp1Request | undefined
  closedBy: Side | undefined

  /** Takes out all calls that wait in it, and returns them. */
  takeWaiting(): Amqp1Request[] {
    const { opening } = this
    this.opening = undefined
    return opening ? [opening] : []
  }
}

export class Link extends Endpoint {
  /** of the broker's node; undefined = each message names its own */
  address: string | undefined
  /** the message of which further frames are to come */
  transfer: { request: Amqp1Request; sections: SectionReader } | undefined

  constructor(
    readonly session: Session,
    readonly sender: Side,
  ) {
    super()
  }

  override takeWaiting(): Amqp1Request[] {
    const unsettled = this.session.unsettled[this.sender]
    const messages = [...unsettled.values()].filter(({ link }) => link === this)
    for (const { id } of messages) unsettled.delete(id!)
    if (this.transfer?.request.isOneWay) messages.push(this.transfer.request)
    return [...super.takeWaiting(), ...messages]
  }
}

const IDS = 2 ** 32

export class Session extends Endpoint {
  /** by each side's handles */
  readonly links = { client: new Map<number, Link>(), broker: new Map<number, Link>() }
  /** those that only one side has attached, by sender and name */
  readonly halfAttached = new Map<string, Link>()
  /** the messages that each side has sent, by their ids, oldest first */
  readonly unsettled = { client: new Map<number, Amqp1Request>(), broker: new Map<number, Amqp1Request>() }

  /** @param stream is recorded with its calls */
  constructor(readonly stream: number) {
    super()
  }

  /** Takes out the messages of a range, and returns them. Ids wrap around. */
  takeSettled(sender: Side, first: number, last: number): Amqp1Request[] {
    const unsettled = this.unsettled[sender]
    const span = (last - first) >>> 0
    const ids =
      span < unsettled.size
        ? Array.from({ length: span + 1 }, (_, at) => (first + at) % IDS)
        : [...unsettled.keys()].filter((id) => (id - first) >>> 0 <= span)
    const settled = ids.flatMap((id) => unsettled.get(id) ?? [])
    for (const id of ids) unsettled.delete(id)
    return settled
  }

  override takeWaiting(): Amqp1Request[] {
    const messages = [...this.takeSettled('client', 0, IDS - 1), ...this.takeSettled('broker', 0, IDS - 1)]
    return [...super.takeWaiting(), ...messages, ...takeAllOf(this.links)]
  }
}

export class Connection extends Endpoint {
  /** by each side's channels */
  readonly sessions = { client: new Map<number, Session>(), broker: new Map<number, Session>() }
  /** what clients of 0-9-1 have declared */
  topology = new Topology()

  constructor(
    readonly listener: TwoWayListener<Amqp1Request>,
    readonly broker: object,
  ) {
    super()
  }

  override takeWaiting(): Amqp1Request[] {
    return [...super.takeWaiting(), ...takeAllOf(this.sessions)]
  }
}

/** What closes with its parent gets no reply of its own. */
function takeAllOf(children: Record<Side, Map<number, Endpoint>>): Amqp1Request[] {
  const all = new Set([...children.client.values(), ...children.broker.values()])
  return [...all].flatMap((child) => [...child.takeWaiting(), ...(child.closing ? [child.closing] : [])])
}
