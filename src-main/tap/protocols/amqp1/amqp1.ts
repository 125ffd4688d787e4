/** AMQP 1.0 without TLS. Its records are those of 0-9-1. */
import { amqp } from '../amqp/amqp'
import type { Shutdown, TwoWayProtocol } from '../two-way'
import { frameOf, FrameReader, isHeader } from './frames'
import { Peer } from './peer'
import { type Amqp1Request, Connection } from './session'
import { listOf, symbol } from './values'

const SHUTDOWN: Shutdown = {
  kind: 'shutdown',
  code: 'CONNECTION_FORCED',
  notice: frameOf(0, listOf('close', listOf('error', symbol('amqp:connection:forced'), 'shutdown'))),
}
/** Unlike `released`, this makes every broker mark the message as redelivered. */
const FAILED = listOf('modified', true)

export const amqp1: TwoWayProtocol<Amqp1Request> = {
  name: amqp.name,
  traits: amqp.traits,
  opener: 'caller',
  waitsOnlyInCalls: true,
  recognizes: isHeader,

  openTwoWay(listener, service) {
    const connection = new Connection(listener, service)
    const fromService = new FrameReader(new Peer(connection, 'broker'))
    return {
      fromCaller: new FrameReader(new Peer(connection, 'client')),
      fromService,
      get canInsert() {
        return fromService.state === 'idle'
      },
      isRenumbering: false,
      forget: () => Object.values(connection.sessions).forEach((sessions) => sessions.clear()),
      closed: () => undefined,
      // A refusal or a block would have to rewrite the ids, the windows and the credit of all later frames.
      failure: ({ kind }, error) =>
        'broker' in error && error.broker === 'shutdown' && kind !== 'housekeeping' ? SHUTDOWN : null,
      acknowledgement({ id, disposition }, isRequeued) {
        const { channel, isSettled } = disposition!
        const state = isRequeued ? FAILED : listOf('accepted')
        return frameOf(channel, listOf('disposition', true, id!, null, isSettled, state))
      },
    }
  },
}
