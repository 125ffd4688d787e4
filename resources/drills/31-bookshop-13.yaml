faultline: 1
title: An empty cache can't fill, because every query times out
cluster: { system: bookshop }
load: { rate: 30/s, mix: { browse: 60, order: 27, view: 13 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: patch, at: 0s, for: 3s, fault: restart, down: 0s, target: cache }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 13"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 31h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { ago: 3h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 18m, service: gateway, by: Platform team, text: "Update the base image" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Customer support, text: "Nothing works: no pages, and hardly any orders." }
    - { after: 32s, from: Colleague on call, text: "The database is overloaded, and it got an index today. The cache is up and answers at once. Shall we restart db?" }
  hints:
    - Find out who sends db more calls than before, and why.
    - Ask catalog for its status twice, and compare the hits with the misses. Then look at which query is slow.
    - The cache is empty, and only a query that ends in time can fill it. Reviews make the query expensive.
  cause: >-
    The cache restarted and was empty. Db answers ten queries with reviews a second, and got 18. Each answer came
    after catalog had given up, so the cache stayed empty.
  answers:
    - { cause: cold-cache, at: cache }
    - { cause: cold-cache, at: catalog }
  remedy: >-
    Switch reviews off until the cache is warm, or raise dbTimeout. A restart of the cache loses the little that it
    has.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: catalog, settings: { reviews: false } }
  lesson: >-
    A cache that is up can still be empty. Know how you would fill it while the traffic goes on.
