# The timeouts and retries of the descriptions in this folder, from the source of their clients.
# test/bench/timeouts-control.mjs confirms them without the lab. truth.ts explains the keys. All times are in ms.

node:
  # axios: `timeout: 0` in lib/defaults/index.js. Node's global agent closes a free socket after 5 s (lib/_http_agent.js).
  node->axios_default: { waits: none, idle: { caller: 5000 } }
  # lib/adapters/http.js: `timeout` runs until the head arrives. After that it only limits silence on the socket.
  node->axios_set: { waits: { connect: 800, answer: 800, stall: 800, trickle: none }, idle: { caller: 5000 } }
  # got: `retry.limit` 2 and `noise` 100 in core/options.js; 1 s × 2^n or Retry-After in core/calculate-retry-delay.js.
  node->got_default:
    waits: none
    retries: { reset: &got [[1000, 1100], [2000, 2100]], error: *got, throttled: [1000, 1000] }
    idle: { caller: 5000 }
  node->got_set:
    waits: { connect: 900, answer: 500, stall: 1500, trickle: 1500 }
    retries: { reset: [200], error: [200], throttled: [1000], silence: [200] }
    idle: { caller: 5000 }
  # undici: 300e3 and 4e3 in lib/dispatcher/client.js, 10e3 in lib/core/connect.js. Its timeouts end on a tick of a
  # clock that all calls share (TICK_MS = 499 in lib/util/timers.js), so each has a range.
  node->undici_default:
    waits: { connect: [9980, 10479], answer: 300000, stall: 300000, trickle: none }
    idle: { caller: 4000 }
  node->undici_set:
    waits: { connect: [998, 1497], answer: [499, 998], stall: [1497, 1996], trickle: none }
    idle: { caller: 1200 }
  # pg: `query_timeout: false` and `connect_timeout: 0` in lib/defaults.js; `idleTimeoutMillis = 10000` in pg-pool.
  pg_default->db: { waits: none, idle: { caller: 10000 } }
  pg_set->db: { waits: { connect: 1100, answer: 700, stall: 700, trickle: 700 }, idle: { caller: 1500 } }
  # ioredis: `connectTimeout` and `retryStrategy` in redis/RedisOptions.js. It resends the command on each new connection.
  # `maxRetriesPerRequest` doesn't end that, because a connection that gets ready resets the count (event_handler.js).
  ioredis_default->cache:
    # It has no timeout and one connection for all requests, so a stall is not worth a round of its own.
    waits: { connect: 10000, answer: none }
    retries: { reset: { endless: [50, 250] } }
    flags: [no-cap]
  ioredis_set->cache: { waits: { connect: 500, answer: 700, stall: 700, trickle: 700 } }

python:
  # requests: `DEFAULT_RETRIES = 0` and `timeout=None` in adapters.py.
  python->requests_default: { waits: none }
  # urllib3, `get_backoff_time` in util/retry.py: the first retry has no pause. 429 is in RETRY_AFTER_STATUS_CODES.
  # After a timeout, `urlopen` pauses before it closes the connection. From outside, that attempt seems 400 ms longer.
  python->requests_retry:
    waits: { connect: 900, answer: 500, stall: 500, trickle: none }
    retries: { reset: [0, 400], error: [0, 400], throttled: [1000, 1000], silence: [0, [0, 400]] }
  # httpx: DEFAULT_TIMEOUT_CONFIG in _config.py. Only the next call looks at `keepalive_expiry`.
  python->httpx_default: { waits: { connect: 5000, answer: 5000, stall: 5000, trickle: none } }
  python->httpx_set: { waits: { connect: 1200, answer: 700, stall: 700, trickle: none } }
  # botocore: DEFAULT_TIMEOUT in endpoint.py; DEFAULT_MAX_ATTEMPTS and _DEFAULT_BACKOFF_CONFIG in retries/standard.py.
  # It ignores Retry-After. Its random pauses can be close to 0.
  python->boto_default:
    waits: { connect: 60000, answer: 60000, stall: 60000, trickle: none }
    retries: { reset: &aws [[0, 50], [0, 100]], error: *aws, throttled: [[0, 1000], [0, 2000]], silence: *aws }
    may_flag: [no-pause]
  # `dynamodb` in data/_retry.json: 50 ms × 2^n.
  python->boto_set:
    waits: { connect: 1000, answer: 600, stall: 600, trickle: none }
    retries: { reset: &dynamo [50, 100], error: *dynamo, throttled: *dynamo, silence: *dynamo }
    flags: [repeated-write]
  # redis-py: _defaults.py, and ExponentialWithJitterBackoff in backoff.py. LOADING is a ConnectionError (exceptions.py).
  redis_default->cache:
    waits: { connect: 5000, answer: 5000, stall: 5000, trickle: none }
    retries:
      reset:
        &redis [[0, 20], [0, 40], [0, 80], [0, 160], [0, 320], [0, 640], [0, 1000], [0, 1000], [0, 1000], [0, 1000]]
      error: *redis
      silence: *redis
    may_flag: [no-cap] # its eleven attempts can take 5.3 s
  redis_set->cache:
    waits: { connect: 800, answer: 500, stall: 500, trickle: none }
    retries: { reset: [200], error: [200], silence: [200] }

