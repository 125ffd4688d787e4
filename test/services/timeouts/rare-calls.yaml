# Only some requests call rare: every other one, or the first after a start.
system: 1
name: Rare calls
services:
  web:
    run: node values.mjs
    env:
      RARE_URL: http://${rare}/a
      RARE_TIMEOUT_MS: 100
      SPARE_URL: http://${spare}/a
  rare: { answers: { GET /a: 200 } }
  spare: { answers: { GET /a: 200 } }
requests:
  turns: GET /turns
  cached: GET /cached
