faultline: 1
title: Each failed report to the recommender leaks a database connection
cluster: { system: bookshop, settings: { ordersVersion: "3.9", mailTemplate: illustrated } }
load: { rate: 30/s, mix: { browse: 60, order: 27, view: 13 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: errors, at: 0s, fault: http-error, status: 503, share: 40%, target: orders->recommender }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 10"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 29h, service: orders, by: Orders team, text: "Report purchases to the recommender", was: { ordersVersion: "3.8" } }
    - { ago: 4h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 20m, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Customer support, text: "Customers can browse, but they can neither order nor see their orders." }
    - { after: 32s, from: Colleague on call, text: "Orders complains about the database, which got an index today. Shall we restart db, or allow more connections?" }
  hints:
    - Ask orders and db for their status. Do they agree on how busy the database is?
    - Connections are in use, but no queries run. Read what orders logged before its pool was empty.
    - Since version 3.9, each purchase that can't be reported costs a connection.
  cause: >-
    The recommender refused some reports of purchases. Version 3.9 of orders then never gave its database connection
    back, so all ten were gone within seconds.
  answers:
    - { cause: exhausted-pool, at: orders }
    - { cause: bad-change, at: orders }
  remedy: >-
    Roll back orders to 3.8. A restart or a larger pool only buys time.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: orders, settings: { ordersVersion: "3.8" } }
  lesson: >-
    An empty pool in front of an idle database is a leak. Leaks hide in the code for errors, which seldom runs.
