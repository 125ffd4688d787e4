system: 1
name: Wallet
settings: { mended: false }
services:
  wallet:
    run: node wallet.mjs
    env: { DATABASE_URL: '${db.url}', CACHE_URL: '${cache.url}', MENDED: '${mended}' }
    ready: GET /health
  db: { use: postgresql }
  cache: { use: redis }
requests:
  pay: { http: POST /pay, headers: { Idempotency-Key: '${uuid}' }, json: { amount: 30 } }
  rename: { http: PUT /name, json: { name: 'wallet ${counter}' } }
  vote: { http: POST /votes, headers: { Idempotency-Key: '${uuid}' } }
  name: GET /name
  votes: GET /votes
