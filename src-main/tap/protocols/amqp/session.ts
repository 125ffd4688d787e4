/** What the readers of both directions share about one connection. */
import type { MessageFacts } from '@shared/run/records/calls'
import type { MessageRisk } from '@shared/vocabulary/call-by-call'
import type { TwoWayListener } from '../two-way'
import { type AmqpRequest, Channel, takeSettled } from './channel'
import { type Content, ContentReader } from './content'
import { check, type Fields, type FrameHandler } from './frames'
import { type Method, methodOf } from './methods'
import { Topology } from './topology'

export class Session {
  /** Channel 0 is the connection itself. */
  readonly channels = new Map<number, Channel>()
  topology = new Topology()
  /** what the client has said at its login */
  hasHeartbeats = false
  hearsOfBlocks = false
  /** a fault has refused a publish that had a number */
  isRenumbering = false

  constructor(
    readonly listener: TwoWayListener<AmqpRequest>,
    readonly broker: object,
  ) {}

  channel(number: number): Channel {
    let channel = this.channels.get(number)
    if (!channel) this.channels.set(number, (channel = new Channel(number)))
    return channel
  }

  /** Returns the channels that end with this one. */
  closingWith(channel: Channel): Channel[] {
    return channel.number === 0 ? [...this.channels.values()] : [channel]
  }

  /** Forgets a channel that is closed. The broker takes back the messages that were not acknowledged on it. */
  forget(closed: Channel, ending: 'given-up' | 'cut'): void {
    for (const channel of this.closingWith(closed)) {
      this.listener.dropped([...channel.takeWaiting(), ...takeSettled(channel.unacknowledged, 0, true)], ending)
      this.channels.delete(channel.number)
    }
  }
}

/** Reads the frames of one side. The contents of different channels may interleave. */
export abstract class Sender implements FrameHandler {
  /** by channel: the content that is under way, and its call */
  private readonly contents = new Map<number, { reader: ContentReader; request: AmqpRequest | null }>()

  constructor(protected readonly session: Session) {}

  get isInContent(): boolean {
    return this.contents.size > 0
  }

  method(number: number, fields: Fields): void {
    check(!this.contents.has(number))
    const method = methodOf(fields.long())
    if (method) this.read(method, this.session.channel(number), fields)
  }

  header(number: number, fields: Fields): void {
    this.bodyBegan(number)
    this.contents.get(number)!.reader.header(fields)
    this.bodyEnded(number)
  }

  bodyBegan(number: number): void {
    const content = this.contents.get(number)
    check(content !== undefined)
    if (content.request) this.session.listener.continued(content.request)
  }

  bodyContinued(number: number, piece: Buffer): void {
    this.contents.get(number)!.reader.add(piece)
  }

  bodyEnded(number: number): void {
    if (this.contents.get(number)!.reader.endFrame()) this.contents.delete(number)
  }

  protected abstract read(method: Method, channel: Channel, fields: Fields): void

  protected expectContent({ number }: Channel, request: AmqpRequest | null, done: (content: Content) => void): void {
    this.contents.set(number, { reader: new ContentReader(this.session.listener.salt(), done), request })
  }

  /**
   * Completes a publish or a delivery with the content that follows.
   *
   * @param queues those that the message is known to be in
   * @param facts what its method has shown
   */
  protected expectMessage(
    channel: Channel,
    request: AmqpRequest,
    queues: readonly string[],
    { risk, isRedelivered }: { risk: MessageRisk | null; isRedelivered?: boolean },
  ): void {
    this.expectContent(channel, request, ({ hash, keyHash, isPersistent }) => {
      const risks = [...(risk ? [risk] : []), ...this.session.topology.risksIn(queues, isPersistent)]
      const message: MessageFacts = (request.message = { hash })
      if (isRedelivered) message.isRedelivered = true
      if (risks.length > 0) message.risks = risks
      if (keyHash) request.keyHash = keyHash
      this.session.listener.ended(request)
    })
  }
}
