# Variants with wrong paths, wrong values, and values that are only wrong together with the plan
variants:
  a: { cluster.raft.prevote: false }
#                   ^ error: variant a: unknown key "prevote" → preVote
  b: { clustr.raft.preVote: false }
#      ^ error: variant b: unknown key "clustr" → cluster
  c: { cluster.raft.preVote: yes, load.rate: 5 }
#                            ^ error: variant c: "yes" is neither true nor false → true
#                                            ^ error: variant c: "5" has no unit: a rate is written like 5/s → 5/s
  d: { cluster.nodes.n1: 5 }
#      ^ error: cluster.nodes is not a map: set cluster.nodes as a whole
  e: { "timeline[3].for": 5s }
#      ^ error: timeline has 0 items: the next one to add is timeline[0]
  f: { "cluster..raft": 5s, variants.a: {} }
#      ^ error: "cluster..raft" is not a path in a plan → cluster.raft.preVote
#                           ^ error: a variant can't change the variants
  g: 5
#    ^ error: expected a map, but found "5"
  not valid: {}
# ^ error: "not valid" is not a valid name of a variant: use up to 40 letters, digits, dots, dashes and underscores
cluster: { nodes: 5 }
---
cluster: { raft: { heartbeat: 50ms } }
variants:
  fast:
    load.rate: 20/s
    cluster.raft.electionTimeout: [80ms, 160ms]
#                                 ^ error: variant fast: heartbeat 50ms is more than half the shortest election timeout (80ms): followers would campaign against a healthy leader → cluster.raft.heartbeat: 26ms
---
timeline:
  - { id: a, at: 1s, for: 5s, fault: crash, target: leader }
  - { id: b, at: 2s, for: 1s, fault: crash, target: follower }
variants:
  small: { cluster.nodes: 3 }
#                         ^ error: variant small: a, b together take out up to 2 of 3 nodes at once; blastRadius allows 1, and no quorum is left → blastRadius: { nodes: 2, allowQuorumLoss: true }
  strict: { blastRadius.nodes: 1 }
#                              ^ error: variant strict: a, b together take out up to 2 of 5 nodes at once; blastRadius allows 1 → blastRadius: { nodes: 2 }
---
load: { rate: 5 }
#             ^ error: "5" has no unit: a rate is written like 5/s → 5/s
variants:
  a: { load.keys: 10 }
  b: { load.rate: 5/s }
