# The leader dies and comes back; writes of all kinds are under way.
faultline: 1
title: Leader crash
hypothesis: Writes come back within 2 s.
seed: 2
cluster: { nodes: 3, raft: { electionTimeout: [500ms, 800ms] } }
load: { rate: 100/s, mix: { put: 30, get: 40, append: 10, cas: 10, delete: 10 }, keys: 20, valueSize: 64B }
phases: { warmup: 1s, baseline: 4s, faults: 5s, recovery: 8s }
timeline:
  - { id: crash-1, at: 1s, for: 3s, fault: crash, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: recovery, fault: crash-1, is: "<= 2s" }
  - { metric: recovery.from_heal, fault: crash-1, is: "<= 2s" }
  - { metric: unavailability.longest, is: "<= 2s" }
  - { metric: leaderless.longest, is: "<= 100ms" }
  - { metric: elections, phase: faults, is: "== 1" }
  - { metric: availability, phase: faults, op: write, is: ">= 99%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: goodput, phase: recovery, is: ">= 50/s" }
  - { metric: attempts, fault: crash-1, is: "<= 2" }
