# The cluster and its Raft settings
cluster: { raft: { electionTimeout: [300ms, 150ms] } }
#                                   ^ error: the shortest (300ms) is more than the longest (150ms) → [150ms, 300ms]
---
cluster: { raft: { electionTimeout: 200ms } }
#                                   ^ error: expected a range [shortest, longest], but found "200ms" → [200ms, 400ms]
---
cluster: { raft: { heartbeat: 100ms } }
#                             ^ error: heartbeat 100ms is more than half the shortest election timeout (150ms): followers would campaign against a healthy leader → 50ms
---
cluster: { raft: { reads: strong } }
#                         ^ error: "strong" is not one of linearizable, lease, local → linearizable
---
cluster: { raft: { preVote: yes } }
#                           ^ error: "yes" is neither true nor false → true
---
cluster: { network: { latency: 5ms, jitter: 10ms } }
#                                           ^ error: jitter 10ms is more than latency 5ms → 5ms
---
cluster: { nodes: [{ id: a }, { id: a }] }
#                                   ^ error: there are two nodes "a"
---
cluster: { nodes: [{ id: leader }] }
#                        ^ error: "leader" has a meaning in targets and can't be the id of a node
---
cluster: { nodes: [{ id: n-1 }] }
#                        ^ error: "n-1" is not a name of letters, digits and _ (at most 16, a letter first)
---
cluster: { nodes: [{ id: a, priority: 101 }] }
#                                     ^ error: 101 is more than 100 → 100
---
cluster: { nodes: [{ id: a, prioritty: 1 }] }
#                           ^ error: unknown key "prioritty" → priority
---
cluster: { nodes: [{ id: a }, { id: b, learner: yes }] }
#                                               ^ error: "yes" is neither true nor false → true
---
cluster: { nodes: [{ id: a }, { id: b, learner: true, priority: 5 }] }
#                                                               ^ error: a learner never leads, so its priority has no effect
---
cluster: { nodes: [{ id: a, learner: true }] }
#                 ^ error: a cluster needs at least one voter, but every node is a learner or a spare
---
cluster: { raft: { reads: leese } }
#                         ^ error: "leese" is not one of linearizable, lease, local → lease
---
cluster: { raft: { checkQuorum: false, reads: lease } }
#                                             ^ error: lease reads need checkQuorum: true, because a lease ends when the leader loses its quorum → linearizable
---
cluster: { raft: { timers: adaptve } }
#                          ^ error: expected fixed, { backoff: { maxProbe: 1s } } or { adaptive: { floor: 100ms, ceiling: 1s } }, but found "adaptve" → { adaptive: { floor: 100ms, ceiling: 1s } }
---
cluster: { raft: { timers: 5 } }
#                          ^ error: expected fixed, { backoff: { maxProbe: 1s } } or { adaptive: { floor: 100ms, ceiling: 1s } }, but found "5"
---
cluster: { raft: { timers: {} } }
#                          ^ error: no strategy is given: backoff or adaptive → { backoff: { maxProbe: 1s } }
---
cluster: { raft: { timers: { bakoff: {} } } }
#                            ^ error: unknown key "bakoff" → backoff
---
cluster: { raft: { timers: { backoff: {}, adaptive: {} } } }
#                          ^ error: only one strategy is possible: backoff or adaptive → { backoff: { maxProbe: 1s } }
---
cluster: { raft: { timers: { backoff: { maxProbe: 20ms } } } }
#                                                 ^ error: maxProbe 20ms is shorter than the heartbeat interval, 50ms → 500ms
---
cluster: { raft: { timers: { adaptive: { flor: 5ms } } } }
#                                        ^ error: unknown key "flor" → floor
---
cluster: { raft: { timers: { adaptive: { floor: 100 } } } }
#                                               ^ error: "100" has no unit: a duration is written like 100ms → 100ms
---
cluster: { raft: { timers: { adaptive: { floor: 200ms, ceiling: 300ms } } } }
#                                                               ^ error: the ceiling of 300ms has to be at least twice the floor of 200ms, as the longest election timeout is twice the shortest → 400ms
---
cluster: { raft: { timers: { adaptive: { floor: 20ms, ceiling: 100ms } } } }
#                                                              ^ error: the ceiling has to be at least six heartbeats of 50ms: three have to fit into the shortest election timeout, which is half the ceiling → 300ms
---
cluster: { raft: { snapshot: { entries: 0 } } }
#                                       ^ error: 0 is less than 1 → never
---
cluster: { raft: { snapshot: { age: nevr } } }
#                                   ^ error: "nevr" is not a duration (a number and one of µs, ms, s, m, h, e.g. 5s) → never
---
cluster: { raft: { snapshot: { age: 5 } } }
#                                   ^ error: "5" has no unit: a duration is written like 5s → 5s
---
cluster: { raft: { snapshot: { chainMax: 65 } } }
#                                        ^ error: 65 is more than 64 → 64
---
cluster: { raft: { snapshot: { kep: 5 } } }
#                              ^ error: unknown key "kep" → keep
---
cluster: { nodes: [b] }
#                  ^ error: expected a map, but found "b" → { id: b }
---
load: { name: n1 }
#             ^ error: "n1" is the name of a node, so the group's proxies would have the same names as its links
---
load: { mix: { put: 0 } }
#            ^ error: all weights are 0, so there would be no requests → { put: 50, get: 50 }
---
load: [{ name: a }, { name: a }]
#                           ^ error: there are two client groups "a"
---
load: [{ name: a }, { rate: 5/s }]
#                   ^ error: name is missing: with several client groups, each needs one
---
load: [{ name: a }, { name: n2 }]
#                           ^ error: "n2" is the name of a node, so the group's proxies would have the same names as its links
---
load: { client: { pool: 0 } }
#                       ^ error: 0 is less than 1 → 1
