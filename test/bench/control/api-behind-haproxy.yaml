# A replica dies three times. HAProxy gives it up after three checks.
# That happens in the recovery phase, which every plan needs anyway: the run stays short.
faultline: 1
title: "Control: api-behind-haproxy"
cluster: { system: api-behind-haproxy, settings: { checkEvery: 400ms } }
load: { rate: 100/s, arrivals: constant, mix: { put: 100 }, keys: 100000, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 1s, faults: 1s, recovery: 9s }
timeline:
  - { id: crash, phase: recovery, at: 0s, fault: crash, target: n1, for: 1900ms, repeat: 3, every: 3s }
