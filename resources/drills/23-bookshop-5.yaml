faultline: 1
title: A canary of catalog fails a third of the pages
cluster: { system: bookshop, settings: { catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 80, order: 14, view: 6 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: canary, at: 0s, fault: deploy, target: 1 of catalog, settings: { catalogVersion: "7.4" } }
  - { id: receipts, at: 4s, fault: deploy, target: mailer, settings: { mailTemplate: illustrated } }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 5"
  level: 2
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 75h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 6h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { fault: canary, by: Catalog team, text: "Show the covers of books" }
    - { fault: receipts, by: Marketing, text: "Receipts with pictures of the covers" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Pages sometimes show an error. After a reload, they usually work." }
    - { after: 30s, from: Colleague on call, text: "I asked catalog1 to catalog3 for their health, and all are fine. Marketing deployed last." }
  hints:
    - Work out which share of the pages fails, and what that share could stand for.
    - Compare the status and the logs of the replicas of catalog.
    - One replica runs version 7.4.
  cause: >-
    One of three replicas of catalog got version 7.4, which failed every page. Its health check stayed green.
  remedy: >-
    Roll back the canary, or isolate its replica.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: same as canary, settings: { catalogVersion: "7.3" } }
  lesson: >-
    When a steady share of requests fails, compare the replicas. The newest change is not always the guilty one.
