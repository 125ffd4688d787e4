/** The protocols whose calls the tap can read, and the errors that it can make in those of databases. */

export const DATABASE_PROTOCOLS = ['postgresql', 'mysql', 'redis'] as const
export const PROTOCOLS = ['http', ...DATABASE_PROTOCOLS] as const
export type ProtocolName = (typeof PROTOCOLS)[number]

export const PROTOCOL_NAMES: Record<ProtocolName, string> = {
  http: 'HTTP',
  postgresql: 'PostgreSQL',
  mysql: 'MySQL',
  redis: 'Redis',
}

/** What a service says that it speaks. With `tcp`, the tap recognizes the protocol of each connection by its first bytes. */
export const SPEAKS = [...PROTOCOLS, 'tcp'] as const
export type Speaks = (typeof SPEAKS)[number]

/** Each protocol has its own code for these. `too-many-connections` refuses a login, and the others fail a statement. */
export const DATABASE_ERRORS = [
  'deadlock',
  'serialization',
  'timeout',
  'read-only',
  'disk-full',
  'shutdown',
  'too-many-connections',
] as const
export type DatabaseError = (typeof DATABASE_ERRORS)[number]

/** The errors that each kind of database has. Redis takes no locks. */
export const ERRORS_OF: Record<(typeof DATABASE_PROTOCOLS)[number], readonly DatabaseError[]> = {
  postgresql: DATABASE_ERRORS,
  mysql: DATABASE_ERRORS,
  redis: ['read-only', 'disk-full', 'shutdown', 'too-many-connections'],
}
