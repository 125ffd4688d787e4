#   web → stock
system: 1
name: Kiosk with stock
settings:
  weakness: [none, exit-at-start, no-second-try]
services:
  web: { run: node web.mjs, env: { WEAKNESS: "${weakness}", STOCK: "http://${stock}" }, ready: GET /health }
  stock: { run: node web.mjs, ready: GET /health }
requests:
  page: GET /page
promises:
  needs: { page: [stock] }
