/** The protocols whose calls the tap reads. On other connections it sees only bytes. */
import { http1 } from './http1'
import { mongodb } from './mongodb/mongodb'
import { mysql } from './mysql/mysql'
import { postgresql } from './postgresql/postgresql'
import type { Protocol } from './protocol'
import { redis } from './redis/redis'

export const protocols: readonly Protocol[] = [http1, postgresql, mysql, redis, mongodb]
