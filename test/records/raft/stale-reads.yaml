# A deposed leader answers reads from what it has: the history is not linearizable.
faultline: 1
title: Reads from a deposed leader
hypothesis: Whoever reads sees every write that was acknowledged before.
seed: 10
cluster:
  nodes: [{ id: n1 }, { id: n2, priority: 20 }, { id: n3, priority: 20 }, { id: n4, priority: 20 }, { id: n5, priority: 80 }]
  raft: { reads: local, requestTimeout: 500ms }
load: { rate: 100/s, mix: { put: 15, get: 85 }, keys: 10, valueSize: 64B, client: { readTimeout: 1s } }
phases: { warmup: 3s, baseline: 3s, faults: 8s, recovery: 8s }
timeline:
  - { id: cut-1, at: 500ms, for: 7s, fault: partition, mode: drop, target: n1 }
  - { id: crash-1, at: 4s, for: 2s, fault: crash, target: n5 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: linearizable, is: "ok" }
  - { metric: lost_writes, is: "== 0" }
