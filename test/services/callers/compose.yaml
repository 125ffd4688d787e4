# Services that call each other on request, and answer with what they saw. `vault` is out of reach for all but `other`.
name: callers
x-service: &service
  image: faultline-test-base
  command: node /caller.mjs
  volumes: ["./caller.mjs:/caller.mjs:ro"]
  expose: [80]
  # A name that doesn't resolve must not hold up the lookups of others.
  dns_opt: ["timeout:1", "attempts:1"]
  environment: { UV_THREADPOOL_SIZE: 128 }
services:
  web: { <<: *service, ports: ["127.0.0.1::80"] }
  api: { <<: *service, expose: [80, 7000, 7001], deploy: { replicas: 2 } }
  shared: { <<: *service, networks: { default: { aliases: [shared.example] } } }
  other: { <<: *service, networks: [default, inner] }
  vault: { <<: *service, networks: [inner] }
networks:
  inner: { internal: true }
