faultline: 1
title: A campaign brings more readers than catalog can serve
cluster: { system: bookshop, settings: { mailTemplate: illustrated } }
load: { rate: 30/s, mix: { browse: 70, order: 20, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: campaign, at: 0s, fault: spike, rate: 3x }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 2"
  level: 1
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 50h, service: gateway, by: Platform team, text: "Update the base image" }
    - { ago: 5h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { ago: 12m, service: payments, by: Payments team, text: "Renew the certificate" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "The pages of our books take seconds to load, or they show an error." }
    - { after: 30s, from: Head of sales, text: "This is the best hour of our year. Please don't turn customers away!" }
  hints:
    - Compare the rate of requests with the start of the drill.
    - Find the service that is slow while its own calls are fast, and ask it for its status.
    - All replicas of catalog are busy, and there are spare ones.
  cause: >-
    A campaign tripled the requests. Three replicas of catalog render 50 pages a second, and readers asked for 63.
  answers:
    - { cause: overload, at: catalog }
  remedy: >-
    Add replicas to catalog. Shedding load helps too, but it turns customers away.
  steps:
    - { id: remedy-1, at: 25s, fault: scale, target: catalog, to: 6 }
  lesson: >-
    When nothing is broken and demand is real, add capacity where the queue is.
