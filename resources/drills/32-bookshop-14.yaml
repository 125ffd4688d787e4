faultline: 1
title: Customers are charged three times behind green graphs
cluster: { system: bookshop, settings: { mailTemplate: illustrated } }
load: { rate: 30/s, mix: { browse: 50, order: 38, view: 12 } }
phases: { warmup: 1s, baseline: 60s, faults: 130s, recovery: 60s }
timeline:
  - { id: slow, at: 0s, fault: latency, latency: 2500ms, target: payments->orders }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 14"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 49h, service: gateway, by: Platform team, text: "Update the base image" }
    - { ago: 6h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { ago: 14m, service: payments, by: Payments team, text: "Renew the certificate" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Customer support, text: "Two customers say that we took more money than their books cost." }
    - { after: 35s, from: Colleague on call, text: "Nobody was paged, and every request is good. Payments got a new certificate today, so I would roll that back." }
  hints:
    - Compare the rate of orders with the calls that payments gets.
    - Read the logs of orders and payments, and search for the id of one order.
    - Orders gives up on a charge that has been made, and sends it again without a key.
  cause: >-
    The answers of payments took 2.5 s. Orders gave up after 2 s and tried twice more, and each attempt was charged.
    Customers had their confirmation at once, so every graph stayed green.
  answers:
    - { cause: duplicates, at: payments }
    - { cause: duplicates, at: orders }
    - { cause: no-answer, at: payments }
  remedy: >-
    Switch idempotencyKeys on. A longer payTimeout or no retries also stop it. Then refund the customers.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: orders, settings: { idempotencyKeys: true } }
  lesson: >-
    A timeout doesn't mean that nothing has happened. Retry a write only with an idempotency key.
