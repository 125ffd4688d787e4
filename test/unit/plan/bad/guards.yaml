# Guards and objectives
slos: []
guards:
  - { when: "availability < 20", then: stop }
#           ^ error: "20" has no unit: a percentage is written like 20% → "availability < 20%"
---
guards:
  - { when: "availability < 20% for 20", then: stop }
#           ^ error: "20" has no unit: a duration is written like 20s → "availability < 20% for 20s"
---
guards:
  - { when: "availabilty < 20%", then: stop }
#           ^ error: there is no metric "availabilty" during a run (metrics are availability, latency.p50, latency.p99, response.p50, response.p99, rate, in_flight, overdue, queue, pool_queue, commit_lag, fsync, loop_lag, leaderless, elections, nodes_down) → availability
---
guards:
  - { when: "availability < 20%", then: abort }
#                                       ^ error: "abort" is not possible here: the only value is stop → stop
---
guards:
  - { when: "latency.p90 > 1s", then: stop }
#           ^ error: there is no metric "latency.p90" during a run (metrics are availability, latency.p50, latency.p99, response.p50, response.p99, rate, in_flight, overdue, queue, pool_queue, commit_lag, fsync, loop_lag, leaderless, elections, nodes_down) → latency.p50
---
guards:
  - { when: "queue > 2s", then: stop }
#           ^ error: "2s" is not a count (a whole number without unit)
---
guards:
  - { when: "fsync > 200", then: stop }
#           ^ error: "200" has no unit: a duration is written like 200ms → "fsync > 200ms"
---
guards:
  - { when: "rate < 20", then: stop }
#           ^ error: "20" has no unit: a rate is written like 20/s → "rate < 20/s"
---
guards:
  - { when: "p99 > 1s", then: stop }
#           ^ error: there is no metric "p99" during a run (metrics are availability, latency.p50, latency.p99, response.p50, response.p99, rate, in_flight, overdue, queue, pool_queue, commit_lag, fsync, loop_lag, leaderless, elections, nodes_down) → latency.p99
---
slos:
  - { name: a, objective: 99% }
  - { name: a, objective: 99% }
#           ^ error: there are two objectives "a"
---
# Conditions that can't come true, or always are
load: { rate: 5/s }
guards:
  - { when: "latency.p99 > 500ms for 3s", then: stop }
#           ^ warning: this guard will hardly ever trigger: latency.p99 needs 100 requests within 10s, and the load has 5/s
  - { when: "latency.p50 > 1m", then: stop }
#           ^ warning: this guard can't trigger: latency.p50 is never above 5s, because clients give up then
  - { when: "nodes_down > 5", then: stop }
#           ^ warning: this guard can't trigger: nodes_down is never above 5
  - { when: "nodes_down >= 0", then: stop }
#           ^ warning: this guard triggers at once: nodes_down is always >= 0
  - { when: "availability <= 100%", then: stop }
#           ^ warning: this guard triggers at once: availability is always <= 100%
  - { when: "pool_queue > 10", then: stop }
#           ^ warning: this guard can't trigger: pool_queue is always 0, because no client group has a pool
  - { when: "leaderless > 2s for 10m", then: stop }
#           ^ warning: this guard can't trigger, because the run lasts only 1m
timeline:
  - { id: a, when: "overdue < 0", for: 1s, fault: crash, target: leader }
#                  ^ warning: this condition can't trigger: overdue is never below 0
  - { id: b, when: "leader lost for 5s", within: 4s, for: 1s, fault: crash, target: follower }
#                  ^ warning: this condition can't trigger, because the wait for it lasts only 4s
---
cluster: { system: etcd }
load: { rate: 15/s }
guards:
  - { when: "loop_lag > 1s", then: stop }
#           ^ warning: this guard can't trigger: loop_lag is never above 60ms, because etcd only reports that heartbeats were late
  - { when: "latency.p99 > 500ms for 3s", then: stop }
