# Orders are lost, and the only check holds.
faultline: 1
title: The queue refuses
cluster: { system: ../../services/forgetful/backlog-checked.yaml }
load: { rate: 20/s }
phases: { warmup: 500ms, baseline: 1s, faults: 2s, recovery: 1s }
slos: [{ name: availability, objective: 99%, good: { within: 4s } }]
timeline: [{ id: away, at: 0s, for: 2s, fault: partition, mode: refuse, target: web->queue }]
expect: [{ metric: check, check: no-backlog, is: ok }]
