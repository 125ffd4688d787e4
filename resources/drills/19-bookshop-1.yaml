faultline: 1
title: A release of orders breaks every order without a coupon
cluster: { system: bookshop, settings: { catalogVersion: "7.3" } }
load: { rate: 30/s, mix: { browse: 55, order: 35, view: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 150s, recovery: 60s }
timeline:
  - { id: release, at: 0s, fault: deploy, target: orders, settings: { ordersVersion: "4.0" } }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 1s } }
drill:
  service: "Bookshop, day 1"
  level: 1
  brief: >-
    Customers browse books, order them, and view their orders. Each order is charged once, and its receipt is mailed
    within 10 s. Of the two replicas of stock, one is the primary. An audit views each order twice, so orders gets
    more calls than customers make.
  changes:
    - { ago: 26h, service: catalog, by: Catalog team, text: "Sort the reviews by date", was: { catalogVersion: "7.2" } }
    - { ago: 3h, service: payments, by: Payments team, text: "Renew the certificate" }
    - { fault: release, by: Orders team, text: "Support coupons" }
  scale: { catalog: 6 }
  messages:
    - { after: 12s, from: Customer support, text: "Customers can browse, but they get an error when they order." }
    - { after: 35s, from: Orders team, text: "Our tests were green. Give us half an hour, and we will look for the bug." }
  hints:
    - Find the request that fails, and read the log of the last service that it reaches.
    - Compare the time of the first error with the recent changes.
    - The errors began with version 4.0 of orders.
  cause: >-
    Version 4.0 of orders expected a coupon in each order. No customer had one, so every order failed.
  remedy: >-
    Roll back the release. A restart starts the same code again.
  steps:
    - { id: remedy-1, at: 25s, fault: deploy, target: orders, settings: { ordersVersion: "3.8" } }
  lesson: >-
    Ask first what has changed. Roll back, and look for the bug afterwards.
