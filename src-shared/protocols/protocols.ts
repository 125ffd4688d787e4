/**
 * The protocols whose calls the tap can read, and what each declares about itself. Code above the tap asks for one of
 * these traits, or reads the record of a call. It never compares the name of a protocol.
 */
import { codeOfStatus } from './grpc'

export const PROTOCOLS = ['http', 'grpc', 'postgresql', 'mysql', 'redis', 'mongodb', 'amqp'] as const
export type ProtocolName = (typeof PROTOCOLS)[number]

/** What a service says that it speaks. With `tcp`, the tap recognizes the protocol of each connection by its first bytes. */
export const SPEAKS = [...PROTOCOLS, 'tcp'] as const
export type Speaks = (typeof SPEAKS)[number]

/**
 * - `read`: it asks for data. So does a `SELECT` that calls a function, whatever that does.
 * - `write`: it asks for a change.
 * - `opaque`: the protocol doesn't say which of the two it is, as with gRPC. Only its effects do.
 * - `transaction`: it begins or ends one.
 * - `housekeeping`: it works only on the connection or the server, as a login, a ping or a setting does.
 * - `delivery`: it hands the caller work as soon as there is some, so its duration says nothing about the service.
 */
export type CallKind = 'read' | 'write' | 'opaque' | 'transaction' | 'housekeeping' | 'delivery'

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

/** A broker refuses a publish, reads no more from its publisher as under a memory alarm, or closes the connection. */
export const BROKER_ERRORS = ['nack', 'blocked', 'shutdown'] as const
export type BrokerError = (typeof BROKER_ERRORS)[number]

export interface ProtocolTraits {
  /** its name in a sentence */
  title: string
  /** The called service is an application, which may call others for a call. Otherwise it is a store. */
  callsApplication: boolean
  /** It calls an application, but stores speak it too, as etcd does. So the called service may keep data. */
  isSpokenByStores: boolean
  /** how a call is named, and so which parameter of a fault chooses it: `POST /charges`, or `DELETE FROM jobs` */
  namedBy: 'route' | 'statement' | null
  /** Each answer has a `status` as in HTTP, and a fault can make one up. Otherwise an error has a code in `error`. */
  hasStatuses: boolean
  /** Its statuses are the codes of gRPC, so people know them by name: `UNAVAILABLE`, not 503. */
  namesStatuses: boolean
  /** A caller sends nothing but calls. With a database, it also logs in, prepares statements and says goodbye. */
  sendsOnlyCalls: boolean
  /** Each call can say how long its caller will wait. One that doesn't has no deadline. */
  statesDeadlines: boolean
  /** Clients commonly set a timeout for each call, so the wait of one call says nothing about another. */
  timesEachCall: boolean
  /** Pings still pass while one call of a connection gets no answer, so keepalive notices only a dead connection. */
  pingsBesideCalls: boolean
  /** A caller gives up a call without closing its connection. */
  cancelsCalls: boolean
  /** A client may hold a call back until it has a connection, as with `wait-for-ready` or server selection. */
  waitsForServer: boolean
  hasTransactions: boolean
  /** what the store keeps its data in */
  dataIn: 'tables' | 'documents' | 'keys' | 'queues' | null
  /** The called service begins calls too, as a broker does with its deliveries. */
  pushes: boolean
  /** the errors that the faults `database-error` and `broker-error` can make */
  errors: readonly DatabaseError[]
  brokerErrors: readonly BrokerError[]
  /** the one of these faults that makes `transientError` */
  errorFault: 'database-error' | 'broker-error'
  /** an error that fails ordinary statements, but no `ROLLBACK`, and leaves the connection open */
  transientError: DatabaseError | BrokerError | null
  /**
   * The codes with which the service says that it could not do its work. Others, such as a duplicate key, a wrong
   * password or the refusal of `HELLO` by an old Redis, are its answer.
   */
  failures: RegExp | null
  /** the names of the writes that leave the same state if they are applied twice */
  idempotent: RegExp | null
  /** the call with which a caller closes its connection; null = it does that without a call */
  goodbye: string | null
  /** the option of a URL that keeps a client from moving on to the addresses that the server advertises */
  directOption: string | null
}

/** Nothing is known about data that the tap can't read. */
const UNREAD: ProtocolTraits = {
  title: 'TCP',
  callsApplication: false,
  isSpokenByStores: false,
  namedBy: null,
  hasStatuses: false,
  namesStatuses: false,
  sendsOnlyCalls: false,
  statesDeadlines: false,
  timesEachCall: false,
  pingsBesideCalls: false,
  cancelsCalls: false,
  waitsForServer: false,
  hasTransactions: false,
  dataIn: null,
  pushes: false,
  errorFault: 'database-error',
  errors: [],
  brokerErrors: [],
  transientError: null,
  failures: null,
  idempotent: null,
  goodbye: null,
  directOption: null,
}

