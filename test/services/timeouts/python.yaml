# Python's clients, each with its defaults and with set values.
system: 1
name: Clients of Python
x-callee: &callee { run: node callee.mjs, speaks: http }
x-python: &python sh -c 'PYTHONPATH=$(node libraries.mjs python) exec python3 -B clients.py'
services:
  python:
    run: *python
    env:
      requests_default: http://${requests_default}
      requests_retry: http://${requests_retry}
      httpx_default: http://${httpx_default}
      httpx_set: http://${httpx_set}
      boto_default: http://${boto_default}
      boto_set: http://${boto_set}
  redis_default: { run: *python, env: { redis_default: '${cache.url}' } }
  redis_set: { run: *python, env: { redis_set: '${cache.url}' } }
  requests_default: *callee
  requests_retry: *callee
  httpx_default: *callee
  httpx_set: *callee
  boto_default: { answers: { GET /*: { json: { AccountUsage: { FunctionCount: 1 } } } } }
  boto_set: { answers: { POST /: { json: { ConsumedCapacity: { TableName: items } } } } }
  cache: { use: valkey }
requests:
  requests_default: { to: python, http: GET /requests_default }
  requests_retry: { to: python, http: GET /requests_retry }
  httpx_default: { to: python, http: GET /httpx_default }
  httpx_set: { to: python, http: GET /httpx_set }
  boto_default: { to: python, http: GET /boto_default }
  boto_set: { to: python, http: GET /boto_set }
  redis_default: { to: redis_default, http: GET /redis_default }
  redis_set: { to: redis_set, http: GET /redis_set }
