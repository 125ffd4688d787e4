/** Reads the methods with which a client sets up channels, queues, exchanges and consumers. */
import type { AmqpRequest, Channel } from './channel'
import { entryOf, type Fields } from './frames'
import type { Method } from './methods'
import { nameOf } from './names'
import type { Session } from './session'
import type { Binding, Queue } from './topology'

type Declaration = Partial<Pick<AmqpRequest, 'name' | 'kind' | 'isChanging' | 'isOneWay' | 'granted'>>

/** Returns what is special about the call of a method; null = the method is no call. */
export function declarationOf(method: Method, channel: Channel, fields: Fields, session: Session): Declaration | null {
  const { topology } = session
  const firstName = (): string => (fields.short(), fields.text())
  const queueName = (): string => firstName() || channel.lastQueue
  /** Returns the flags of the next octet, lowest first. The last one that a method has is mostly `no-wait`. */
  const flags = (): boolean[] => {
    const bits = fields.octet()
    return [1, 2, 4, 8, 16].map((bit) => (bits & bit) !== 0)
  }
  const call = (name: string, isOneWay = false, granted?: Declaration['granted']): Declaration => ({
    name: nameOf(method, name),
    isOneWay,
    ...(granted && { granted }),
  })

  switch (method) {
    case 'queue.declare': {
      const name = firstName()
      const [isPassive, isDurable, isExclusive, , noWait] = flags()
      // The value is a long string: its type, four bytes for its length, and its text.
      const type = entryOf(fields.table(), 'x-queue-type')?.toString('latin1', 5, 11)
      const queue: Queue = { isDurable: isDurable! && !isExclusive, storesAll: type === 'quorum' || type === 'stream' }
      if (isExclusive) queue.owner = session
      channel.lastQueue = name || channel.lastQueue
      return call(name, noWait, (reply) => {
        if (name === '' && reply) channel.lastQueue = reply.text()
        if (!isPassive) topology.declareQueue(name || channel.lastQueue, queue)
      })
    }
    case 'exchange.declare': {
      const [name, type] = [firstName(), fields.text()]
      const [isPassive, , , , noWait] = flags()
      return call(name, noWait, () => isPassive || topology.declareExchange(name, type))
    }
    case 'queue.bind':
    case 'queue.unbind':
    case 'exchange.bind':
    case 'exchange.unbind': {
      const [to, verb] = method.split('.') as [Binding['to'], 'bind' | 'unbind']
      const [name, exchange, key] = [to === 'queue' ? queueName() : firstName(), fields.text(), fields.text()]
      const noWait = method !== 'queue.unbind' && flags()[0]
      return call(name, noWait, () => topology[verb](exchange, { to, name, key }))
    }
    case 'queue.delete': {
      const name = queueName()
      return call(name, flags()[2], () => topology.delete('queue', name))
    }
    case 'exchange.delete': {
      const name = firstName()
      return call(name, flags()[1], () => topology.delete('exchange', name))
    }
    case 'queue.purge':
      return { ...call(queueName(), flags()[0]), kind: 'write', isChanging: true }
    case 'basic.consume': {
      const [queue, tag] = [queueName(), fields.text()]
      const [, isAutoAck, , noWait] = flags()
      return call(queue, noWait, (reply) => channel.consume(reply?.text() ?? tag, { queue, isAutoAck: isAutoAck! }))
    }
    case 'basic.cancel': {
      const tag = fields.text()
      return call('', flags()[0], () => channel.cancel(tag))
    }
    case 'confirm.select':
      channel.mode = 'confirms'
      return call('', flags()[0])
    case 'tx.select':
      channel.mode = 'transactions'
      channel.hasChanges = false
      return {}
    case 'basic.qos':
    case 'channel.open':
    case 'channel.close':
    case 'connection.close':
      return {}
    default:
      return null
  }
}
