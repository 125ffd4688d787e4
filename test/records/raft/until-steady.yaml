# One connection carries about 20 requests a second, so the warm-up lowers the rate. Only the records have that rate,
# and the time at which the later phases begin.
faultline: 1
title: Until steady
hypothesis: Writes come back within 2 s.
seed: 12
cluster: { nodes: 3, network: { latency: 25ms }, raft: { electionTimeout: [500ms, 800ms] } }
load: { rate: up to 60/s, keys: 20, valueSize: 64B, client: { pool: 1 } }
phases: { warmup: until steady or 20s, baseline: 4s, faults: 4s, recovery: 8s }
timeline:
  - { id: crash-1, at: 1s, for: 2s, fault: crash, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: recovery, fault: crash-1, is: "<= 2s" }
  - { metric: availability, phase: baseline, is: ">= 99%" }
  - { metric: elections, phase: faults, is: "== 1" }
  - { metric: goodput, phase: recovery, is: ">= 4/s" }
