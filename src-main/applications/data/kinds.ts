/** The kinds of server whose data the lab can read. */
import { type Description, textFor } from '@shared/descriptions/description'
import { type KnownPart, knownPartsOf, partKnownAs } from '@shared/descriptions/known-parts'
import { shippedParts } from '../loading/read-system'
import { mongodbLogins, mysqlLogins, postgresqlLogins, redisLogins, type ServerStart } from './logins'
import { MongodbReader } from './mongodb'
import { MysqlReader } from './mysql'
import { binlogOptions } from './mysql-feed'
import { PostgresqlReader } from './postgresql'
import type { Reader, StoreLogin } from './reader'
import { RedisReader } from './redis'

export interface ServerKind {
  /** @param isLabs whether a data folder of the server ends with the lab */
  reader(isLabs: (folder: string) => boolean): Reader
  logins(start: ServerStart): Promise<StoreLogin[]>
  /**
   * What one server has to be started with, so that its commits can be followed. In a run that goes call by call, these
   * words end its command. A part's script finds them in `$FAULTLINE_SERVER_OPTIONS`, so none has a space. They can't
   * be added to each command, so `Reader.follow` asks the server.
   */
  options(): string[]
  /** the programs that take them */
  programs: readonly string[]
  /** what precedes the path of its data in a command or its variables; null = it takes no options */
  dataFolder: RegExp | null
}

/** By the name of the part that runs such a server. Its `knownAs` says how to recognize one. */
export const KINDS: Readonly<Record<string, ServerKind>> = {
  postgresql: {
    reader: (isLabs) => new PostgresqlReader(isLabs),
    logins: postgresqlLogins,
    options: () => ['-c', 'wal_level=logical'],
    programs: ['postgres', 'postmaster'],
    dataFolder: /(?:\s-D\s*|PGDATA=|data.directory=|--pgdata[= ])/,
  },
  mysql: {
    reader: () => new MysqlReader(),
    logins: mysqlLogins,
    options: binlogOptions,
    programs: ['mysqld', 'mariadbd', 'mysqld_safe'],
    dataFolder: /--datadir[= ]/,
  },
  mongodb: {
    reader: () => new MongodbReader(),
    logins: mongodbLogins,
    options: () => [],
    programs: [],
    dataFolder: null,
  },
  valkey: { reader: () => new RedisReader(), logins: redisLogins, options: () => [], programs: [], dataFolder: null },
}

/** A part, which may be the user's own, is known by the URL that it offers. */
export function partOffering({ offers }: Description): KnownPart | null {
  const url = offers['url']
  const scheme = (url?.kind === 'by-node' && textFor(url, '')?.split(':')[0]) || ''
  return partKnownAs(knownPartsOf(shippedParts), 'schemes', scheme)
}