go-java:
  # Go: DefaultTransport in net/http/transport.go. `shouldRetryRequest` repeats a GET at once if its connection was reused.
  go->go_default:
    waits: { connect: 30000, answer: none, stall: none, trickle: none }
    retries: { reset: [0] }
    idle: { caller: 90000 }
    goes_on: { after_user: true }
  go->go_timeout: { waits: 800, retries: { reset: [0] }, idle: { caller: 90000 } }
  go->go_header:
    waits: { connect: 1100, answer: 600, stall: none, trickle: none }
    retries: { reset: [0] }
    idle: { caller: 1500 }
  go->go_context:
    waits: { connect: 30000, answer: none, stall: none, trickle: none }
    retries: { reset: [0] }
    idle: { caller: 90000 }
    goes_on: { after_user: false }
  # Java 17 to 25, MultiExchange.java: a GET is repeated once (`retriedOnce`) if its connection ends before any answer,
  # and `cancelTimer` ends the timeout of a request when the head arrives.
  java->java_default: { waits: none, retries: { reset: [0] } }
  java->java_set: { waits: { connect: 700, answer: 1200, stall: none, trickle: none }, retries: { reset: [0] } }
  # pgjdbc: CONNECT_TIMEOUT is 10 s and SOCKET_TIMEOUT is 0 in PGProperty.java. HikariCP repeats no statement.
  hikari_default->db: { waits: { connect: 10000, answer: none, stall: none, trickle: none } }
  hikari_set->db: { waits: { connect: 2000, answer: 1000, stall: 1000, trickle: none } }

nginx:
  # ngx_http_proxy_module.c: all timeouts default to 60000, and a call uses HTTP/1.0 with `Connection: close` before 1.29.7.
  nginx->defaults: { waits: { connect: 60000, answer: 60000, stall: 60000, trickle: none }, idle: not-kept }
  # `ngx_http_upstream_next` tries each server of the upstream once, without a pause.
  nginx->pair:
    waits: { connect: 900, answer: 500, stall: 500, trickle: none }
    retries: { reset: [0], error: [0], silence: [0] }
    idle: not-kept
  nginx->writes:
    waits: { connect: 1000, answer: 700, stall: 700, trickle: none }
    retries: { reset: [0], throttled: [0], silence: [0] }
    idle: not-kept
    flags: [repeated-write]
  # It also repeats a call that fails on a kept connection, but not a POST that it has sent.
  nginx->closes_first:
    waits: { connect: 1000, answer: 800, stall: 800, trickle: none }
    idle: { server: 1500 }
    flags: [idle-race]
  nginx->stays_open:
    waits: { connect: 1000, answer: 800, stall: 800, trickle: none }
    retries: { reset: [0] }
    idle: { caller: 1500 } # within 300 ms of the read timeout, nginx would keep that timer (NGX_TIMER_LAZY_DELAY)

traps:
  web->single: { waits: 2000 }
  single->store: { request: single, waits: 600, blocks_others: true }
  web->guarded: { request: breaker, waits: 700, opens_breaker: true }
  web->remembered: { waits: 800, is_cached: true, idle: unknown }
  web->origin: { request: cached, waits: 1100, is_cached: true, idle: unknown }
  web->cache: { request: cached, call: GET, waits: { connect: 400, answer: 500, stall: 500, trickle: 500 } }
  web->polled:
    - { call: GET /item, waits: 600, idle: never-idle }
    - { call: GET /config, waits: 1300, is_polled: true }
  web->shared: { waits: 900, is_polled: true, idle: never-idle }
  web->queue: { request: queued, waits: { connect: 400, answer: 500, stall: 500, trickle: 500 } }
  worker->store: { request: queued, waits: 1000 }
  # Its BRPOP waits for work without a limit, as it should.
  worker->queue: { is_optional: true, may_flag: [no-cap] }
  web->raced: { waits: 750 }
  web->thrice: { waits: 500 }
  web->routes:
    - { call: GET /quick, waits: 400 }
    - { call: GET /slow, waits: 1600 }
  web->lines: { waits: { connect: 650, answer: 650 }, idle: not-kept }
  web->variable: { waits: 1250, setting: PATIENCE }

