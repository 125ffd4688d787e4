# Services in Go and Python. Each passes its deadline on in one method, and drops it in the other.
system: 1
name: Deadlines in Go and Python
readyWithin: 3m
services:
  web:
    run: node grpc.mjs clients
    env: { go_middle: '${go_middle}', python_middle: '${python_middle}' }
  go_middle: { run: go -C ../drivers run ../timeouts/grpc.go middle, speaks: grpc, env: { store: '${store}' } }
  python_middle:
    run: sh -c 'PYTHONPATH=$(node libraries.mjs python) exec python3 -B grpc_clients.py middle'
    speaks: grpc
    env: { store: '${store}' }
  store: { run: node grpc.mjs callee, speaks: grpc }
requests:
  go_pass: { to: web, http: GET /go_middle/Pass }
  go_drop: { to: web, http: GET /go_middle/Drop }
  python_pass: { to: web, http: GET /python_middle/Pass }
  python_drop: { to: web, http: GET /python_middle/Drop }
