# A system whose processes stop, start and recover correctly, until `weakness` switches one of these abilities off.
#   balancer → api ×2 → store ×2 → queue;  api → cache, queue, rates;  mailer → queue, store
system: 1
name: Post office
settings:
  weakness: [none, abrupt-stop, endless-stop, early-ready, blocked-start, exit-at-start, no-second-try, blind-balancer, stampede, early-ack, abrupt-worker, stuck-worker, dying-worker]
services:
  balancer:
    run: node balancer.mjs
    env: { WEAKNESS: "${weakness}", REPLICAS: "${api.hosts}" }
  api:
    run: node api.mjs
    replicas: 2
    env: { WEAKNESS: "${weakness}", STORE: "http://${store}", RATES: "http://${rates}", CACHE: "${cache}", QUEUE: "${queue}" }
    ready: GET /health
  store:
    run: sh -c 'node store.mjs; exit'   # the shell dies of SIGTERM before the store has drained
    replicas: 2
    env: { WEAKNESS: "${weakness}", QUEUE: "${queue}" }
    ready: GET /health
  mailer:
    run: node mailer.mjs
    port: none
    env: { WEAKNESS: "${weakness}", STORE: "http://${store}", QUEUE: "${queue}" }
    ready: { logs: started }
  rates:
    answers: { GET /rate: { json: { rate: 2 } } }
  cache: { use: valkey }
  queue: { use: valkey, settings: { persistent: yes, appendfsync: always, eviction: noeviction } }
requests:
  send: { http: "POST /letters/${uuid}", ok: 202 }
  page: GET /page
  account: GET /account
  quote: GET /quote
checks:
  letter-is-sent: { each: send, then: "GET /letters/${uuid}", within: 10s, by: mailer }
promises:
  needs: { send: [api, queue], page: [api, store], account: [api, store, queue], quote: [api] }
