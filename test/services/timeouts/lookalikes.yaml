# Each request has a caller whose behavior looks like another one.
system: 1
name: Lookalikes
x-callee: &callee { run: node callee.mjs, speaks: http }
services:
  web:
    run: node lookalikes.mjs web
    env:
      brief: http://${brief}
      detached: http://${detached}
      left: http://${left}
      right: http://${right}
      discarding: http://${discarding}
      replicated: http://${replicated}
  fragile: { run: node lookalikes.mjs fragile, env: { middle: 'http://${middle}' } }
  middle: { run: node lookalikes.mjs middle, env: { store: 'http://${store}' } }
  discarding: { run: node closing.mjs 2500, speaks: http }
  replicated: { run: node closing.mjs 2500, speaks: http, replicas: 2 }
  brief: *callee
  detached: *callee
  left: *callee
  right: *callee
  store: *callee
requests:
  brief: { to: web, http: GET /brief }
  detached: { to: web, http: GET /detached }
  parallel: { to: web, http: GET /parallel }
  discarding: { to: web, http: GET /discarding }
  replicated: { to: web, http: GET /replicated }
  fragile: { to: fragile, http: GET /item }
