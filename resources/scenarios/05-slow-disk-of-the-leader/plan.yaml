faultline: 1
title: Slow disk on the leader
hypothesis: When syncs of one disk take up to 1.5 s, no more than one request in a hundred is slow.
seed: 42
cluster:
  nodes: 3
  raft: { electionTimeout: [2s, 4s], requestTimeout: 6s }
# A leader that hands over its role gives up the writes that wait for its disk, so clients have to repeat them.
load: { rate: 50/s, mix: { put: 50, get: 50 }, keys: 50, client: { readTimeout: 7s, retry: { times: 2 } } }
phases: { warmup: 3s, baseline: 5s, faults: 14s, recovery: 14s }
timeline:
  - { id: disk-1, at: 1s, for: 12s, fault: fsync-slow, delay: 10ms, grow: 125ms, target: leader }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  - { metric: latency.p99, phase: faults, is: "<= 1s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # Nobody intervenes. Heartbeats arrive in time, so the leader keeps its role, and every write waits for its slow disk.
  bad: {}
  # After three seconds the operator moves leadership to another node. A follower with a slow disk delays no writes
  # as long as the other nodes form a fast majority.
  good:
    timeline[1]: { id: move-1, at: 4s, for: 2s, fault: transfer, target: leader }