const SQL: ProtocolTraits = {
  ...UNREAD,
  namedBy: 'statement',
  hasTransactions: true,
  dataIn: 'tables',
  errors: DATABASE_ERRORS,
  transientError: 'deadlock',
  idempotent: /^DELETE /i,
}

const anyOf = (codes: readonly (number | string)[]): RegExp => new RegExp(`^(?:${codes.join('|')})$`)

const TRAITS: Record<Speaks, ProtocolTraits> = {
  http: {
    ...UNREAD,
    title: 'HTTP',
    timesEachCall: true,
    callsApplication: true,
    namedBy: 'route',
    hasStatuses: true,
    sendsOnlyCalls: true,
    idempotent: /^(?:PUT|DELETE) /, // RFC 9110, 9.2.2
  },
  grpc: {
    ...UNREAD,
    title: 'gRPC',
    timesEachCall: true,
    statesDeadlines: true,
    pingsBesideCalls: true,
    cancelsCalls: true,
    isSpokenByStores: true,
    waitsForServer: true,
    callsApplication: true,
    namedBy: 'route',
    hasStatuses: true,
    namesStatuses: true,
    sendsOnlyCalls: true,
  },
  postgresql: {
    ...SQL,
    title: 'PostgreSQL',
    // the classes of connections, rollbacks, resources, operators, the system and internal errors; read-only; a lock
    failures: /^(?:08|40|53|57|58|XX)|^(?:25006|55P03)$/,
  },
  mysql: {
    ...SQL,
    title: 'MySQL',
    failures: anyOf([
      ...[1021, 1030, 1037, 1038, 1041, 1114, 1180], // disk, memory, the storage engine
      ...[1040, 1129, 1135, 1203, 1226, 1461, 1637], // limits of connections, statements and transactions
      ...[1047, 1053, 1927, 3169], // a Galera node that isn't ready, a shutdown, a killed connection
      ...[1020, 1205, 1206, 1213, 1613, 1614, 3101, 3572], // locks and conflicts
      ...[1290, 1792, 1836], // read-only
      ...[1317, 1969, 3024], // interrupted, or timed out in MariaDB or MySQL
    ]),
  },
  redis: {
    ...UNREAD,
    title: 'Redis',
    namedBy: 'statement',
    hasTransactions: true,
    dataIn: 'keys',
    // Redis takes no locks.
    errors: ['read-only', 'disk-full', 'shutdown', 'too-many-connections'],
    transientError: 'shutdown',
    failures: /^(?:READONLY|OOM|MISCONF|LOADING|BUSY|MASTERDOWN|CLUSTERDOWN|TRYAGAIN|NOREPLICAS|MAXCLIENTS)$/,
    idempotent: /^(?:[MH]?SET|HMSET|P?SETEX|[SZ]ADD|H?DEL|UNLINK|[SZ]REM|P?EXPIRE(?:AT)?)\b/,
    goodbye: 'QUIT',
  },
  mongodb: {
    ...UNREAD,
    title: 'MongoDB',
    timesEachCall: true,
    waitsForServer: true,
    namedBy: 'statement',
    hasTransactions: true,
    dataIn: 'documents',
    errors: DATABASE_ERRORS,
    // A conflict fails only a write in a transaction, and drivers hide the first `shutdown` by a retry of their own.
    transientError: 'timeout',
    failures: anyOf([
      ...[1, 146, 14031], // an internal error, memory, disk
      ...[6, 7, 89, 9001], // the network behind a router
      ...[91, 189, 10107, 11600, 11602, 13435, 13436], // a shutdown, or no primary
      ...[24, 112, 251], // locks, conflicts, and a transaction that the server has aborted
      ...[50, 64, 134, 262, 11601], // interrupted, or timed out, also while waiting for a majority
      'MAXCONNS',
    ]),
    idempotent: /^(?:delete|createIndexes) /,
    directOption: 'directConnection=true',
  },
  amqp: {
    ...UNREAD,
    title: 'AMQP',
    timesEachCall: true,
    namedBy: 'statement',
    hasTransactions: true,
    dataIn: 'queues',
    pushes: true,
    errorFault: 'broker-error',
    brokerErrors: BROKER_ERRORS,
    transientError: 'nack',
    failures: /^(?:NACK|CONNECTION_FORCED|RESOURCE_ERROR|INTERNAL_ERROR)$/,
    goodbye: 'connection.close',
  },
  tcp: UNREAD,
}

/** Returns the traits of a protocol. One that is not known has none. */
export const traitsOf = (protocol: Speaks | null | undefined): ProtocolTraits => TRAITS[protocol ?? 'tcp']

/** Returns a status as the users of a protocol know it: `503`, or `UNAVAILABLE`. */
export const statusName = (protocol: Speaks | null | undefined, status: number): string =>
  traitsOf(protocol).namesStatuses ? codeOfStatus(status) : String(status)

export const protocolsWith = (hasTrait: (traits: ProtocolTraits) => boolean): ProtocolName[] =>
  PROTOCOLS.filter((protocol) => hasTrait(TRAITS[protocol]))
