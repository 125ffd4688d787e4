/** What a link carries whose calls the lab can't read, and the step that helps. */
import type { UnreadProtocol } from '../../vocabulary/protocols'
import { listed } from './grammar'

const PROTOCOLS = {
  kafka: 'Kafka’s protocol',
  nats: 'the protocol of NATS',
  mqtt: 'MQTT',
  memcached: 'memcached’s protocol',
  websocket: 'WebSocket',
  'compressed-mysql': 'MySQL’s compression',
  'sql-server': 'SQL Server’s protocol',
  cassandra: 'Cassandra’s protocol',
  thrift: 'Thrift',
  fastcgi: 'FastCGI',
  smtp: 'SMTP',
} satisfies Record<UnreadProtocol, string>

const TLS_OFF: Record<string, string> = {
  http: 'call a server of your own with `http://`, and replace a third party with canned answers',
  grpc: 'use insecure credentials in the caller and in the server',
  postgresql: 'set `sslmode=disable` in the caller',
  mysql: 'set `tls=false` or `sslMode=DISABLED` in the caller, as its driver names it',
  redis: 'use `redis://` in place of `rediss://`, with the server’s plain port',
  mongodb: 'set `tls=false` in the caller’s URL',
  amqp: 'use `amqp://` in place of `amqps://`, with the broker’s plain port',
}

/** @param isPart the links also have calls that were read */
const use = (links: readonly string[], isPart: boolean): string =>
  isPart ? `Some connections on ${listed(links)} use` : `${listed(links)} ${links.length === 1 ? 'uses' : 'use'}`

export const unreadLinks = {
  tls: (links: readonly string[], isPart: boolean) => `${use(links, isPart)} TLS, in which the lab can’t read calls.`,
  /** @param protocol null = it was not recognized */
  other: (links: readonly string[], isPart: boolean, protocol: UnreadProtocol | null) =>
    `${use(links, isPart)} ${protocol ? `${PROTOCOLS[protocol]}, which` : 'a protocol that'} the lab can’t read.`,
  /** @param protocol inside TLS; null = it is not known */
  turnTlsOff: (protocol: string | null) =>
    `To make them readable, ${TLS_OFF[protocol ?? ''] ?? 'turn TLS off in the caller, for example with `http://`, `amqp://` or `tls=false`'}.`,
  turnCompressionOff: 'To make the calls readable, turn compression off in the caller’s driver.',
  instead: 'Network faults still work there. To see whether the work gets done, declare a check of its effect.',
}
