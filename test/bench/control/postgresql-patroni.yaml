# The primary dies once. Its lock lasts 20 s, which is the least that Patroni allows.
# That happens in the recovery phase, which every plan needs anyway: the run stays short.
faultline: 1
title: "Control: postgresql-patroni"
cluster: { system: postgresql-patroni, settings: { ttl: 20s, loopWait: 2s, retryTimeout: 5s } }
load: { rate: 100/s, arrivals: constant, mix: { put: 100 }, keys: 100000, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 1s, faults: 1s, recovery: 30s }
timeline:
  - { id: crash, phase: recovery, at: 0s, fault: crash, target: leader, for: 29s }
