# The leader dies three times.
# That happens in the recovery phase, which every plan needs anyway: the run stays short.
faultline: 1
title: "Control: faultline"
cluster: { nodes: 3 }
load: { rate: 100/s, arrivals: constant, mix: { put: 100 }, keys: 100000, client: { readTimeout: 3s } }
phases: { warmup: 1s, baseline: 1s, faults: 1s, recovery: 7s }
timeline:
  - { id: crash, phase: recovery, at: 0s, fault: crash, target: leader, for: 1200ms, repeat: 3, every: 2300ms }
