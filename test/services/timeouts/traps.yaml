# Timeouts and retries that are easy to measure wrongly. Each request has one trap.
system: 1
name: Traps
x-callee: &callee { run: node callee.mjs, speaks: http }
services:
  web:
    run: node traps.mjs web
    env:
      BATCH_TIMEOUT_MS: '1250' # a decoy, which nothing reads
      PATIENCE: '1250' # the timeout of web->variable
      cache: ${cache.url}
      queue: ${queue.url}
      lines: ${lines}
      single: http://${single}
      guarded: http://${guarded}
      remembered: http://${remembered}
      origin: http://${origin}
      polled: http://${polled}
      shared: http://${shared}
      raced: http://${raced}
      thrice: http://${thrice}
      routes: http://${routes}
      variable: http://${variable}
  single: { run: node traps.mjs single, env: { store: 'http://${store}' } }
  worker:
    run: node traps.mjs worker
    port: none
    env: { queue: '${queue.url}', store: 'http://${store}' }
    ready: { logs: started }
  cache: { use: valkey }
  queue: { use: valkey }
  lines: { run: node lines.mjs, speaks: tcp }
  guarded: *callee
  remembered: *callee
  origin: *callee
  polled: *callee
  shared: *callee
  raced: *callee
  thrice: *callee
  routes: *callee
  variable: *callee
  store: *callee
requests:
  single: { to: web, http: GET /single }
  breaker: { to: web, http: GET /breaker }
  remembered: { to: web, http: GET /remembered }
  cached: { to: web, http: GET /cached }
  polled: { to: web, http: GET /polled }
  shared: { to: web, http: GET /shared }
  queued: { to: web, http: POST /queued }
  raced: { to: web, http: GET /raced }
  thrice: { to: web, http: GET /thrice }
  routes: { to: web, http: GET /routes }
  lines: { to: web, http: GET /lines }
  variable: { to: web, http: GET /variable }
