# An example shop for tickets, on real PostgreSQL and Valkey. It answers well, and has four bugs that lose or repeat work.
# Each setting below is the remedy for one of them. `faultline calls ticket-shop` finds all four.
# orders calls payments and queues a job for the mailer. All three write to db.
system: 1
name: Ticket shop
settings:
  idempotencyKey: false           # false: a charge that is sent again is made again
  transaction: false              # false: an order can be stored without its ticket
  outbox: false                   # false: work that fails after the order is stored is forgotten
  acknowledge: false              # false: a job leaves the queue before it is done, and dies with its worker
  printTime: 20ms                 # how long the mailer works on a job
services:
  orders:
    run: node ticket-shop/orders.mjs
    env:
      DATABASE_URL: ${db.url}
      QUEUE_URL: ${queue.url}
      PAYMENTS_URL: http://${payments}
      IDEMPOTENCY_KEY: ${idempotencyKey}
      TRANSACTION: ${transaction}
      OUTBOX: ${outbox}
    ready: GET /health
  payments:
    run: node ticket-shop/payments.mjs
    env: { DATABASE_URL: "${db.url}" }
    ready: GET /health
  mailer:
    run: node ticket-shop/mailer.mjs
    port: none
    env:
      DATABASE_URL: ${db.url}
      QUEUE_URL: ${queue.url}
      ACKNOWLEDGE: ${acknowledge}
      PRINT_MS: ${printTime.ms}
    ready: { logs: waiting for jobs }
  migrate: { run: node ticket-shop/migrate.mjs, once: true, env: { DATABASE_URL: "${db.url}" } }
  db: { use: postgresql }
  queue: { use: valkey, settings: { persistent: yes, eviction: noeviction } }
requests:
  order:                          # a user who tries again sends the same key
    http: POST /orders
    headers: { Idempotency-Key: "${uuid}" }
    json: { show: opera }
    ok: 201
    has: { status: confirmed }
    keep: id
  view: { http: "GET /orders/${id}", has: { id: "${id}", tickets: 1 } }
checks:                           # for runs with a load; call by call needs none
  charged-once: { each: order, atMostOnce: { sql: "select * from charges where order_id = ${uuid}", in: db } }
  orders-are-whole: { finally: { sql: select count(*) from orders where id not in (select order_id from tickets), in: db, is: 0 } }
  ticket-is-mailed: { each: order, then: { http: "GET /orders/${id}", has: { mailed: true } }, within: 20s }
