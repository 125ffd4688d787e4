# Three requests make the same call. It fails the first, ends the process in the second, and its error passes the third.
system: 1
name: Few failures
services:
  brittle: { run: node app.mjs brittle, env: { STOCK: "http://${stock}" } }
  stock: { run: node app.mjs }
requests:
  safe: GET /safe
  fatal: GET /fatal
  careless: GET /careless
