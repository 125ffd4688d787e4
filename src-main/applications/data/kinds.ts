/** The kinds of server whose data the lab can read. */
import { mysqlLogins, postgresqlLogins, redisLogins, type ServerStart } from './logins'
import { MysqlReader } from './mysql'
import { PostgresqlReader } from './postgresql'
import type { Reader, StoreLogin } from './reader'
import { RedisReader } from './redis'

export interface ServerKind {
  reader(): Reader
  logins(start: ServerStart): Promise<StoreLogin[]>
  /**
   * What the server has to be started with, so that its commits can be followed. In a run that goes call by call, these
   * words end its command. A part's script finds them in `$FAULTLINE_SERVER_OPTIONS`, so none has a space. They can't
   * be added to each command, so `Reader.follow` asks the server.
   */
  options: readonly string[]
}

/** By the name of the part that runs such a server. Its `knownAs` says how to recognize one. */
export const KINDS: Readonly<Record<string, ServerKind>> = {
  postgresql: {
    reader: () => new PostgresqlReader(),
    logins: postgresqlLogins,
    options: ['-c', 'wal_level=logical'],
  },
  mysql: {
    reader: () => new MysqlReader(),
    logins: mysqlLogins,
    options: [],
  },
  valkey: { reader: () => new RedisReader(), logins: redisLogins, options: [] },
}