mistakes:
  web->primary: &primary { request: fallback, waits: 500 }
  web->backup: { request: fallback, fallback_of: web->primary, waits: none }
  web->layered: { waits: 1600, retries: &twice { reset: [200], error: [200], silence: [200] } }
  layered->store: { request: layered, waits: 400, retries: *twice, total: 4, flags: [layered-retries] }
  web->outlasting: { waits: 600 }
  outlasting->store: { request: outlasting, waits: 1300, goes_on: { after_caller: true }, flags: [inner-timeout] }
  web->canceling: { waits: 600 }
  # It stops when its caller leaves, so its own timeout shows only if it doesn't learn of that.
  canceling->store: { request: canceling, waits: 1300, goes_on: { after_caller: false }, may_flag: [inner-timeout] }
  web->tight: { waits: 1000 }
  tight->store:
    request: tight
    waits: 700
    retries: &thrice { reset: [200, 200], error: [200, 200], silence: [200, 200] }
    flags: [retry-cannot-fit]
  web->unkeyed: { waits: 500, retries: *twice, flags: [repeated-write] }
  web->keyed: &keyed { waits: 500, retries: *twice }
  web->looping:
    waits: 500
    retries: { reset: { endless: 0 }, error: { endless: 0 }, silence: { endless: 0 } }
    flags: [no-cap, no-pause]

clean:
  web->primary: *primary
  web->backup: { request: fallback, fallback_of: web->primary, waits: 800 }
  web->layered: { waits: 1600 }
  layered->store: { request: layered, waits: 400, retries: *twice, total: 2 }
  web->outlasting: { waits: 2000 }
  outlasting->store: { request: outlasting, waits: 1300 }
  web->canceling: { waits: 2000 }
  canceling->store: { request: canceling, waits: 1300 }
  web->tight: { waits: 3200 }
  tight->store: { request: tight, waits: 700, retries: *thrice }
  web->unkeyed: { waits: 500 }
  web->keyed: *keyed
  web->looping: { waits: 500, retries: *twice }

lookalikes:
  web->brief: { waits: 400 }
  web->detached:
    waits: 500
    retries: { reset: &later [300, 300], error: *later, silence: *later }
  web->left: { request: parallel, waits: 600 }
  web->right: { request: parallel, waits: 1100 }
  web->discarding: { waits: 500, idle: { server: 2500 } }
  web->replicated: { waits: 500, idle: { server: 2500 }, flags: [idle-race] }
  fragile->middle: { request: fragile, waits: 600, idle: unknown }
  middle->store: { request: fragile, waits: 1500, idle: unknown, flags: [inner-timeout] }

grpc:
  # No client has a deadline or a keepalive by default. Go and the C core give up a connection after 20 s
  # (doc/connection-backoff.md of gRPC), and grpc-js never does. A call fails at once while the service is down.
  node->plain:
    request: node_plain
    waits: { connect: none, answer: none, dead: none, refused: &at-once [0, 100] }
    deadline: none
  python->plain: &plain
    request: python_plain
    waits: { connect: 20000, answer: none, dead: none, refused: *at-once }
    deadline: none
  go->plain: { <<: *plain, request: go_plain }
  # Proposal A6: each pause is the backoff ± 20 %, or the pushback (retrying-call.ts of grpc-js, stream.go of grpc-go).
  # The deadline covers all attempts, so a silence is not retried.
  python->retrying: &retrying
    request: python_retrying
    waits: { connect: 2500, answer: 2500, stall: 2500, refused: [240, 400] }
    retries: { reset: &backoff [[80, 120], [160, 240]], error: *backoff, throttled: [1000, 1000] }
    deadline: 2500
  node->retrying: { <<: *retrying, request: node_retrying, setting: DEADLINE_MS }
  go->retrying: { <<: *retrying, request: go_retrying }
  python->waiting: &waiting
    request: python_waiting
    waits: { connect: 1200, answer: 1200, stall: 1200, refused: 1200 }
    deadline: 1200
  node->waiting: { <<: *waiting, request: node_waiting }
  go->waiting: { <<: *waiting, request: go_waiting }
  # A ping is due within 1 s, and may take 500 ms. Go pings 10 s after its last read at the earliest (KeepaliveMinPingTime).
  node->pinging: { request: node_pinging, waits: { answer: none, dead: [500, 1500] } }
  python->pinging: { request: python_pinging, waits: { answer: none, dead: [500, 1500] } }
  go->pinging: { request: go_pinging, waits: { answer: none, dead: [10000, 11000] } }

