faultline: 1
title: Every page waits for recommendations that it doesn't need
cluster: { system: bookshop, settings: { catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 60, order: 27, view: 13 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: slow, at: 0s, fault: latency, latency: 1500ms, target: recommender->catalog }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 3"
  level: 1
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 30h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 4h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 40m, service: gateway, by: Platform team, text: "Update the base image" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Customers say that the shop is very slow today." }
    - { after: 30s, from: Colleague on call, text: "Catalog is the slow one. Shall we give it more replicas?" }
  hints:
    - Follow the slow calls from the gateway to the right, and find the last service that is slow.
    - The renderers of catalog are idle. Work out what it waits for, and whether it needs that.
    - The link to the recommender is slow, and recommendations are a feature that has a switch.
  cause: >-
    The answers of the recommender took 1.5 s on their way. Catalog waited for them on every page, although a page is
    complete without them.
  remedy: >-
    Switch recommendations off. More replicas of catalog would only wait too.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: catalog, settings: { recommendations: false } }
  lesson: >-
    Give up a feature to save the service. An optional call needs a short timeout, and a switch.
