faultline: 1
title: A harmless release makes people nervous
cluster: { system: bookshop, settings: { ordersVersion: "3.9", mailTemplate: illustrated } }
load: { rate: 30/s, mix: { browse: 60, order: 27, view: 13 } }
phases: { warmup: 1s, baseline: 60s, faults: 120s, recovery: 60s }
timeline:
  - { id: release, at: 0s, fault: deploy, target: catalog, settings: { catalogVersion: "7.3" } }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 4"
  level: 1
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 28h, service: orders, by: Orders team, text: "Report purchases to the recommender", was: { ordersVersion: "3.8" } }
    - { ago: 2h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { fault: release, by: Catalog team, text: "Sort the reviews by date" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Head of sales, text: "A friend of mine says that the shop feels slow. Did you deploy something? Roll it back!" }
    - { after: 40s, from: Colleague on call, text: "The log shows that processes of catalog have ended. Should we declare an incident?" }
  hints:
    - Compare what users get now with the start of the drill.
    - The replicas of catalog restarted one after the other, as they do in every release.
    - Nothing is wrong.
  cause: >-
    Catalog was released, one replica after the other. Its pages were as fast as before.
  remedy: >-
    Check the graphs, answer the question, and do nothing.
  lesson: >-
    A change and a complaint are not yet an incident. Look at what users get before you act.
