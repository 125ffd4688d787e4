/** Reads what a client sends: its publishes, its acknowledgements, and the methods to which the broker replies. */
import { LOGIN, type Outcome } from '../protocol'
import { type AmqpRequest, type Channel, takeSettled } from './channel'
import { declarationOf } from './declarations'
import { entryOf, type Fields } from './frames'
import { type Method, REJECTED, REQUEUED } from './methods'
import { nameOf } from './names'
import { Sender } from './session'
import { Topology } from './topology'

export class ClientSender extends Sender {
  /** The login lasts from the greeting until the broker has opened the virtual host. */
  greeted(): void {
    this.ask(this.session.channel(0), { ...LOGIN, method: 'connection.open' })
  }

  protected read(method: Method, channel: Channel, fields: Fields): void {
    const { session } = this
    switch (method) {
      case 'basic.publish':
        return this.publish(channel, fields)
      case 'basic.ack':
      case 'basic.nack':
      case 'basic.reject':
        return this.acknowledge(method, channel, fields)
      case 'basic.get':
        return this.poll(channel, fields)
      case 'basic.recover':
      case 'basic.recover-async':
        this.settle(takeSettled(channel.unacknowledged, 0, true), { error: REQUEUED })
        return this.ask(channel, { method, isOneWay: method === 'basic.recover-async' })
      case 'tx.commit':
      case 'tx.rollback':
        return this.endTransaction(method, channel)
      case 'connection.start-ok':
        session.hearsOfBlocks = entryOf(fields.table(), 'connection.blocked')?.[1] === 1
        return
      case 'connection.tune-ok':
        fields.short() // the limits of channels and of frames
        fields.long()
        session.hasHeartbeats = fields.short() > 0
        return
      case 'connection.open':
        session.topology = Topology.of(session.broker, fields.text())
        return
      case 'channel.close-ok':
      case 'connection.close-ok':
        return session.forget(channel, 'cut')
      default: {
        const declaration = declarationOf(method, channel, fields, session)
        if (declaration) this.ask(channel, { method, ...declaration })
      }
    }
  }

  private publish(channel: Channel, fields: Fields): void {
    const { number, mode } = channel
    fields.short()
    const [exchange, key] = [fields.text(), fields.text()]
    const request: AmqpRequest = {
      name: nameOf('PUBLISH', exchange, key),
      kind: 'write',
      isChanging: true,
      isOneWay: mode !== 'confirms',
      channel: number,
      method: 'basic.publish',
    }
    if (mode === 'confirms') channel.unconfirmed.set((request.tag = ++channel.published) - channel.refused, request)
    channel.hasChanges = true
    const transaction = channel.transactions.enter(undefined, mode === 'transactions')
    this.session.listener.began(request, { stream: number, transaction })
    const queues = this.session.topology.route(exchange, key)
    this.expectMessage(channel, request, queues, { risk: mode === 'plain' ? 'no-confirms' : null })
  }

  private acknowledge(method: Method, channel: Channel, fields: Fields): void {
    const [tag, bits] = [fields.longLong(), fields.octet()]
    const isMultiple = method !== 'basic.reject' && (bits & 1) !== 0
    const isRequeued = (bits & (method === 'basic.reject' ? 1 : 2)) !== 0
    const outcome = method === 'basic.ack' ? {} : { error: isRequeued ? REQUEUED : REJECTED }
    channel.hasChanges = true
    this.settle(takeSettled(channel.unacknowledged, tag, isMultiple), outcome)
  }

  private settle(deliveries: readonly AmqpRequest[], outcome: Outcome): void {
    this.session.listener.answered(deliveries.map((delivery) => [delivery, outcome]))
  }

  /** The message that a poll finds is a delivery of its own, so it is acknowledged like any other. */
  private poll(channel: Channel, fields: Fields): void {
    fields.short()
    const consumer = { queue: fields.text() || channel.lastQueue, isAutoAck: (fields.octet() & 1) !== 0 }
    this.ask(channel, { method: 'basic.get', name: nameOf('GET', consumer.queue), kind: 'read', consumer })
  }

  private endTransaction(method: Method, channel: Channel): void {
    const transactionStep = method === 'tx.commit' ? 'commit' : 'rollback'
    const isChanging = transactionStep === 'commit' && channel.hasChanges
    channel.hasChanges = false
    const transaction = channel.transactions.enter(transactionStep, true)
    this.ask(channel, { method, kind: 'transaction', transactionStep, isChanging }, transaction)
  }

  /** Reports a call that consists of one frame. Unless the facts say otherwise, it is housekeeping. */
  private ask(channel: Channel, facts: Partial<AmqpRequest> & { method: Method }, transaction?: number): void {
    const { number } = channel
    const request: AmqpRequest = {
      name: facts.method,
      kind: 'housekeeping',
      isChanging: false,
      channel: number,
      ...facts,
    }
    if (request.isOneWay) request.granted?.()
    else channel.asked.push(request)
    this.session.listener.began(request, { ...(number > 0 && { stream: number }), transaction })
    this.session.listener.ended(request)
  }
}
