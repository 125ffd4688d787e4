/** The protocols whose calls the tap reads. On other connections it sees only bytes. */
import { type Speaks, traitsOf } from '@shared/protocols/protocols'
import { amqp } from './amqp/amqp'
import { amqp1 } from './amqp1/amqp1'
import { http1 } from './http1'
import { http2 } from './http2/http2'
import { mongodb } from './mongodb/mongodb'
import type { MultiplexedProtocol } from './multiplexed'
import { mysql } from './mysql/mysql'
import { postgresql } from './postgresql/postgresql'
import { redis } from './redis/redis'
import type { AnyProtocol } from './two-way'

export const protocols: readonly AnyProtocol[] = [http1, postgresql, mysql, redis, mongodb, amqp, amqp1]

/** What the connections of a link may carry. */
export interface Expected {
  /** A single one is taken for granted, unless TLS or `multiplexed` begins. */
  protocols: readonly AnyProtocol[]
  multiplexed?: MultiplexedProtocol
  /** the connection begins with a line that is not the caller's */
  hasFirstLine?: boolean
}

/** Returns the protocol that the link is known to carry. Any of its versions stands for all. */
export const declaredIn = ({ protocols: [first, ...others] }: Expected): AnyProtocol | undefined =>
  others.every(({ name }) => name === first!.name) ? first : undefined

/** An application may serve HTTP/1 and HTTP/2 on one port, and gRPC beside plain calls. */
export function expectedOf(speaks: Speaks | null): Expected {
  if (traitsOf(speaks).callsApplication) return { protocols: [http1], multiplexed: http2 }
  const declared = protocols.filter(({ name }) => name === speaks)
  return declared.length > 0 ? { protocols: declared } : { protocols, multiplexed: http2 }
}
