# Each route of web treats the failures of its dependencies in another way, and app.mjs says how.
system: 1
name: Failures
services:
  web:
    run: node app.mjs web
    env:
      PRICES: http://${prices}
      REVIEWS: http://${reviews}
      RATES: http://${rates}
      BOOKS: http://${books}
      MOTTOS: http://${mottos}
      MAIN: http://${main}
      SPARE: http://${spare}
      ATLAS: http://${atlas}
      USERS: http://${users}
      CLOCK: ${clock}
      REDIS_URL: ${cache.url}
  brittle: { run: node app.mjs brittle, env: { STOCK: "http://${stock}" } }
  serial: { run: node app.mjs serial, env: { STOCK: "http://${stock}" } }
  prices: { run: node app.mjs }
  reviews: { run: node app.mjs }
  rates: { run: node app.mjs }
  books: { run: node app.mjs }
  mottos: { run: node app.mjs }
  stock: { run: node app.mjs }
  main: { run: node app.mjs }
  spare: { run: node app.mjs }
  atlas: { run: node app.mjs }
  users: { run: node app.mjs }
  clock: { run: node app.mjs clock, speaks: tcp }
  cache: { use: valkey }
requests:
  login: { to: web, http: POST /login, setup: true, keep: token }
  price: { to: web, http: GET /price }
  page: { to: web, http: GET /page }
  careless: { to: web, http: GET /careless }
  guarded: { to: web, http: GET /guarded }
  remembering: { to: web, http: GET /remembering }
  book: { to: web, http: "GET /book?id=${uuid}" }
  switching: { to: web, http: GET /switching }
  star: { to: web, http: GET /star }
  time: { to: web, http: "GET /time?token=${token}" }
  item: { to: web, http: "GET /item?id=${uuid}" }
  motto: { to: web, http: GET /motto }
  safe: { to: brittle, http: GET /safe }
  fatal: { to: brittle, http: GET /fatal }
  queued: { to: serial, http: GET /queued }
