# The services of mistakes.yaml, with each mistake corrected.
system: 1
name: No mistakes
x-callee: &callee { run: node callee.mjs, speaks: http }
services:
  web:
    run: node mistakes.mjs web clean
    env:
      layered: http://${layered}
      outlasting: http://${outlasting}
      canceling: http://${canceling}
      tight: http://${tight}
      primary: http://${primary}
      backup: http://${backup}
      unkeyed: http://${unkeyed}
      keyed: http://${keyed}
      looping: http://${looping}
  layered: { run: node mistakes.mjs layered clean, env: { store: 'http://${store}' } }
  outlasting: { run: node mistakes.mjs outlasting clean, env: { store: 'http://${store}' } }
  canceling: { run: node mistakes.mjs canceling clean, env: { store: 'http://${store}' } }
  tight: { run: node mistakes.mjs tight clean, env: { store: 'http://${store}' } }
  primary: *callee
  backup: *callee
  unkeyed: *callee
  keyed: *callee
  looping: *callee
  store: *callee
requests:
  fallback: { to: web, http: GET /fallback }
  layered: { to: web, http: GET /layered }
  outlasting: { to: web, http: GET /outlasting }
  canceling: { to: web, http: GET /canceling }
  tight: { to: web, http: GET /tight }
  unkeyed: { to: web, http: POST /unkeyed }
  keyed: { to: web, http: POST /keyed }
  looping: { to: web, http: GET /looping }
