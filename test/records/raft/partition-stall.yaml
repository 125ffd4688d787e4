# What the leader sends and is sent waits; its answers come after the heal.
faultline: 1
title: Leader isolated (stall)
hypothesis: A leader cut off is replaced within 2 s.
seed: 5
cluster: { nodes: 3 }
load: { rate: 100/s, mix: { put: 40, get: 40, append: 20 }, keys: 40, valueSize: 64B }
phases: { warmup: 1s, baseline: 4s, faults: 5s, recovery: 8s }
timeline:
  - { id: cut-1, at: 1s, for: 3s, fault: partition, mode: stall, target: leader }
expect:
  - { metric: recovery, fault: cut-1, is: "<= 2s" }
  - { metric: leaderless.total, is: "<= 2s" }
  - { metric: lost_writes, is: "== 0" }
