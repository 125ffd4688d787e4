faultline: 1
title: Retries keep catalog overloaded after a short rush
cluster: { system: bookshop, settings: { catalogRetries: 3, catalogTimeout: 800ms, mailTemplate: illustrated, catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 70, order: 20, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: rush, at: 0s, for: 6s, fault: spike, rate: 3x }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 11"
  level: 3
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 11h, service: orders, by: Payments team, text: "Retry charges that get no answer", was: { payRetries: 0 } }
    - { ago: 96h, service: catalog, by: Catalog team, text: "Fail fast when db hangs", was: { dbTimeout: 5s } }
    - { ago: 52h, service: gateway, by: Platform team, text: "Hide short blips from readers", was: { catalogRetries: 0, catalogTimeout: 2s } }
    - { ago: 8h, service: mailer, by: Marketing, text: "Receipts with pictures of the covers", was: { mailTemplate: plain } }
    - { ago: 35m, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "The pages of our books take seconds to load, or they show an error." }
    - { after: 32s, from: Marketing, text: "Our newsletter caused a rush, but that was over after a few seconds. It can't be us." }
  hints:
    - Compare the requests of users with the calls that catalog gets.
    - Users send no more than before, and they don't retry. Read the log of the gateway.
    - The gateway requests each page four times, and catalog renders pages that nobody waits for.
  cause: >-
    A rush of 6 s filled the queues of catalog. From then on, every call timed out or was refused, and was sent three
    more times, which kept the queues full.
  answers:
    - { cause: retry-storm, at: catalog }
    - { cause: retry-storm, at: gateway }
    - { cause: metastable, at: catalog }
  remedy: >-
    Set catalogRetries to 0. More replicas work too. Stopping the retries of users doesn't help, because the gateway
    makes its own.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: gateway, settings: { catalogRetries: 0 } }
  lesson: >-
    An overload can outlast its cause. Limit retries to a small share of all calls.
