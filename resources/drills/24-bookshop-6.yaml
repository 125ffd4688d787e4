faultline: 1
title: A replica of catalog dies, and the others take its pages
cluster: { system: bookshop, settings: { catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 45, order: 35, view: 20 } }
phases: { warmup: 1s, baseline: 60s, faults: 120s, recovery: 60s }
timeline:
  - { id: host, at: 0s, fault: crash, target: 1 of catalog }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 6"
  level: 2
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 20h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { ago: 7h, service: db, by: Platform team, text: "Add an index on orders" }
    - { ago: 25m, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Platform team, text: "One of your machines has just failed. We will replace it tomorrow." }
    - { after: 40s, from: Colleague on call, text: "Catalog was released less than an hour ago. Shall we roll it back, to be safe?" }
  hints:
    - Compare what users get now with the start of the drill.
    - Two replicas of catalog render 33 pages a second. Compare that with what readers ask for.
    - Users notice nothing.
  cause: >-
    One of three replicas of catalog died. The other two had the capacity for its pages.
  remedy: >-
    Declare no incident. Start the replica again, or write a ticket for it.
  lesson: >-
    Know how much spare capacity your replicas have. Then you can tell a ticket from an incident.
