faultline: 1
title: An order without its ticket
hypothesis: No order is stored without its ticket when a statement fails.
seed: 42
cluster:
  system: ticket-shop
  settings: { idempotencyKey: true, transaction: true, outbox: true, acknowledge: true }
load: { rate: 10/s, mix: { order: 100 } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: deadlocks, at: 1s, for: 4s, fault: database-error, error: deadlock, target: orders->db, statement: INSERT INTO tickets, share: 30% }
expect:
  - { metric: check, check: orders-are-whole, is: ok }
variants:
  # The order is stored before its ticket fails.
  bad: { cluster.settings.transaction: false }
  # The order is rolled back with its ticket.
  good: {}
