faultline: 1
title: Payments is slow for a while, and idempotency keys prevent double charges
cluster: { system: bookshop, settings: { idempotencyKeys: true, catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 50, order: 38, view: 12 } }
phases: { warmup: 1s, baseline: 60s, faults: 120s, recovery: 60s }
timeline:
  - { id: slow, at: 0s, for: 60s, fault: latency, latency: 2500ms, target: payments->orders }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 12"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 70h, service: orders, by: Orders team, text: "Send a key with each charge", was: { idempotencyKeys: false } }
    - { ago: 5h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 10m, service: payments, by: Payments team, text: "Renew the certificate" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Payments team, text: "You are sending us three times as many charges as usual. Did orders change lately? Please check, and roll back if need be." }
  hints:
    - Compare what users get now with the start of the drill.
    - Read what payments does with a charge that it gets again.
    - No customer waits for a charge, and none is charged twice.
  cause: >-
    For a minute, the answers of payments came too late, so orders sent each charge three times. As long as they had
    their keys, payments recognized them, and charged once.
  answers:
    - { cause: latency, at: payments }
    - { cause: no-answer, at: payments }
  remedy: >-
    Check that nobody is charged twice, and wait. Without the keys, as after a rollback of their change, every order
    is charged three times.
  lesson: >-
    A red link doesn't always harm users. A rollback is a change too, so find out what it takes away.
