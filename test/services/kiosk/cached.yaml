#   web → cache, and reports if that lacks the page
system: 1
name: Kiosk with a cache
settings:
  weakness: [none, stampede, reconnect-storm]
services:
  web:
    run: node cached.mjs
    env: { WEAKNESS: "${weakness}", CACHE: "${cache}", REPORTS: "http://${reports}" }
    ready: GET /health
  cache: { use: valkey }
  reports: { run: node reports.mjs, ready: GET /health }
requests:
  page: GET /page
promises:
  needs: { page: [cache, reports] }
