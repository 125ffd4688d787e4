# Publishers in three languages, without and with confirms, and two consumers.
system: 1
name: Clients of AMQP
x-broker: &broker { broker: '${broker.url}' }
x-python: &python sh -c 'PYTHONPATH=$(node libraries.mjs python) exec python3 -B amqp_clients.py'
readyWithin: 3m
services:
  node_plain: { run: node amqp.mjs plain, env: *broker }
  node_confirming: { run: node amqp.mjs confirming, env: *broker }
  node_limited: { run: node amqp.mjs limited, env: { <<: *broker, CONFIRM_TIMEOUT_MS: '700' } }
  python_plain: { run: *python, env: { plain: '${broker.url}' } }
  python_confirming: { run: *python, env: { confirming: '${broker.url}' } }
  go_plain: { run: go -C ../drivers run ../timeouts/amqp.go plain, env: *broker }
  go_limited: { run: go -C ../drivers run ../timeouts/amqp.go limited, env: *broker }
  worker:
    run: node amqp.mjs worker
    port: none
    env: { <<: *broker, store: 'http://${store}' }
    ready: { logs: started }
  deaf: { run: node amqp.mjs deaf, env: *broker }
  store: { run: node callee.mjs, speaks: http }
  broker: { use: rabbitmq }
requests:
  node_plain: { to: node_plain, http: GET /publish/items }
  node_confirming: { to: node_confirming, http: GET /publish/items }
  node_limited: { to: node_limited, http: GET /publish/items }
  python_plain: { to: python_plain, http: GET /plain }
  python_confirming: { to: python_confirming, http: GET /confirming }
  go_plain: { to: go_plain, http: GET /publish }
  go_limited: { to: go_limited, http: GET /publish }
  worker: { to: node_limited, http: GET /publish/jobs }
  deaf: { to: node_limited, http: GET /publish/mails }
