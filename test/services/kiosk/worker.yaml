#   worker → jobs
system: 1
name: Kiosk with a worker
settings:
  weakness: [none, early-ack, stuck-worker]
services:
  jobs: { run: node jobs.mjs, ready: GET /health }
  worker:
    run: node worker.mjs
    port: none
    env: { WEAKNESS: "${weakness}", JOBS: "http://${jobs}" }
    ready: { logs: started }
requests:
  order: { to: jobs, http: "POST /jobs/${uuid}" }
checks:
  job-is-done: { each: order, then: { to: jobs, http: "GET /jobs/${uuid}" }, within: 3s, by: worker }
