/** The two services of `charges.yaml`. The path of a request is the reference of its charge. */
import pg from 'pg'
import { attempts, call, has, serve } from './http.mjs'

const { env } = process
const isBeforeHead = ({ status, hasHead }) => status === 504 && !hasHead

if (process.argv[2] === 'web') {
  serve((method, path) => attempts(2, isBeforeHead, () => call(method, `${env.PAYMENTS_URL}/charges${path}`, 850)))
} else {
  const pool = new pg.Pool({ connectionString: env.DATABASE_URL }).on('error', () => {})
  await pool.query(`CREATE TABLE IF NOT EXISTS charges (ref text ${has('retried-charge') ? '' : 'UNIQUE'})`)
  serve(async (_, path) => {
    await pool.query('INSERT INTO charges VALUES ($1) ON CONFLICT DO NOTHING', [path.split('/').at(-1)])
    return { status: 'paid' }
  })
}
