# Four faults, one after the other.
faultline: 1
title: Diagnosis, faults of NATS
seed: 301
cluster: { system: nats-jetstream, nodes: 3 }
load: { rate: 50/s, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 4s, faults: 28s, recovery: 7s }
timeline:
  - { id: slow-1, at: 0s, for: 4s, fault: latency, latency: 40ms, target: follower }
  - { id: cut-1, at: 8s, for: 4s, fault: partition, mode: drop, target: follower }
  - { id: pause-1, at: 16s, for: 4s, fault: pause, target: follower }
  - { id: crash-1, at: 24s, for: 4s, fault: crash, target: leader }
