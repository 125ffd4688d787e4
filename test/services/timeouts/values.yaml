# For comparing values of a timeout. values.mjs says how each link is called.
system: 1
name: Values
services:
  web:
    run: node values.mjs
    env:
      PLAIN_URL: http://${plain}/a
      PLAIN_TIMEOUT_MS: '1500'
      RETRIED_URL: http://${retried}/a
      RETRIED_TIMEOUT_MS: 800
      BACKED_URL: http://${backed}/a
      BACKED_TIMEOUT_MS: 550
      SPARE_URL: http://${spare}/a
      LIMITED_URL: http://${limited}/a
      LIMITED_TIMEOUT_MS: 900
      IGNORED_URL: http://${ignored}/a
      IGNORED_TIMEOUT_MS: 650
  plain: { answers: { GET /a: 200 } }
  retried: { answers: { GET /a: 200 } }
  backed: { answers: { GET /a: 200 } }
  spare: { answers: { GET /a: 200 } }
  limited: { answers: { GET /a: 200 } }
  ignored: { answers: { GET /a: 200 } }
requests:
  plain: GET /plain
  retried: GET /retried
  backed: GET /backed
  limited: GET /limited
  ignored: GET /ignored
promises: { waits: 1200ms }
