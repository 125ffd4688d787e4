# Keys that are unknown, repeated or hold the wrong kind of value
clustr: {}
#^ error: unknown key "clustr" → cluster
---
cluster: { raft: { heartbeet: 50ms } }
#                  ^ error: unknown key "heartbeet" → heartbeat
---
seed: 1
seed: 2
#^ error: seed is given twice
---
<<: 5
#   ^ error: << merges the keys of a map, but this is "5" → <<: *name
---
<<: { sed: 1 }
#     ^ error: unknown key "sed" → seed
---
replicas: 3
#^ error: unknown key "replicas" → cluster
---
cluster: { replicas: 3 }
#          ^ error: unknown key "replicas" → nodes
---
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: leader, duration: 5s }
#                                                           ^ error: unknown key "duration" → for
---
seed: 5
#    ^ error: this is a special space character, which YAML reads as a letter → an ordinary space
---
cluster: 5
#        ^ error: expected a map (nodes, raft, network, system, settings, env, …), but found "5"
---
timeline: { id: a }
#         ^ error: expected a list, but found a map
---
cluster: { nodes: "5" }
---
cluster: { nodes: 10 }
#                 ^ error: 10 is more than 9 → 9
---
seed: -1
#     ^ error: -1 is less than 0 → 0
---
seed: 9007199254740992
#     ^ error: 9007199254740992 is more than 9007199254740991 → 9007199254740991
---
hypothesis: []
#           ^ error: a list is not text
