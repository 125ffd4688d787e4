# Orders through RabbitMQ into MongoDB. Each request has one flaw, or none.
system: 1
name: Bakery
services:
  counter:
    run: node counter.mjs
    env: { BROKER_URL: '${queue.url}' }
    ready: GET /health
  baker:
    run: node baker.mjs
    port: none
    env:
      BROKER_URL: ${queue.url}
      DATABASE_URL: ${db.url}
      QUEUES: sound unconfirmed unheeded transient automatic early repeated
    ready: { logs: baking }
  apprentice:
    run: node baker.mjs
    port: none
    env: { BROKER_URL: '${queue.url}', DATABASE_URL: '${db.url}', QUEUES: waiting, RECONNECTS: 'false' }
    ready: { logs: baking }
  queue: { use: rabbitmq }
  db: { use: mongodb }
x-order: &order { to: counter, headers: { Idempotency-Key: '${uuid}' } }
requests:
  sound: { <<: *order, http: POST /sound }
  unconfirmed: { <<: *order, http: POST /unconfirmed }   # it is published without confirms
  unheeded: { <<: *order, http: POST /unheeded }         # a failed confirm is ignored
  transient: { <<: *order, http: POST /transient }       # the message is not persistent
  automatic: { <<: *order, http: POST /automatic }       # automatic acknowledgement
  early: { <<: *order, http: POST /early }               # it is acknowledged before the work
  repeated: { <<: *order, http: POST /repeated }         # each delivery stores a document
  waiting: { <<: *order, http: POST /waiting }           # its consumer never connects again, but nothing is lost
