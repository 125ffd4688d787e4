/** What the tap can name by the first bytes of a connection, but can't read. */
export const UNREAD_PROTOCOLS = [
  'kafka',
  'nats',
  'mqtt',
  'memcached',
  'websocket',
  'compressed-mysql',
  'sql-server',
  'cassandra',
  'thrift',
  'fastcgi',
  'smtp',
] as const
export type UnreadProtocol = (typeof UNREAD_PROTOCOLS)[number]
