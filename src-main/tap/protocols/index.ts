/** The protocols whose calls the tap reads. On other connections it sees only bytes. */
import { amqp } from './amqp/amqp'
import { http1 } from './http1'
import { mongodb } from './mongodb/mongodb'
import { mysql } from './mysql/mysql'
import { postgresql } from './postgresql/postgresql'
import { redis } from './redis/redis'
import type { AnyProtocol } from './two-way'

export const protocols: readonly AnyProtocol[] = [http1, postgresql, mysql, redis, mongodb, amqp]
