# Two of three nodes die, and a guard ends the run.
faultline: 1
title: Stopped by a guard
hypothesis: Service goes on without a majority.
seed: 9
cluster: { nodes: 3 }
blastRadius: { nodes: 2, allowQuorumLoss: true }
load: { rate: 100/s, mix: { put: 50, get: 50 }, keys: 40, valueSize: 64B }
phases: { warmup: 1s, baseline: 3s, faults: 8s, recovery: 8s }
timeline:
  - { id: crash-1, at: 1s, for: 7s, fault: crash, target: 2 of all }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
expect:
  - { metric: availability, is: ">= 95%" }
  - { metric: recovery, fault: crash-1, is: "<= 2s" }
  - { metric: linearizable, is: "ok" }
guards:
  - { when: "availability < 20% for 2s", then: stop }
