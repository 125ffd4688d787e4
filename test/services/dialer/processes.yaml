system: 1
name: dialer
settings: { stockTimeout: 15s }
services:
  store: { run: node dialer.mjs }
  jobs: { run: node dialer.mjs, env: { STORE: '${store}' } }
  web: { run: node dialer.mjs, env: { STORE: '${store}', PAY_WAIT: 1500, STOCK_TIMEOUT_MS: '${stockTimeout.ms}' } }
  bank: { host: bank.example, answers: { GET /: { status: 200 } } }
requests:
  home: { http: GET /, to: web }
