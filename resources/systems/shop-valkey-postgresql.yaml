# The example shop on real Valkey and PostgreSQL. shop.yaml explains the settings.
system: 1
name: Shop on Valkey and PostgreSQL
settings:
  payTimeout: 1s
  payRetries: 0
  payReplicas: 1
  payKeepAlive: true              # false: each call opens a connection, so calls take turns among the replicas
  breaker: false
  workers: 20
  gatewayTimeout: 5s
  gatewayRetries: 0
  health: [shallow, deep]
  coalesce: true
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
      DATABASE_URL: postgres://shop@${db}/shop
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
      DATABASE_URL: postgres://shop@${db}/shop
      COALESCE: ${coalesce}
      HEALTH: ${health}
    ready: GET /health
  payments: { run: node shop/payments.mjs, replicas: "${payReplicas}", ready: GET /health }
  cache: { use: valkey }
  db: { use: postgresql }
lists:
  item: [tea, coffee, cocoa, honey]
requests:
  order: { http: POST /orders, json: { item: "${item}" }, ok: 201, has: { status: paid, item: "${item}" }, keep: id }
  view: { http: "GET /orders/${id}", has: { id: "${id}", status: paid } }
  browse: { http: "GET /products/${item}", has: [price, { item: "${item}" }] }
promises:
  needs: { order: [orders, stock, payments, db], view: [orders, db], browse: [stock] }
  waits: 2s                       # for an error
remedies:
  - { prevents: degraded, in: [orders-silent, stock-silent, db-silent], settings: { gatewayTimeout: 1500ms } }
