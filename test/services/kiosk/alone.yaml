# One service without a dependency.
system: 1
name: Kiosk
settings:
  weakness: [none, stale-lock, abrupt-stop, endless-stop, early-ready]
services:
  web: { run: node web.mjs, env: { WEAKNESS: "${weakness}", LOCK: "${dir}/lock", WARM_UP_MS: 600 }, ready: GET /health }
requests:
  page: GET /page
