/** Reads what a broker sends: its deliveries, its confirms, its replies and its errors. */
import { type AmqpRequest, type Channel, type Consumer, takeSettled } from './channel'
import type { Fields } from './frames'
import { errorOf, type Method, NACK, settling } from './methods'
import { nameOf } from './names'
import { Sender } from './session'

const UNKNOWN: Consumer = { queue: '', isAutoAck: true }

export class BrokerSender extends Sender {
  protected read(method: Method, channel: Channel, fields: Fields): void {
    switch (method) {
      case 'basic.deliver':
        return this.deliver(channel, channel.consumers.get(fields.text()) ?? UNKNOWN, fields)
      case 'basic.ack':
      case 'basic.nack':
        return this.confirm(method, channel, fields)
      case 'basic.cancel':
        return channel.cancel(fields.text())
      case 'basic.return':
        return this.return(channel, fields)
      case 'basic.get-ok':
        this.deliver(channel, channel.asked[0]?.consumer ?? UNKNOWN, fields)
        return this.reply(method, channel, fields)
      case 'channel.close':
      case 'connection.close':
        return this.fail(method, channel, errorOf(fields.short()))
      case 'channel.close-ok':
      case 'connection.close-ok':
        this.reply(method, channel, fields)
        return this.session.forget(channel, 'given-up')
      default:
        return this.reply(method, channel, fields)
    }
  }

  private deliver(channel: Channel, { queue, isAutoAck }: Consumer, fields: Fields): void {
    const [tag, isRedelivered] = [fields.longLong(), (fields.octet() & 1) !== 0]
    const request: AmqpRequest = {
      name: nameOf('DELIVER', queue),
      kind: 'delivery',
      isChanging: false,
      isPushed: true,
      isOneWay: isAutoAck,
      channel: channel.number,
      tag,
    }
    if (!isAutoAck) channel.unacknowledged.set(tag, request)
    this.session.listener.began(request, { stream: channel.number })
    this.expectMessage(channel, request, [queue], { risk: isAutoAck && queue ? 'auto-ack' : null, isRedelivered })
  }

  /** After a refusal, each publish gets a confirm of its own: one for a range would cover the refused publish too. */
  private confirm(method: Method, channel: Channel, fields: Fields): void {
    const { listener } = this.session
    const publishes = takeSettled(channel.unconfirmed, fields.longLong(), (fields.octet() & 1) !== 0)
    if (channel.refused > 0)
      listener.replace(Buffer.concat(publishes.map(({ tag }) => settling(channel.number, method, tag!))))
    listener.answered(publishes.map((one) => [one, method === 'basic.nack' ? { error: NACK } : (one.returned ?? {})]))
  }

  /** A returned message has no number, so its name and its content tell which publish it is. */
  private return(channel: Channel, fields: Fields): void {
    const error = errorOf(fields.short())
    fields.text()
    const [exchange, key] = [fields.text(), fields.text()]
    const name = nameOf('PUBLISH', exchange, key)
    this.expectContent(channel, null, ({ hash }) => {
      const isIt = (one: AmqpRequest): boolean => one.name === name && one.message?.hash === hash && !one.returned
      for (const publish of channel.unconfirmed.values()) if (isIt(publish)) return void (publish.returned = { error })
      this.session.listener.complained(nameOf('basic.return', exchange, key), error, channel.number)
    })
  }

  private reply(method: Method, { asked }: Channel, fields: Fields): void {
    const isEmpty = method === 'basic.get-empty'
    // A broker that closes a channel drops the methods before the close.
    const at = asked.findIndex((request) => `${request.method}-${isEmpty ? 'empty' : 'ok'}` === method)
    if (at < 0) return
    const [request] = asked.splice(at, 1) as [AmqpRequest]
    request.granted?.(fields)
    this.session.listener.answered([[request, isEmpty ? { isEmpty } : {}]])
  }

  /** The error is the answer to all calls that wait, as it is in a client's library. */
  private fail(method: Method, closed: Channel, error: string): void {
    const { session } = this
    const channels = session.closingWith(closed)
    const waiting = channels.flatMap((channel) => channel.takeWaiting())
    if (waiting.length === 0) session.listener.complained(method, error, closed.number || undefined)
    session.listener.answered(waiting.map((request) => [request, { error }]))
    for (const { unacknowledged } of channels) session.listener.dropped(takeSettled(unacknowledged, 0, true), 'cut')
  }
}
