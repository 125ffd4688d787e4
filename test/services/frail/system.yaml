# Services that withstand all that a check-up does to their links, unless `weakness` switches one weakness on.
#   edge → api → payments, and backup if that fails
#           ├──→ db
#           └──→ cache
system: 1
name: Frail
settings:
  weakness:
    - none
    - dead-connection       # a command to the cache times out, but its connection is kept
    - early-retry           # a 429 is repeated at once
    - head-timeout          # the timeout for payments ends with the head of the answer
    - partial-body          # the beginning of an answer is taken for all of it
    - cached-error          # a failure of payments is remembered for a minute
    - aborted-transaction   # no ROLLBACK after an error
    - statement-storm       # a deadlock is repeated 30 times
    - reconnect-storm       # a lost connection to the database is opened 60 times
    - layered-retries       # three attempts in edge, and three in api
    - leaked-permit         # an error of payments keeps one of 100 permits
    - endless-queue         # work is done even for users who have left
    - fallback-timeout      # backup is called without a timeout
    - no-bulkhead           # calls to payments can take all workers
    - short-outer-timeout   # edge gives up before api does
services:
  edge: { run: node edge.mjs, env: { API_URL: "http://${api}", WEAKNESS: "${weakness}" }, ready: GET /about }
  api:
    run: node api.mjs
    env:
      PAYMENTS_URL: http://${payments}
      BACKUP_URL: http://${backup}
      DATABASE_URL: ${db.url}
      REDIS_URL: ${cache.url}
      WEAKNESS: ${weakness}
    ready: GET /about
  payments: { run: node payments.mjs, ready: GET /health }
  backup: { run: node payments.mjs, ready: GET /health }
  db: { use: postgresql }
  cache: { use: valkey }
requests:
  pay: { to: edge, http: POST /pay, has: { status: paid } }
  save: { to: edge, http: POST /save }
  look: { to: edge, http: GET /look }
  about: { to: edge, http: GET /about }
promises:
  needs: { pay: [api, payments], save: [api, db], look: [api, cache], about: [api] }
