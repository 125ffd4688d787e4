faultline: 1
title: A job dies with its worker
hypothesis: Every confirmed order gets its mail, even if the mailer crashes.
seed: 42
cluster:
  system: ticket-shop
  settings: { idempotencyKey: true, transaction: true, outbox: true, acknowledge: true, printTime: 110ms }
load: { rate: 10/s, mix: { order: 100 } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: first-crash, at: 0s, for: 500ms, fault: crash, target: mailer }
  - { id: second-crash, at: 4s, for: 500ms, fault: crash, target: mailer }
expect:
  - { metric: check, check: ticket-is-mailed, is: ok }
variants:
  # BRPOP has removed the job that the mailer works on.
  bad: { cluster.settings.acknowledge: false }
  # BLMOVE has moved it to a second list, where the restarted mailer finds it.
  good: {}
