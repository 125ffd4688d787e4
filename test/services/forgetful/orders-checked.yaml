system: 1
name: Forgetful
services:
  web:
    run: node shop.mjs web
    env: { QUEUE: '${queue}', STATS: '${stats}' }
  queue: { run: node shop.mjs queue, speaks: tcp }
  stats: { run: node shop.mjs stats }
requests:
  order: { to: web, http: 'POST /orders/${uuid}' }
checks:
  arrived: { each: order, then: { http: 'GET /orders/${uuid}' }, within: 1s }
