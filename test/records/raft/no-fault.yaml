# Nothing happens: every figure of disturbance is zero.
faultline: 1
title: No fault
hypothesis: Nothing happens.
seed: 1
cluster: { nodes: 3 }
load: { rate: 100/s, mix: { put: 30, get: 40, append: 10, cas: 10, delete: 10 }, keys: 20, valueSize: 64B }
phases: { warmup: 1s, baseline: 3s, faults: 2s, recovery: 7s }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 99%" }
  - { metric: elections, is: "== 0" }
  - { metric: leaderless.total, is: "== 0s" }
  - { metric: latency.p50, op: read, is: "<= 100ms" }
  - { metric: latency.p90, op: write, phase: baseline, is: "<= 100ms" }
  - { metric: linearizable, is: "ok" }
