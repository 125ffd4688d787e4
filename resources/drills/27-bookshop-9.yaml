faultline: 1
title: Stock fails over, and orders stays with the former primary
cluster: { system: bookshop, settings: { ordersVersion: "3.9" } }
load: { rate: 30/s, mix: { browse: 55, order: 35, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: reboot, at: 0s, for: 6s, fault: crash, target: stock1 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 9"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 45h, service: gateway, by: Platform team, text: "Update the base image" }
    - { ago: 9h, service: orders, by: Orders team, text: "Report purchases to the recommender", was: { ordersVersion: "3.8" } }
    - { ago: 30m, service: payments, by: Payments team, text: "Renew the certificate" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Customers can browse, but they get an error when they order." }
    - { after: 30s, from: Platform team, text: "The machine of stock1 rebooted. The failover worked, and both replicas are healthy again. Shall we restart stock1 once more?" }
  hints:
    - Read the error that orders gets.
    - Ask both replicas of stock for their status, and then orders.
    - The primary is now stock2, but orders still writes to stock1.
  cause: >-
    While stock1 rebooted, stock2 became the primary. Orders looks for the primary only when it starts, so it kept
    writing to a read-only replica.
  answers:
    - { cause: stuck-clients, at: orders }
    - { cause: stuck-clients, at: stock }
    - { cause: stuck-clients, at: stock1 }
  remedy: >-
    Restart orders, so that it finds the new primary. A restart of stock changes nothing.
  steps:
    - { id: remedy-1, at: 25s, for: 5s, fault: restart, down: 0s, target: orders }
  lesson: >-
    The service that reports the error may be right. Test a failover together with its clients.
