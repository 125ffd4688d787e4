faultline: 1
title: Ticket shop, call by call
cluster: { system: ticket-shop }
callByCall: { settle: 1s }
expect:
  - { metric: effects.findings, is: "== 0" }
  - { metric: effects.done_twice, is: "== 0" }
  - { metric: effects.lost, is: "== 0" }
  - { metric: effects.half_done, is: "== 0" }
  - { metric: effects.wrong_answers, is: "== 0" }
