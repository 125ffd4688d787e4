faultline: 1
title: A timeout that was shortened days ago meets a slow day
cluster: { system: bookshop, settings: { stockTimeout: 200ms, catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 55, order: 35, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: detour, at: 0s, fault: latency, latency: 350ms, target: stock->orders }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 8"
  level: 2
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 74h, service: orders, by: Orders team, text: "Fail fast when a dependency hangs", was: { stockTimeout: 2s } }
    - { ago: 22h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 2h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { ago: 6m, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Customers can browse, but they get an error when they order." }
    - { after: 30s, from: Platform team, text: "A switch has failed, so some traffic takes a detour until tonight. Nothing is lost, it is only a little slower." }
  hints:
    - Read the log of orders, and look at how long its calls take before they fail.
    - Stock is healthy, and users would wait for a second. Find out why orders doesn't.
    - Orders gives up on stock after 200 ms. It used to wait for 2 s.
  cause: >-
    The answers of stock took 350 ms on a detour. That would have harmed nobody, but three days earlier, the timeout
    of orders had been cut to 200 ms.
  answers:
    - { cause: bad-change, at: orders }
    - { cause: no-answer, at: stock }
  remedy: >-
    Raise stockTimeout, or roll back the change of three days ago.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: orders, settings: { stockTimeout: 2s } }
  lesson: >-
    A change can go unnoticed for days. Choose a timeout by what users can wait for, not by a good day's latency.
