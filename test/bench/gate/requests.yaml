# Requests that take a few milliseconds, without a fault. `record.mjs` runs it to find how often a gate misjudges them.
faultline: 1
title: Fast requests
seed: 1
cluster: { nodes: 3 }
load: { rate: 100/s }
phases: { warmup: 1s, baseline: 2s, faults: 1s, recovery: 0s }
expect:
  - { metric: latency.p50, is: "<= 300ms" }
  - { metric: latency.p99, is: "<= 1s" }
  - { metric: availability, is: ">= 95%" }
