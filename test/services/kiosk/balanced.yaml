#   balancer → web ×2
system: 1
name: Kiosk with a balancer
settings:
  weakness: [none, early-close, blind-balancer, patient-balancer]
services:
  balancer: { run: node ../post-office/balancer.mjs, env: { WEAKNESS: "${weakness}", REPLICAS: "${web.hosts}" } }
  web: { run: node web.mjs, replicas: 2, env: { WEAKNESS: "${weakness}" }, ready: GET /health }
requests:
  page: GET /page
promises:
  needs: { page: [web] }
