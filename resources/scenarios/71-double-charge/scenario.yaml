title: "A retry charges the card twice"
incident:
  what: "Customers of Akash Console were charged two or three times for one purchase. They repeated a slow charge that had succeeded, and it had no idempotency key."
  when: "2026-07-15"
  source:
    - https://github.com/akash-network/console/pull/3449
unlike: "Here a service repeats the charge, not a person: orders tries again after 500 ms without an answer."
watch:
  - "Orders keep succeeding in both variants. Only the check charged-once shows the second charges."
operator:
  - "Send the same idempotency key with each try, and store it under a unique constraint together with the charge."
faults: [lost-answer]
tells:
  bad: "no idempotency key"
  good: "an idempotency key"
  metrics: [check]
