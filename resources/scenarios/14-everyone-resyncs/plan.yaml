faultline: 1
title: All followers resynchronize at once
hypothesis: Two followers that were down for 3 s have caught up within 6 s, even over slow links.
seed: 42
cluster:
  nodes: 5
  raft: { snapshot: { entries: 50, keep: 5000 } }
load: { rate: 25/s, mix: { put: 80, get: 20 }, keys: 400, valueSize: 16KiB }
phases: { warmup: 25s, baseline: 5s, faults: 30s, recovery: 10s }
timeline:
  - { id: narrow-4, at: 0s, for: 28s, fault: bandwidth, rate: 600KB/s, target: "*->n4" }
  - { id: narrow-5, at: 0s, for: 28s, fault: bandwidth, rate: 600KB/s, target: "*->n5" }
  - { id: away-4, at: 2s, for: 3s, fault: crash, target: n4 }
  - { id: away-5, at: 2s, for: 3s, fault: crash, target: n5 }
  - { id: next-1, at: 6s, for: 15s, fault: crash, target: n3 }
  - { id: next-2, at: 6s, for: 15s, fault: crash, target: n2 }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 2s, check: value } }
expect:
  # Reads go on: a follower confirms the leader even while it loads a snapshot.
  - { metric: unavailability.longest, op: write, is: "<= 6s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
variants:
  # The log keeps no entries older than the snapshot. Both followers need a complete snapshot instead of the entries they missed,
  # and they load it at the same time. When two other nodes restart, no majority is available.
  bad: { cluster.raft.snapshot.keep: 0 }
  # The log keeps older entries. The followers get only the 60 entries that they missed.
  good: {}
