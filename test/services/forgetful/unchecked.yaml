system: 1
name: Forgetful
settings: { careful: false }
services:
  web:
    run: node shop.mjs web
    env: { QUEUE: '${queue}', STATS: '${stats}', CAREFUL: '${careful}' }
  queue: { run: node shop.mjs queue, speaks: tcp }
  stats: { run: node shop.mjs stats }
requests:
  order: { to: web, http: 'POST /orders/${uuid}' }
