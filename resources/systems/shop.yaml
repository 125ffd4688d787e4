# An example shop, which runs with nothing installed. Its settings switch common weaknesses on and off.
#   gateway → orders → payments
#      └────────┴────→ stock → cache
system: 1
name: Shop
settings:
  payTimeout: 1s                  # how long orders waits for payments; 0s waits for ever
  payRetries: 0
  payReplicas: 1
  payKeepAlive: true              # false: each call opens a connection, so calls take turns among the replicas
  breaker: false                  # true: after five failures in a row, orders stops calling payments for 2 s
  workers: 20                     # requests that orders works on at the same time
  gatewayTimeout: 5s
  gatewayRetries: 0
  health: [shallow, deep]         # deep: a service is healthy only if its dependencies are
  coalesce: true                  # misses of the cache for the same product share one query
services:
  gateway:
    run: node shop/gateway.mjs
    env:
      ORDERS_URL: http://${orders}
      STOCK_URL: http://${stock}
      TIMEOUT_MS: ${gatewayTimeout.ms}
      RETRIES: ${gatewayRetries}
    ready: GET /health
  orders:
    run: node shop/orders.mjs
    env:
      STOCK_URL: http://${stock}
      PAYMENTS_URL: http://${payments}
      ORDERS_FILE: ${dir}/orders.jsonl
      PAY_TIMEOUT_MS: ${payTimeout.ms}
      PAY_RETRIES: ${payRetries}
      PAY_KEEP_ALIVE: ${payKeepAlive}
      BREAKER: ${breaker}
      WORKERS: ${workers}
      HEALTH: ${health}
    ready: GET /health
  stock:
    run: node shop/stock.mjs
    env:
      CACHE_URL: redis://${cache}
      COALESCE: ${coalesce}
      HEALTH: ${health}
    ready: GET /health
  payments: { run: node shop/payments.mjs, replicas: "${payReplicas}", ready: GET /health }
  cache: { run: node shop/cache.mjs }
lists:
  item: [tea, coffee, cocoa, honey]
requests:                         # an answer is good if its status and its content are right
  order: { http: POST /orders, json: { item: "${item}" }, ok: 201, has: { status: paid, item: "${item}" }, keep: id }
  view: { http: "GET /orders/${id}", has: { id: "${id}", status: paid } }
  browse: { http: "GET /products/${item}", has: [price, { item: "${item}" }] }
promises:                         # for a check-up
  needs: { order: [orders, stock, payments], view: [orders], browse: [stock] }
  waits: 2s                       # for an error
remedies:
  - { prevents: degraded, in: [orders-silent, stock-silent], settings: { gatewayTimeout: 1500ms } }
