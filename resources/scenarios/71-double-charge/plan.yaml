faultline: 1
title: A retry charges the card twice
hypothesis: No order is charged twice when answers of payments are lost.
seed: 42
cluster:
  system: ticket-shop
  settings: { idempotencyKey: true, transaction: true, outbox: true, acknowledge: true }
load: { rate: 10/s, mix: { order: 100 } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: lost-receipts, at: 1s, for: 4s, fault: lost-answer, target: orders->payments, route: POST /charges, share: 30% }
expect:
  - { metric: check, check: charged-once, is: ok }
variants:
  # payments has made the charge, but orders can't know that, and sends it again.
  bad: { cluster.settings.idempotencyKey: false }
  # payments recognizes the second call by its key.
  good: {}
