# No client reaches any node for 1.5 s, while the cluster is well.
faultline: 1
title: Clients refused
hypothesis: Service is back at once when clients are let in again.
seed: 6
cluster: { nodes: 3 }
load: { rate: 100/s, arrivals: constant, mix: { put: 50, get: 50 }, keys: 40, valueSize: 64B }
phases: { warmup: 1s, baseline: 4s, faults: 4s, recovery: 8s }
timeline:
  - { id: door-1, at: 1s, for: 1500ms, fault: partition, mode: refuse, path: client, target: all }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: recovery, fault: door-1, is: "<= 1s" }
  - { metric: recovery.from_heal, fault: door-1, is: "<= 1s" }
  - { metric: leaderless.total, is: "== 0s" }
  - { metric: availability, is: ">= 80%" }
