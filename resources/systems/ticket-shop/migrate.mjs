/** Creates the tables. payments owns charges, the mailer owns mails, and orders owns the others. */
import { env } from '../shop/http.mjs'
import { postgresql } from '../shop/postgresql.mjs'

const database = postgresql(env.DATABASE_URL, 1, { timeoutMs: 30_000 })

await database(`
  CREATE TABLE orders (id text PRIMARY KEY, price integer NOT NULL);
  CREATE TABLE tickets (order_id text PRIMARY KEY REFERENCES orders, show text NOT NULL);
  CREATE TABLE outbox (order_id text PRIMARY KEY, due timestamptz NOT NULL DEFAULT now() + interval '1 second');
  CREATE TABLE charges (order_id text NOT NULL, amount integer NOT NULL, idempotency_key text UNIQUE);
  CREATE TABLE mails (order_id text PRIMARY KEY, subject text NOT NULL);
`)
process.exit()
