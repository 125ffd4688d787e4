faultline: 1
title: An election timeout for one site, used between two coasts
hypothesis: A cluster works between sites that are 100 ms apart.
seed: 42
cluster:
  system: etcd
  nodes: 3
  raft: { heartbeat: 120ms, electionTimeout: [1200ms, 2400ms] }
load: { rate: 20/s, mix: { put: 50, get: 50 }, keys: 50 }
phases: { warmup: 3s, baseline: 5s, faults: 16s, recovery: 10s }
# Messages take 60 ms. Every 4 s they are held up for 400 ms, as when TCP has to send a lost packet again.
timeline:
  - { id: coast-1, at: 1s, for: 14s, fault: jitter-spike, base: 60ms, spike: 400ms, width: 400ms, period: 4s, target: "n1<->*" }
  - { id: coast-2, at: 1s, for: 14s, fault: jitter-spike, base: 60ms, spike: 400ms, width: 400ms, period: 4s, target: "n2<->n3" }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: elections, is: "== 0" }
  - { metric: availability, is: ">= 99%" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # A follower that waits 100 ms takes a healthy leader for dead when its heartbeats are held up. A vote takes a round trip of
  # 120 ms, so some candidates give up before they have their votes.
  bad:
    cluster.raft.heartbeat: 20ms
    cluster.raft.electionTimeout: [100ms, 200ms]
  # Ten times the round trip of 120 ms, as etcd advises.
  good: {}
