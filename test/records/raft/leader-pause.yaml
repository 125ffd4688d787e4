# The leader stands still for 3 s and goes on believing that it leads.
faultline: 1
title: Leader paused
hypothesis: A leader that stands still is replaced.
seed: 3
cluster: { nodes: 5, raft: { electionTimeout: [400ms, 600ms] } }
load: { rate: 80/s, mix: { put: 50, get: 50 }, keys: 30, valueSize: 64B, client: { readTimeout: 2500ms } }
phases: { warmup: 1s, baseline: 4s, faults: 5s, recovery: 8s }
timeline:
  - { id: pause-1, at: 1s, for: 3s, fault: pause, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: recovery, is: "<= 10s" }
  - { metric: latency.p99, is: "<= 4s" }
  - { metric: latency.max, phase: baseline, is: "<= 1s" }
  - { metric: linearizable, is: "ok" }
