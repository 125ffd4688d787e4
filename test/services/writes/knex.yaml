# Knex on PostgreSQL, ioredis, a worker, and a provider whose data can't be read. truth.yaml describes the cases.
system: 1
name: Writes of Knex
x-db: &db { use: postgresql, seed: knex.sql }
x-redis: &redis { use: valkey, seed: knex.redis, settings: { persistent: yes, eviction: noeviction } }
x-provider: &provider { run: node provider.mjs, speaks: http, env: { DATA_FILE: "${dir}/data" } }
x-worker: &worker { run: node knex-worker.mjs, port: none, ready: { logs: waiting for jobs } }
x-key: &key { Idempotency-Key: "${uuid}" }
services:
  web:
    run: node knex.mjs
    env: { DATABASE_URL: "${db.url}", REDIS_URL: "${redis.url}", PROVIDER_URL: "http://${provider}" }
  worker: { <<: *worker, env: { DATABASE_URL: "${db.url}", REDIS_URL: "${redis.url}" } }
  db: *db
  redis: *redis
  provider: *provider
  twin:
    run: node knex.mjs
    env: { MENDED: "true", DATABASE_URL: "${twin_db.url}", REDIS_URL: "${twin_redis.url}", PROVIDER_URL: "http://${twin_provider}" }
  twin_worker: { <<: *worker, env: { MENDED: "true", DATABASE_URL: "${twin_db.url}", REDIS_URL: "${twin_redis.url}" } }
  twin_db: *db
  twin_redis: *redis
  twin_provider: *provider
requests:
  place_order: &place_order { to: web, http: POST /orders, headers: *key, json: { qty: 2 } }
  place_order_twin: { <<: *place_order, to: twin }
  pay_out: &pay_out { to: web, http: POST /payouts, headers: *key, json: { amount: 12.5 } }
  pay_out_twin: { <<: *pay_out, to: twin }
  add_note: &add_note { to: web, http: POST /notes, headers: *key, json: { text: called back } }
  add_note_twin: { <<: *add_note, to: twin }
  spend_credits: &spend_credits { to: web, http: POST /credits/spend, headers: *key, json: { amount: 30 } }
  spend_credits_twin: { <<: *spend_credits, to: twin }
  charge_card: &charge_card { to: web, http: POST /payments, headers: *key, json: { amount: 30 } }
  charge_card_twin: { <<: *charge_card, to: twin }
  sign_up: &sign_up { to: web, http: POST /users, json: { email: "${uuid}@example.com" }, idempotent: true }
  sign_up_twin: { <<: *sign_up, to: twin }
  export_report: &export_report { to: web, http: POST /exports, headers: *key }
  export_report_twin: { <<: *export_report, to: twin }

  preview_text: { to: web, http: POST /preview, json: { source: Hello } }
  query_products: { to: web, http: POST /graphql, json: { query: "{ products { name } }" } }
  view_home: { to: web, http: GET /home }
  like_post: { to: web, http: POST /likes, json: { user: "user${counter}" } }
  view_rates: { to: web, http: GET /rates }
