title: "Slow disk on the leader"
incident:
  what: "etcd: when syncs on the leader's disk are slow, every write waits for them. In the end the leader loses leadership although the network and all processes are healthy. This often causes leader changes in Kubernetes clusters."
  when: "recurring (etcd FAQ)"
  source:
    - https://etcd.io/docs/v3.5/faq/#what-does-the-etcd-warning-failed-to-send-out-heartbeat-on-time-mean
unlike: "The delay is injected at the node's file layer and grows from 10 ms to 1.5 s. In etcd a slow disk also delays heartbeats; here it doesn't. A leader whose disk doesn't respond for an election timeout steps down, so this plan uses long timeouts."
watch:
  - "Sync times grow only on the leader. Round trips stay the same."
  - "The slowest requests take as long as one or two syncs."
  - "When leadership moves, the writes that wait for the slow disk fail. Clients repeat them on the new leader."
operator:
  - "Move leadership to a node with a fast disk, then repair the slow one."
  - "Give the log its own disk."
faults: [fsync-slow, transfer]
tells:
  bad: "the operator does nothing"
  good: "the operator moves leadership to another node"
  metrics: [latency.p99]
