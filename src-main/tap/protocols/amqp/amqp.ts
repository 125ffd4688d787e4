/** AMQP 0-9-1 without TLS, and the errors of a broker. */
import { type BrokerError, traitsOf } from '@shared/protocols/protocols'
import type { Failure, TwoWayProtocol } from '../two-way'
import { BrokerSender } from './broker'
import type { AmqpRequest } from './channel'
import { ClientSender } from './client'
import { FRAME, frameOf, FrameReader, isGreeting, shortText, unsigned } from './frames'
import { errorOf, methodFrame, NACK, settling } from './methods'
import { Session } from './session'

export const amqp: TwoWayProtocol<AmqpRequest> = {
  name: 'amqp',
  traits: traitsOf('amqp'),
  opener: 'caller',
  waitsOnlyInCalls: true,
  recognizes: isGreeting,

  openTwoWay(listener, service) {
    const session = new Session(listener, service)
    const broker = new BrokerSender(session)
    const fromService = new FrameReader(broker)
    return {
      fromCaller: new FrameReader(new ClientSender(session)),
      fromService,
      get canInsert() {
        return fromService.state === 'idle' && !broker.isInContent
      },
      get isRenumbering() {
        return session.isRenumbering
      },
      forget: () => session.channels.clear(),
      closed: () => session.topology.release(session),
      failure: (request, error) => ('broker' in error ? failureOf(session, request, error.broker) : null),
      acknowledgement: ({ channel, tag }, isRequeued) =>
        isRequeued ? settling(channel, 'basic.reject', tag!, 1) : settling(channel, 'basic.ack', tag!),
    }
  },
}

const FORCED = 320
const NOTHING = Buffer.alloc(0)
const HEARTBEAT = frameOf(FRAME.heartbeat, 0)
// The texts are those that RabbitMQ sends, because applications log them.
const BLOCKED = methodFrame(0, 'connection.blocked', shortText('low on memory'))
const UNBLOCKED = methodFrame(0, 'connection.unblocked')
const SHUTDOWN = methodFrame(
  0,
  'connection.close',
  unsigned(FORCED, 2),
  shortText("CONNECTION_FORCED - broker forced connection closure with reason 'shutdown'"),
  unsigned(0, 4),
)

function failureOf(session: Session, request: AmqpRequest, error: BrokerError): Failure | null {
  if (error === 'shutdown')
    return request.kind === 'housekeeping' ? null : { kind: 'shutdown', code: errorOf(FORCED), notice: SHUTDOWN }
  if (request.method !== 'basic.publish') return null
  if (error === 'blocked') {
    const [notice, release] = session.hearsOfBlocks ? [BLOCKED, UNBLOCKED] : [NOTHING, NOTHING]
    return { kind: 'block', notice, release, keepAlive: session.hasHeartbeats ? HEARTBEAT : NOTHING }
  }
  const channel = session.channel(request.channel)
  // In a transaction, a broker would fail the commit and close the channel.
  if (channel.mode === 'transactions') return null
  const take = (): Buffer | null => {
    // Without confirms, a full queue drops the message and tells nobody.
    if (request.tag === undefined) return null
    channel.unconfirmed.delete(request.tag - channel.refused++)
    session.isRenumbering = true
    return settling(channel.number, 'basic.nack', request.tag)
  }
  return { kind: 'refusal', code: NACK, take }
}
