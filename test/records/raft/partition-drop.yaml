# The leader is cut off with a minority and, without checkQuorum, goes on leading for nobody.
faultline: 1
title: Leader in the minority (drop)
hypothesis: Clients notice nothing.
seed: 4
cluster: { nodes: 5, raft: { checkQuorum: false, requestTimeout: 1s } }
load: { rate: 60/s, mix: { put: 50, get: 50 }, keys: 20, valueSize: 64B, client: { readTimeout: 2s } }
phases: { warmup: 1s, baseline: 4s, faults: 5s, recovery: 8s }
timeline:
  - { id: split-1, at: 1s, for: 4s, fault: partition, mode: drop, target: minority }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 99%" }
  - { metric: unavailability.longest, is: "<= 1s" }
  - { metric: linearizable, is: "ok" }
