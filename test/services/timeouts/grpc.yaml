# gRPC's clients in three languages: with defaults, a retry policy, wait-for-ready and keepalive.
system: 1
name: Clients of gRPC
x-callee: &callee { run: node grpc.mjs callee, speaks: grpc }
x-callees: &callees { plain: '${plain}', retrying: '${retrying}', waiting: '${waiting}', pinging: '${pinging}' }
readyWithin: 3m
services:
  node:
    run: node grpc.mjs clients
    env: { <<: *callees, DEADLINE_MS: '2500' }
  python:
    run: sh -c 'PYTHONPATH=$(node libraries.mjs python) exec python3 -B grpc_clients.py clients'
    env: *callees
  go: { run: go -C ../drivers run ../timeouts/grpc.go clients, env: *callees }
  plain: *callee
  retrying: *callee
  waiting: *callee
  pinging: *callee
requests:
  node_plain: { to: node, http: GET /plain }
  node_retrying: { to: node, http: GET /retrying }
  node_waiting: { to: node, http: GET /waiting }
  node_pinging: { to: node, http: GET /pinging }
  python_plain: { to: python, http: GET /plain }
  python_retrying: { to: python, http: GET /retrying }
  python_waiting: { to: python, http: GET /waiting }
  python_pinging: { to: python, http: GET /pinging }
  go_plain: { to: go, http: GET /plain }
  go_retrying: { to: go, http: GET /retrying }
  go_waiting: { to: go, http: GET /waiting }
  go_pinging: { to: go, http: GET /pinging }
