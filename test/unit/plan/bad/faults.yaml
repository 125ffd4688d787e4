# Faults, their parameters and their targets
timeline:
  - { id: a, at: 1s, for: 1s, fault: crsh, target: leader }
#                                    ^ error: "crsh" is not a fault: `faultline faults` lists them → crash
  - { id: b, at: 3s, for: 1s, fault: kill, target: leader }
#                                    ^ error: "kill" is called crash in a plan → crash
  - { id: c, at: 5s, for: 1s, fault: crash, target: ledaer }
#                                                   ^ error: there is no node "ledaer" (nodes are n1, n2, n3, n4, n5) → leader
  - { id: d, at: 7s, for: 1s, fault: crash, target: n7 }
#                                                   ^ error: there is no node "n7" (nodes are n1, n2, n3, n4, n5)
  - { id: e, at: 9s, for: 1s, fault: crash, target: leader, latency: 5ms }
#                                                           ^ error: unknown key "latency"
  - { id: f, at: 11s, for: 1s, fault: crash, target: n1->n2 }
#                                                    ^ error: crash acts on nodes, but "n1->n2" is a link → n1
  - { id: g, at: 13s, for: 1s, fault: partition, mode: drop, target: n1->n1 }
#                                                                    ^ error: "n1->n1" is a link from a node to itself
  - { id: h, at: 15s, for: 1s, fault: partition, mode: drop, target: n1->n9 }
#                                                                    ^ error: there is no node "n9" (nodes are n1, n2, n3, n4, n5)
  - { id: i, at: 17s, for: 1s, fault: partition, mode: drop, target: lader->* }
#                                                                    ^ error: there is no node "lader" (nodes are n1, n2, n3, n4, n5) → leader->*
  - { id: j, at: 19s, for: 1s, fault: partition, mode: drop, target: leader->n2 }
#                                                                    ^ error: "leader->n2": the leader may be that node: use * or another role as the other end → leader->*
  - { id: k, at: 21s, for: 1s, fault: partition, mode: drop, target: all }
#                                                                    ^ error: "all" has no links to nodes outside it → leader
  - { id: l, at: 23s, for: 1s, fault: partition, mode: drop, path: client, target: n1->n2 }
#                                                                  ^ error: a client path belongs to a node, so the target has to be a node or a role
---
timeline:
  - { id: a, at: 1s, fault: partition, target: leader }
#   ^ error: mode is missing: traffic waits (stall), packets are lost (drop), or connections are refused (refuse) → mode: stall | drop | refuse
  - { id: b, at: 3s, for: 1s, fault: partition, mode: blackhole, target: leader }
#                                                     ^ error: "blackhole" is not one of stall, drop, refuse → drop
  - { id: c, at: 5s, for: 1s, fault: latency, latency: 5ms, jitter: 6ms, target: leader }
#                                                                   ^ error: jitter 6ms is more than latency 5ms → 5ms
  - { id: d, phase: fault, at: 1s, fault: crash, target: leader }
#                   ^ error: "fault" is not one of warmup, baseline, faults, recovery → faults
  - { id: e, at: 30s, fault: crash, target: leader }
#                ^ error: e begins at 30s, and the phase faults lasts 30s
  - { id: f, at: 25s, for: 10s, fault: crash, target: leader }
#                          ^ error: f ends 35s into the phase faults, which lasts 30s → 5s
  - { id: base, at: 1s, fault: crash, target: leader }
#         ^ error: "base" is the name of the toxics for permanent delays
---
cluster: { nodes: 1 }
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: follower }
#                                                   ^ error: a cluster of one voter has no follower → leader
---
cluster: { nodes: 2 }
timeline:
  - { id: a, at: 1s, for: 1s, fault: partition, mode: drop, target: minority }
#                                                                   ^ error: a cluster of 2 has no minority: a minority needs at least 3 voters → leader
---
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: leader }
  - { id: a, at: 5s, for: 1s, fault: crash, target: leader }
#         ^ error: "a" is used twice (also timeline[0])
