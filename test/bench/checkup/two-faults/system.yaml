# A system whose weakness no single experiment shows. Both commands take about two minutes:
#
#   faultline checkup test/bench/checkup/two-faults/system.yaml --trust --only back-silent,back-down
#     back-down: No recovery, only after back-silent
#   the same with --set weakness=late
#     back-down is not blamed, and back-silent-later is an outage
system: 1
name: Two faults
settings: { weakness: [both, late] }
services:
  web:
    run: node web.mjs
    env: { BACK: 'http://${back}', WEAKNESS: '${weakness}' }
    ready: GET /health
  back:
    run: node ../../../services/service.mjs
requests:
  view: GET /orders
promises:
  needs: { view: [back] }
