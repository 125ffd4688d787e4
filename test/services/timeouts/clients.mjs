/** Node's clients. `GET /NAME` makes one call with the client NAME, to the URL in the variable of that name. */
import { library } from './library.mjs'
import { serve } from './serve.mjs'

const CLIENTS = {
  axios_default: axios({}),
  axios_set: axios({ timeout: 800 }),
  got_default: got({}),
  got_set: got({
    timeout: { connect: 900, response: 500, request: 1500 },
    retry: { limit: 1, backoffLimit: 200, noise: 0 },
  }),
  undici_default: undici({}),
  undici_set: undici({ headersTimeout: 900, bodyTimeout: 1900, connect: { timeout: 1400 }, keepAliveTimeout: 1200 }),
  pg_default: pg({}),
  pg_set: pg({ query_timeout: 700, connectionTimeoutMillis: 1100, idleTimeoutMillis: 1500 }),
  ioredis_default: ioredis({}),
  ioredis_set: ioredis({ commandTimeout: 700, connectTimeout: 500, autoResendUnfulfilledCommands: false }),
}

const routes = {}
for (const [name, create] of Object.entries(CLIENTS))
  if (process.env[name]) routes[name] = await create(process.env[name])
serve(routes)

function axios(options) {
  return (url) => {
    const client = library('axios').create({ ...options, proxy: false })
    return () => client.get(`${url}/item`)
  }
}

function got(options) {
  return (url) => {
    const client = library('got').default.extend(options)
    return () => client.get(`${url}/item`)
  }
}

function undici(options) {
  return (url) => {
    const { Agent, request } = library('undici')
    const dispatcher = new Agent(options)
    return async () => {
      const { statusCode, body } = await request(`${url}/item`, { dispatcher })
      await body.text()
      if (statusCode !== 200) throw new Error(`status ${statusCode}`)
    }
  }
}

function pg(options) {
  return async (connectionString) => {
    const { Pool } = await import('pg')
    const pool = new Pool({ connectionString, ...options }).on('error', () => {})
    return () => pool.query('SELECT 1 AS item')
  }
}

function ioredis(options) {
  return async (url) => {
    const { Redis } = await import('ioredis')
    const client = new Redis(url, options).on('error', () => {})
    return () => client.get('item')
  }
}
