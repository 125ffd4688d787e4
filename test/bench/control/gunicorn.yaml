# The called service dies three times, and is started again after 300 ms.
# That happens in the recovery phase, which every plan needs anyway: the run stays short.
faultline: 1
title: "Control: gunicorn"
cluster: { system: ./services/gunicorn.yaml }
load: { rate: 100/s, arrivals: constant, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 1s, faults: 1s, recovery: 9s }
timeline:
  - { id: crash, phase: recovery, at: 0s, fault: crash, target: back, restart: 300ms, for: 2500ms, repeat: 3, every: 3s }
