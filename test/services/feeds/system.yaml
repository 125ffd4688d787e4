# web subscribes to three feeds when it starts, and answers its users from memory.
system: 1
name: Feeds
settings:
  reconnects: true
services:
  web:
    run: node web.mjs
    env: { EVENTS: "${events}", SOCKET: "${socket}", TICKER: "${ticker}", RECONNECTS: "${reconnects}" }
    ready: GET /price
  events: { run: node source.mjs, ready: GET /health }
  socket: { run: node source.mjs, ready: GET /health }
  ticker: { run: node source.mjs raw, speaks: tcp }
requests:
  price: { to: web, http: GET /price }
