# The leader of the stream dies once. The others wait four to nine seconds for it.
# That happens in the recovery phase, which every plan needs anyway: the run stays short.
faultline: 1
title: "Control: nats-jetstream"
cluster: { system: nats-jetstream }
load: { rate: 100/s, arrivals: constant, mix: { put: 100 }, keys: 100000, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 1s, faults: 1s, recovery: 12s }
timeline:
  - { id: crash, phase: recovery, at: 0s, fault: crash, target: leader, for: 11s }
