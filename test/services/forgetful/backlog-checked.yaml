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
  no-backlog: { finally: { http: GET /backlog, has: { waiting: 0 } } }
