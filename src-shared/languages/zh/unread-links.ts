import type { UnreadProtocol } from '../../vocabulary/protocols'
import type * as en from '../en/unread-links'
import { listed } from './grammar'

const PROTOCOLS = {
  kafka: 'Kafka 协议',
  nats: 'NATS 协议',
  mqtt: 'MQTT 协议',
  memcached: 'memcached 协议',
  websocket: 'WebSocket 协议',
  'compressed-mysql': 'MySQL 压缩协议',
  'sql-server': 'SQL Server 协议',
  cassandra: 'Cassandra 协议',
  thrift: 'Thrift 协议',
  fastcgi: 'FastCGI 协议',
  smtp: 'SMTP 协议',
} satisfies Record<UnreadProtocol, string>

const TLS_OFF: Record<string, string> = {
  http: '用 `http://` 调用自己的服务器，第三方服务则换成预设响应',
  grpc: '让调用方和服务端都使用不加密（insecure）的凭据',
  postgresql: '在调用方设置 `sslmode=disable`',
  mysql: '在调用方设置 `tls=false` 或 `sslMode=DISABLED`（名称取决于驱动）',
  redis: '把 `rediss://` 改为 `redis://`，并使用服务器的明文端口',
  mongodb: '在调用方的 URL 中设置 `tls=false`',
  amqp: '把 `amqps://` 改为 `amqp://`，并使用消息代理的明文端口',
}

const use = (links: readonly string[], isPart: boolean): string =>
  `${listed(links)} ${isPart ? '上有部分连接' : ''}使用了`

export const unreadLinks: typeof en.unreadLinks = {
  tls: (links, isPart) => `${use(links, isPart)} TLS，实验室无法解析其中的调用。`,
  other: (links, isPart, protocol) =>
    `${use(links, isPart)}${protocol ? ` ${PROTOCOLS[protocol]}，实验室无法解析` : '实验室无法解析的协议'}。`,
  turnTlsOff: (protocol) =>
    `要解析这些调用，请${TLS_OFF[protocol ?? ''] ?? '在调用方关闭 TLS，例如改用 `http://`、`amqp://` 或 `tls=false`'}。`,
  turnCompressionOff: '要解析这些调用，请在调用方的驱动中关闭压缩。',
  instead: '网络故障在这些链路上仍然有效。要确认工作是否完成，请声明一项对其效果的检查。',
}
