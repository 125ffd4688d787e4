system: 1
name: dialer
compose: ./compose.yaml
settings: { stockTimeout: 15s }
services:
  store: { port: 8080, speaks: http }
  jobs: { port: 8080, speaks: http, calls: [store] }
  web: { port: 8080, speaks: http, calls: [store], env: { STOCK_TIMEOUT_MS: '${stockTimeout.ms}' } }
requests:
  home: { http: GET /, to: web }
