title: "The order is stored, and its message is lost"
incident:
  what: "Lago committed an event, and only then queued its job in Redis. With Redis down, the event was stored and its job never ran."
  when: "2026-09-07"
  source:
    - https://github.com/getlago/lago-api/pull/6319
unlike: "The source describes a bug, not an outage. Lago now removes the event if its job can’t be queued; this shop uses an outbox."
watch:
  - "Orders keep succeeding in both variants. Without an outbox, some are never mailed."
operator:
  - "Write the message to an outbox table in the transaction of the order, and send it from there until that succeeds."
  - "A message can then arrive twice, so its consumer has to recognize a repetition."
faults: [lost-call]
tells:
  bad: "no outbox"
  good: "an outbox"
  metrics: [check]
