# Everything is answered, too late for the objective.
faultline: 1
title: Slow links and a slow disk
hypothesis: 99 of 100 requests are answered within 50 ms.
seed: 7
cluster: { nodes: 3, raft: { electionTimeout: [800ms, 1500ms] } }
load: { rate: 100/s, mix: { put: 60, get: 40 }, keys: 40, valueSize: 64B }
phases: { warmup: 1s, baseline: 4s, faults: 6s, recovery: 8s }
timeline:
  - { id: links-1, at: 500ms, for: 2s, fault: latency, latency: 60ms, jitter: 10ms, target: "leader->*" }
  - { id: disk-1, at: 3500ms, for: 2s, fault: fsync-slow, delay: 80ms, target: all }
slos:
  - { name: fast, objective: 99%, good: { outcome: ok, within: 50ms, check: value } }
expect:
  - { metric: availability, is: ">= 99%" }
  - { metric: latency.p99, phase: faults, is: "<= 50ms" }
  - { metric: recovery, fault: links-1, is: "<= 5s" }
