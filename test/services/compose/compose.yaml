# A small shop, written as teams write theirs: host names stand in the code, and nothing in it knows of Faultline.
name: shop
services:
  web:
    build: .
    command: web
    ports: ["127.0.0.1:18080:8080"]
    environment:
      TIMEOUT_MS: ${SHOP_TIMEOUT_MS:-1000}
    depends_on: [api, redis]
  api:
    build: .
    command: api # listens on 8080 too, but says so nowhere
    depends_on:
      migrate: { condition: service_completed_successfully }
      pay: { condition: service_started }
  pay:
    build: .
    command: pay
    expose: [9090]
    deploy: { replicas: 2 }
  worker:
    build: .
    command: worker
    depends_on: [redis]
  migrate:
    build: .
    command: migrate
    depends_on:
      redis: { condition: service_healthy }
  redis:
    image: faultline-test-base
    command: redis-server --protected-mode no --save ""
    expose: [6379]
    healthcheck: { test: "printf 'PING\\r\\nQUIT\\r\\n' | nc 127.0.0.1 6379 | grep PONG", interval: 500ms, retries: 60 }
