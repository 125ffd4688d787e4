/** What the tap remembers about one channel. Publishes and deliveries are numbered for each channel, from 1. */
import type { Outcome, Request } from '../protocol'
import { Transactions } from '../transactions'
import type { Fields } from './frames'
import type { Method } from './methods'

export interface AmqpRequest extends Request {
  channel: number
  method?: Method
  /** its number as the client knows it: of a delivery, or of a publish that is to be confirmed */
  tag?: number
  /** of a poll: for whom it fetches the message */
  consumer?: Consumer
  /** what the broker has said when it returned the message, which it does before it confirms */
  returned?: Outcome
  /** Takes note of the broker's consent. @param reply absent = the client has asked for none */
  granted?(reply?: Fields): void
}

export interface Consumer {
  queue: string
  isAutoAck: boolean
}

/** Deliveries may still be on their way after a cancel that asks for no reply, so the latest consumers are kept. */
const CANCELED_MAX = 100

export class Channel {
  mode: 'plain' | 'confirms' | 'transactions' = 'plain'
  /** the methods that wait for their replies, oldest first */
  readonly asked: AmqpRequest[] = []
  /** both by the broker's number, oldest first */
  readonly unconfirmed = new Map<number, AmqpRequest>()
  readonly unacknowledged = new Map<number, AmqpRequest>()
  /** by consumer tag */
  readonly consumers = new Map<string, Consumer>()
  /** the tags of those that are canceled, oldest first */
  private readonly canceled = new Set<string>()
  readonly transactions = new Transactions()
  /** the client's publishes since it asked for confirms, and those of them that a fault has kept from the broker */
  published = 0
  refused = 0
  /** the open transaction has a publish or an acknowledgement */
  hasChanges = false
  /** an empty name stands for this queue */
  lastQueue = ''

  constructor(readonly number: number) {}

  consume(tag: string, consumer: Consumer): void {
    this.consumers.set(tag, consumer)
    this.canceled.delete(tag)
  }

  cancel(tag: string): void {
    const [oldest] = this.canceled.add(tag)
    if (this.canceled.size > CANCELED_MAX) for (const known of [this.canceled, this.consumers]) known.delete(oldest!)
  }

  /** Takes out the calls of the client that wait, and returns them. */
  takeWaiting(): AmqpRequest[] {
    return [...takeSettled(this.unconfirmed, 0, true), ...this.asked.splice(0)]
  }
}

/** Takes out the messages that an ack or a nack covers, and returns them. With `isMultiple`, 0 stands for all. */
export function takeSettled(open: Map<number, AmqpRequest>, tag: number, isMultiple: boolean): AmqpRequest[] {
  const settled: AmqpRequest[] = []
  for (const number of isMultiple ? open.keys() : [tag]) {
    const request = open.get(number)
    if (!request || (tag > 0 && number > tag)) break
    settled.push(request)
    open.delete(number)
  }
  return settled
}
