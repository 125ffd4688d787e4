# Node's clients, each with its defaults and with set values.
system: 1
name: Clients of Node
x-callee: &callee { run: node callee.mjs, speaks: http }
services:
  node:
    run: node clients.mjs
    env:
      axios_default: http://${axios_default}
      axios_set: http://${axios_set}
      got_default: http://${got_default}
      got_set: http://${got_set}
      undici_default: http://${undici_default}
      undici_set: http://${undici_set}
  pg_default: { run: node clients.mjs, env: { pg_default: '${db.url}' } }
  pg_set: { run: node clients.mjs, env: { pg_set: '${db.url}' } }
  ioredis_default: { run: node clients.mjs, env: { ioredis_default: '${cache.url}' } }
  ioredis_set: { run: node clients.mjs, env: { ioredis_set: '${cache.url}' } }
  axios_default: *callee
  axios_set: *callee
  got_default: *callee
  got_set: *callee
  undici_default: *callee
  undici_set: *callee
  db: { use: postgresql }
  cache: { use: valkey }
requests:
  axios_default: { to: node, http: GET /axios_default }
  axios_set: { to: node, http: GET /axios_set }
  got_default: { to: node, http: GET /got_default }
  got_set: { to: node, http: GET /got_set }
  undici_default: { to: node, http: GET /undici_default }
  undici_set: { to: node, http: GET /undici_set }
  pg_default: { to: pg_default, http: GET /pg_default }
  pg_set: { to: pg_set, http: GET /pg_set }
  ioredis_default: { to: ioredis_default, http: GET /ioredis_default }
  ioredis_set: { to: ioredis_set, http: GET /ioredis_set }
