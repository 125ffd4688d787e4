# Nothing happens: any incident here is a false alarm.
faultline: 1
title: Diagnosis, healthy Patroni
seed: 301
cluster: { system: postgresql-patroni, nodes: 3 }
load: { rate: 50/s, client: { readTimeout: 1s } }
phases: { warmup: 1s, baseline: 4s, faults: 7s, recovery: 3s }
