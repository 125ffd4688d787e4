# Two client groups, and two faults that overlap.
faultline: 1
title: Two groups, two faults at once
hypothesis: A dead follower and a slow one are not noticed.
seed: 8
cluster: { nodes: 5 }
load:
  - { name: web, rate: 80/s, mix: { put: 30, get: 70 }, keys: 20, valueSize: 64B }
  - { name: batch, rate: 20/s, mix: { put: 60, append: 40 }, keys: 10, keyPrefix: b, valueSize: 64B, client: { readTimeout: 4s } }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 8s }
timeline:
  - { id: crash-1, at: 500ms, for: 3s, fault: crash, target: follower }
  - { id: slow-1, at: 1500ms, for: 3s, fault: latency, latency: 80ms, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 99%" }
  - { metric: availability, group: batch, is: ">= 99%" }
  - { metric: recovery, is: "<= 2s" }
  - { metric: linearizable, is: "ok" }