deadlines:
  web->passing:
    - &pass { call: GRPC /shop.Items/Pass, waits: &outer { answer: 1200, stall: 1200 }, deadline: 1200 }
    - { call: GRPC /shop.Items/Shorten, waits: *outer, deadline: 1200 }
  # resolving-call.ts: `parent` passes on the deadline and the cancel.
  passing->store:
    - &passed
      call: GRPC /shop.Items/Pass
      waits: { answer: [1150, 1200] }
      outer_deadline: same
      goes_on: { after_caller: false }
    - { call: GRPC /shop.Items/Shorten, waits: { answer: 500 }, deadline: 500, outer_deadline: shorter }
  web->dropping:
    - &drop { call: GRPC /shop.Items/Drop, waits: *outer, deadline: 1200 }
    - { call: GRPC /shop.Items/Extend, waits: *outer }
    - { call: GRPC /shop.Items/Cancel, waits: *outer }
  dropping->store:
    - &dropped
      call: GRPC /shop.Items/Drop
      waits: { answer: none }
      deadline: none
      outer_deadline: longer
      goes_on: { after_caller: true }
      flags: [deadline-not-passed]
    - call: GRPC /shop.Items/Extend
      waits: { answer: 2000 }
      deadline: 2000
      outer_deadline: longer
      goes_on: { after_caller: true }
    - call: GRPC /shop.Items/Cancel
      waits: { answer: canceled }
      deadline: none
      outer_deadline: longer
      goes_on: { after_caller: false }

deadlines-go-python:
  web->go_middle: [*pass, *drop]
  go_middle->store: [*dropped, *passed]
  web->python_middle: [*pass, *drop]
  # `time_remaining()` passes on the deadline, but no cancel.
  python_middle->store: [*dropped, { <<: *passed, goes_on: { after_caller: true } }]

amqp:
  # Neither amqplib nor amqp091-go connects again unless it is told to.
  node_plain->broker: &unconfirmed { no_wait: unconfirmed, reconnects: false, flags: [no-reconnect] }
  go_plain->broker: *unconfirmed
  # A lost publish leaves the whole connection silent, so the heartbeat ends the wait.
  # amqplib, lib/heartbeat.js: it looks each second, and gives up after two looks without data. The broker sends twice a second.
  node_confirming->broker: { waits: { connect: none, answer: [1500, 3000] }, reconnects: true }
  node_limited->broker:
    waits: { connect: 1100, answer: 700 }
    retries: { error: [200] }
    reconnects: true
    setting: CONFIRM_TIMEOUT_MS
  python_plain->broker: { no_wait: unconfirmed, reconnects: true, idle: not-kept }
  # pika takes the broker's heartbeat of 60 s, and looks every 65 s (heartbeat.py).
  python_confirming->broker:
    waits: { connect: 1100, answer: [65000, 130000] }
    reconnects: true
    idle: not-kept
  go_limited->broker: { waits: { connect: 1200, answer: 800 }, reconnects: true }
  worker->broker: { no_wait: pushed, reconnects: true }
  deaf->broker: { no_wait: pushed, reconnects: false, flags: [no-reconnect] }
  worker->store:
    - { call: GET /item, waits: 600, retries: *twice, is_late: true }
    - { call: POST /mails, waits: 900, is_late: true }

mongodb:
  # The specifications of retryable reads and writes: one retry after a network error, also after a timeout of the socket.
  # It waits for the monitor, which looks at most every 500 ms. A write keeps its transaction number, so it is safe.
  # Server selection takes 30 s. A connection may take 30 s in Node, 20 s in Python and 10 s in Java.
  node_default->db:
    - call: find
      waits: { connect: 30000, answer: none, refused: 30000 }
      retries: &once { reset: [&monitor [0, 600]] }
    - &insert { call: insert, request: node_default_write, waits: { answer: none }, retries: *once }
  python_default->db:
    - { call: find, waits: { connect: 20000, answer: none, refused: 30000 }, retries: *once }
    - { <<: *insert, request: python_default_write }
  java_default->db:
    - { call: find, waits: { connect: 10000, answer: none, refused: 30000 }, retries: *once }
    - { <<: *insert, request: java_default_write }
  node_set->db:
    - &read
      call: find
      waits: { connect: 1100, answer: 700, stall: 700, refused: 1800 }
      retries: { reset: [*monitor], silence: [*monitor] }
    - &write { call: insert, request: node_set_write, waits: { answer: 700 } }
  # PyMongo looks at the time every 500 ms while it selects a server (topology.py).
  python_set->db:
    - { <<: *read, waits: { connect: 1100, answer: 700, stall: 700, refused: [1800, 2300] } }
    - { <<: *write, request: python_set_write }
  java_set->db: [*read, { <<: *write, request: java_set_write }]
  # timeoutMS limits the whole operation, with server selection and connecting.
  python_whole->db: { waits: { connect: 900, answer: 900, stall: 900, refused: [900, 1400] } }
  # This version of Node's driver ignores timeoutMS (lib/connection_string.js).
  node_whole->db: { waits: { connect: 30000, answer: none, stall: none, refused: 30000 } }
  java_whole->db: { waits: { connect: 900, answer: 900, stall: 900, refused: 900 } }
