# A gRPC server whose messages the lab doesn't decode, and whose data is in memory.
system: 1
name: Till
services:
  web: { run: node till.mjs, env: { TILL: '${till}' }, ready: GET /health }
  till: { run: node till.mjs, speaks: grpc }
x-write: &write { to: web, headers: { Idempotency-Key: '${uuid}' } }
requests:
  pay: { <<: *write, http: POST /pay }              # a retry charges again
  pay_once: { <<: *write, http: POST /pay-once }    # a retry gets the first receipt
  like: { <<: *write, http: POST /likes }           # a restart forgets it
  likes: { to: web, http: GET /likes }
