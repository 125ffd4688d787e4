# Both systems get the default timers of etcd, so that the load causes no election.
faultline: 1
title: Throughput
cluster:
  nodes: 3
  raft: { heartbeat: 100ms, electionTimeout: [1s, 2s] }
expect:
  - { metric: elections, is: "== 0" }
