# The system of the drills on services, which runs with nothing installed. Reading its code gives them away.
#   gateway → catalog → cache, db, recommender
#      └────→ orders  → stock, payments, db, recommender        mailer → db
system: 1
name: Bookshop
settings:
  catalogVersion: ["7.2", "7.3", "7.4"]
  catalogTimeout: 2s              # how long the gateway waits for a page
  catalogRetries: 0
  recommendations: true
  reviews: true
  dbTimeout: 1s                   # how long catalog waits for a book
  ordersVersion: ["3.8", "3.9", "4.0"]
  connections: 10                 # from orders to db
  stockTimeout: 2s
  payTimeout: 2s
  payRetries: 2
  idempotencyKeys: false
  mailTemplate: [plain, illustrated]
services:
  gateway:
    run: node bookshop/gateway.mjs
    env:
      CATALOG_URL: http://${catalog}
      ORDERS_URL: http://${orders}
      TIMEOUT_MS: ${catalogTimeout.ms}
      RETRIES: ${catalogRetries}
    ready: GET /health
  catalog:
    run: node bookshop/catalog.mjs
    replicas: 3
    env:
      CACHE_URL: redis://${cache}
      DB_URL: http://${db}
      RECOMMENDER_URL: http://${recommender}
      VERSION: ${catalogVersion}
      RECOMMENDATIONS: ${recommendations}
      REVIEWS: ${reviews}
      DB_TIMEOUT_MS: ${dbTimeout.ms}
    ready: GET /health
  orders:
    run: node bookshop/orders.mjs
    env:
      STOCK_HOSTS: ${stock.hosts}
      PAYMENTS_URL: http://${payments}
      DB_URL: http://${db}
      RECOMMENDER_URL: http://${recommender}
      VERSION: ${ordersVersion}
      CONNECTIONS: ${connections}
      STOCK_TIMEOUT_MS: ${stockTimeout.ms}
      PAY_TIMEOUT_MS: ${payTimeout.ms}
      PAY_RETRIES: ${payRetries}
      IDEMPOTENCY_KEYS: ${idempotencyKeys}
    ready: GET /health
  stock:
    run: node bookshop/stock.mjs
    replicas: 2
    env: { DB_URL: "http://${db}", NUMBER: "${number}" }
    ready: GET /health
  payments:
    run: node bookshop/payments.mjs
    env: { DB_URL: "http://${db}" }
    ready: GET /health
  mailer:
    run: node bookshop/mailer.mjs
    port: none
    env: { DB_URL: "http://${db}", TEMPLATE: "${mailTemplate}" }
    ready: { logs: waiting for orders }
  recommender: { run: node bookshop/recommender.mjs, ready: GET /health }
  cache: { run: node shop/cache.mjs }
  db: { run: node bookshop/db.mjs, env: { JOURNAL: "${dir}/journal.jsonl" }, ready: GET /health }
  warm: { run: node bookshop/warm.mjs, once: true, env: { CACHE_URL: "redis://${cache}" } }
requests:
  browse: { http: "GET /books/${counter}", has: [price] }
  order: { http: POST /orders, json: { book: "${counter}" }, ok: 201, has: { status: confirmed }, keep: id }
  view: { http: "GET /orders/${id}", has: { id: "${id}" } }
checks:
  charged-once: { each: order, then: { http: "GET /orders/${id}", has: { charges: 1 } }, within: 4s }
  receipt-is-mailed: { each: order, then: { http: "GET /orders/${id}", has: { mailed: true } }, within: 10s, by: mailer }
