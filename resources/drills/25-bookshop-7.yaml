faultline: 1
title: The mailer waits for ever on a dead connection
cluster: { system: bookshop, settings: { mailTemplate: illustrated, catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 50, order: 38, view: 12 } }
phases: { warmup: 1s, baseline: 60s, faults: 120s, recovery: 60s }
timeline:
  - { id: firewall, at: 0s, for: 2s, fault: dead-connections, target: mailer->db }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 7"
  level: 2
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 58h, service: orders, by: Orders team, text: "Halve the pool, to spare the database", was: { connections: 20 } }
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 27h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { ago: 3h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 15m, service: gateway, by: Platform team, text: "Update the base image" }
  scale: { catalog: 6 }
  messages:
    - { after: 15s, from: Customer support, text: "Several customers have paid, but they have no receipt yet." }
    - { after: 35s, from: Colleague on call, text: "All graphs are green, and every process runs. Their spam filters, perhaps?" }
  hints:
    - Receipts are not a part of any request. Find out who sends them.
    - Read the log of the mailer, and ask db for its status twice.
    - The mailer runs, but has stopped calling db, and the unmailed orders pile up.
  cause: >-
    A firewall forgot the mailer's connection to db. The mailer has no timeout, so it waited for ever. No request
    failed, so nobody was paged.
  answers:
    - { cause: stuck-worker, at: mailer }
  remedy: >-
    Restart the mailer. It opens a new connection, and works off its backlog.
  steps:
    - { id: remedy-1, at: 25s, for: 5s, fault: restart, down: 0s, target: mailer }
  lesson: >-
    A running worker can still be stuck. Alert on the age of the oldest job.
