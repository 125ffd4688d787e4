/** The clients of the service on Knex and of its worker. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { installationOf } from './libraries.mjs'

const require = createRequire(join(installationOf('node').folder, 'index.js'))
const Redis = require('ioredis')

export const isMended = process.env.MENDED === 'true'
export const db = require('knex')({ client: 'pg', connection: process.env.DATABASE_URL, pool: { min: 1, max: 2 } })

/** By default, ioredis sends an unanswered command again. With this option, the command fails instead. */
export const FAIL_FAST = { maxRetriesPerRequest: 0 }

export const connectRedis = (options) =>
  new Redis(process.env.REDIS_URL, { retryStrategy: () => 10, ...options }).on('error', console.error)
