# Callers of different kinds. Each writes down its calls in this folder, so tests use a copy of it.
system: 1
name: Witnesses
services:
  python:
    run: gunicorn --workers 6 --bind 127.0.0.1:${port} caller:app
    env: { STORE: "http://${store}", PYTHONDONTWRITEBYTECODE: "1" }
    ready: GET /health
  go:
    run: ./go-caller
    env: { STORE: "http://${store}" }
  java:
    run: java -XX:TieredStopAtLevel=1 Caller.java
    env: { STORE: "http://${store}" }
  node:
    run: node caller.mjs node
    env: { QUEUE: "${queue}" }
  patient:
    run: node patient.mjs
    env: { LEDGER: "http://${ledger}" }
  sql:
    run: node sql.mjs
    env: { DATABASE_URL: "${db.url}" }
  nginx:
    run: sh nginx.sh ${dir} ${port} ${pair.hosts}
  store: { run: node callee.mjs store, speaks: http }
  ledger: { run: node callee.mjs ledger, speaks: http }
  spare: { run: node callee.mjs spare }
  pair: { run: node callee.mjs pair, replicas: 2, speaks: http }
  queue: { run: node callee.mjs queue, speaks: tcp }
  db: { use: postgresql }
requests:
  python: { to: python, http: GET /item }
  go: { to: go, http: GET /item }
  java: { to: java, http: GET /item }
  node: { to: node, http: GET /item }
  patient: { to: patient, http: GET /item }
  sql: { to: sql, http: GET /item }
  nginx: { to: nginx, http: GET /item }
