# The leader dies three times.
# That happens in the recovery phase, which every plan needs anyway: the run stays short.
faultline: 1
title: "Control: etcd"
cluster: { system: etcd, nodes: 3, raft: { heartbeat: 30ms, electionTimeout: [150ms, 300ms] } }
load: { rate: 100/s, arrivals: constant, mix: { put: 100 }, keys: 100000, client: { readTimeout: 3s } }
phases: { warmup: 1s, baseline: 1s, faults: 1s, recovery: 7500ms }
timeline:
  - { id: crash, phase: recovery, at: 0s, fault: crash, target: leader, for: 1200ms, repeat: 3, every: 2500ms }
