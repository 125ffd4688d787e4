faultline: 1
title: The order is stored, and its message is lost
hypothesis: Every confirmed order gets its mail, even if messages to the queue are lost.
seed: 42
cluster:
  system: ticket-shop
  settings: { idempotencyKey: true, transaction: true, outbox: true, acknowledge: true }
load: { rate: 10/s, mix: { order: 100 } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: lost-jobs, at: 1s, for: 4s, fault: lost-call, as: reset, target: orders->queue, statement: LPUSH, share: 30% }
expect:
  - { metric: check, check: ticket-is-mailed, is: ok }
variants:
  # orders logs the error, and confirms the order.
  bad: { cluster.settings.outbox: false }
  # The order stays in the outbox until its job is in the queue.
  good: {}
