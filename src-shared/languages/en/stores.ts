/** Why the engine could not read the data of a service, or only a part of it. Each text follows the name of what is meant. */
import { plural } from './grammar'
import { duration } from './numbers'

export const stores = {
  store: {
    notOurs: 'Faultline didn’t start this service, so it doesn’t read its data',
    otherKind: (product: string) => `Faultline can’t read the data of ${product}`,
    unknownKind: 'Faultline doesn’t recognize this service as PostgreSQL, MySQL, MongoDB or Redis',
    replicas: 'it has several replicas, and none of them is known to have all data',
    replica: 'it is a replica, which may lag behind its primary',
    noLeader: 'none of its nodes is the primary',
    notRunning: (node: string) => `${node} is not running`,
    late: (ms: number) => `it didn’t answer within ${duration(ms)}`,
    failed: (reason: string) => `it could not be read: ${reason}`,
    refusedLogin: 'it has refused each account that its variables and its command name',
    oldMongodb: (version: string) =>
      `Faultline reads the data of MongoDB ${version} and later, and this server is older`,
    manyDatabases: (most: number) => `it has more than ${plural(most, 'database')}`,
    manyTables: (most: number) => `it has more than ${plural(most, 'table')}`,
    manyKeys: (most: number) => `it has more than ${plural(most, 'key')}`,
    manyWrites: (most: number) => `it has committed more than ${plural(most, 'write')} between two readings`,
    gap: 'Faultline had no connection to it for a while, and has missed what it committed in that time',
    closed: 'the run has ended',
  },
  table: {
    newest: 'it is large, so only its newest rows are compared',
    counted: 'it is large, so its rows are only counted',
    tooLarge: 'it is too large to be counted, and has no auto-increment key',
    locked: 'another session has locked it',
    forbidden: 'Faultline’s account may not read all of its rows',
    otherDatabases:
      'Faultline’s account sees only its own databases, since the root password is unknown or was refused',
    truncated: 'it was emptied with TRUNCATE, which doesn’t name the rows',
    restructured: 'it was dropped or renamed, or its partitions have changed',
    hugeTransaction: 'too much was written at once, so its changes are only counted',
    noOldValues: 'the server has not logged its old values, so its changes are only counted',
    cascade: 'a foreign key may have removed or changed its rows, which the binlog doesn’t show',
    statement: 'the binlog has a statement such as DROP TABLE, and not the rows that it has changed',
    remote: 'its rows are on another server',
  },
  sqlite: {
    elsewhere: 'its SQLite database is not in the folder that Faultline gives it as ${dir}, so it is not read',
    tooLarge: (megabytes: number) => `its SQLite database has more than ${megabytes} MB`,
    busy: 'its SQLite database was being written during each attempt to copy it',
    noQueries:
      'statements run only in PostgreSQL, MySQL, MongoDB and Redis. For other data, use a request or a command',
  },
  /** beside the statement of a check, in the question about trust */
  disclosed: (store: string) => `runs in the database ${store}`,
  query: {
    noStore: (name: string) => `${name} is not a database of this system`,
    failed: (reason: string) => `the statement has failed: ${reason}`,
    notSelect: 'the statement of a check has to begin with SELECT, WITH or SHOW',
    writes: (command: string) => `${command} is not a command of Redis that only reads`,
    notMongodb:
      'a query of MongoDB has the form db.orders.find({ … }), with find, findOne, countDocuments, distinct or aggregate, and has only literal values',
    onlyValues: 'a placeholder can stand only for a value, not for a name or within a /pattern/',
    notOfType: (type: string) => `the statement has failed: ${type}(…) can’t convert its value`,
    noOptions: (method: string) => `a check can’t pass options to ${method}`,
    refusedOperator: (operator: string) => `a check can’t use ${operator}, which writes or runs JavaScript`,
    severalDatabases: (collection: string, one: string) =>
      `several databases have the collection ${collection}. Name one, as in db.getSiblingDB("${one}").${collection}`,
  },
  command: {
    late: (ms: number) => `the command didn’t end within ${duration(ms)}`,
    killed: (signal: string) => `the command was ended by ${signal}`,
    failed: (reason: string) => `the command could not be started: ${reason}`,
    inScript: (name: string) =>
      `the value of \${${name}} has characters that the shell would interpret. Pass it as an argument: sh -c '… "$0"' \${${name}}`,
  },
}
