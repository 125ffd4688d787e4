# Four faults, one after the other.
faultline: 1
title: Diagnosis, faults of HAProxy
seed: 301
cluster: { system: api-behind-haproxy, nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: lb, support: true }] }
load: { rate: 50/s, mix: { put: 100 }, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 4s, faults: 28s, recovery: 7s }
timeline:
  - { id: slow-1, at: 0s, for: 4s, fault: latency, latency: 40ms, target: n2 }
  - { id: cut-1, at: 8s, for: 4s, fault: partition, mode: drop, target: n2 }
  - { id: pause-1, at: 16s, for: 4s, fault: pause, target: n2 }
  - { id: crash-1, at: 24s, for: 4s, fault: crash, target: n1 }
