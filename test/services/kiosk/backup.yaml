#   web → stock, and backup if that is down
system: 1
name: Kiosk with a backup
settings:
  weakness: [none, fallback-timeout]
services:
  web:
    run: node web.mjs
    env: { WEAKNESS: "${weakness}", STOCK: "http://${stock}", BACKUP: "http://${backup}" }
    ready: GET /health
  stock: { run: node web.mjs, ready: GET /health }
  backup: { run: node web.mjs, ready: GET /health }
requests:
  page: GET /page
promises:
  needs: { page: [stock] }
