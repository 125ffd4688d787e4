# The primary dies once, since Sentinel pauses between two failovers.
# That happens in the recovery phase, which every plan needs anyway: the run stays short.
faultline: 1
title: "Control: valkey-sentinel"
cluster: { system: valkey-sentinel, settings: { downAfter: 1s } }
load: { rate: 100/s, arrivals: constant, mix: { put: 100 }, keys: 100000, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 1s, faults: 1s, recovery: 7s }
timeline:
  - { id: crash, phase: recovery, at: 0s, fault: crash, target: leader, for: 4s }
