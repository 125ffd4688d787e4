# Nothing happens: any incident here is a false alarm.
faultline: 1
title: Diagnosis, healthy HAProxy
seed: 301
cluster: { system: api-behind-haproxy, nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: lb, support: true }] }
load: { rate: 50/s, mix: { put: 100 }, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 4s, faults: 7s, recovery: 3s }
