# All voters die and learners that were cut off take over: acknowledged writes are lost.
faultline: 1
title: Every voter is lost at once
hypothesis: Losing the zone with all voters loses nothing.
seed: 11
cluster:
  nodes:
    - { id: a1, zone: a }
    - { id: a2, zone: a }
    - { id: a3, zone: a }
    - { id: b1, zone: b, learner: true }
    - { id: b2, zone: b, learner: true }
    - { id: b3, zone: b, learner: true }
  raft: { heartbeat: 50ms, electionTimeout: [500ms, 1s] }
blastRadius: { nodes: 3, allowQuorumLoss: true }
load: { rate: 80/s, mix: { put: 50, get: 50 }, keys: 30, valueSize: 64B }
phases: { warmup: 2s, baseline: 3s, faults: 8s, recovery: 8s }
timeline:
  - { id: cut-off, at: 1s, for: 4s, fault: partition, mode: drop, target: "zone(a)->zone(b)" }
  - { id: lost, at: 3s, for: good, fault: crash, target: zone(a) }
  - { id: forced, at: 5s, for: 3s, fault: force-members, target: zone(b) }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: lost_writes, is: "== 0" }
  - { metric: recovery, fault: forced, is: "<= 5s" }
