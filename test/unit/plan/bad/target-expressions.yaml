# Targets that are expressions
cluster: { nodes: [{ id: a1, zone: a }, { id: a2, zone: a }, { id: b1, zone: b }, { id: b2, zone: b }, { id: c1, zone: c }] }
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: zone(d) }
#                                                   ^ error: there is no zone "d" (the zones are a, b, c)
  - { id: b, at: 3s, for: 1s, fault: crash, target: followers and zone(a) }
#                                                   ^ error: the number of nodes in "followers and zone(a)" depends on the leader: write how many you want → 1 of (followers and zone(a))
  - { id: c, at: 5s, for: 1s, fault: partition, mode: drop, target: leader->zone(a) }
#                                                                   ^ error: "leader->zone(a)": links of a zone end in zones, nodes or *, because leader may be in the zone
---
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: zone(a) }
#                                                   ^ error: there is no zone "a" (no node has a zone)
  - { id: b, at: 3s, for: 1s, fault: crash, target: leader or n1 }
#                                                   ^ error: the number of nodes in "leader or n1" depends on the leader: write how many you want
  - { id: c, at: 5s, for: 1s, fault: crash, target: 1 of (leader or n1) }
#                                                   ^ error: "1 of (leader or n1)" may or may not include the leader: name the leader separately → leader or 1 of followers
  - { id: d, at: 7s, for: 1s, fault: crash, target: "n1, 1 of followers" }
#                                                   ^ error: "n1, 1 of followers" combines roles with nodes that may have these roles when the fault begins
  - { id: e, at: 9s, for: 1s, fault: crash, target: 1 of followers or 1 of followers }
#                                                   ^ error: "1 of followers or 1 of followers" may name the same node twice
  - { id: f, at: 11s, for: 1s, fault: crash, target: 5 of followers }
#                                                    ^ error: "5 of followers": at most 4 nodes match
  - { id: g, at: 13s, for: 1s, fault: crash, target: n1 and n2 }
#                                                    ^ error: "n1 and n2" matches no node → n1 or n2
  - { id: h, at: 15s, for: 1s, fault: crash, target: not (1 of followers) }
#                                                    ^ error: "not (1 of followers)": "N of (…)" can only be combined with "or"
  - { id: i, at: 17s, for: 1s, fault: crash, target: 2 followers }
#                                                    ^ error: "2 followers": of is missing after 2 → 2 of followers
  - { id: j, at: 19s, for: 1s, fault: crash, target: (n1 or n2 }
#                                                    ^ error: "(n1 or n2": a parenthesis is not closed
  - { id: k, at: 21s, for: 1s, fault: crash, target: n1 n2 }
#                                                    ^ error: "n1 n2": "n2" is not expected there
  - { id: l, at: 23s, for: 1s, fault: crash, target: 2 of folowers }
#                                                    ^ error: there is no node "folowers" (nodes are n1, n2, n3, n4, n5) → followers
---
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: learners }
#                                                   ^ error: "learners" matches no node
  - { id: b, at: 3s, for: 1s, fault: partition, mode: drop, target: voters }
#                                                                   ^ error: "voters" has no links to nodes outside it → leader
---
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: 3 of followers }
#                                                   ^ error: a takes out up to 3 of 5 nodes at once; blastRadius allows 2, and no quorum is left → blastRadius: { nodes: 3, allowQuorumLoss: true }
---
cluster: { nodes: [{ id: followers }] }
#                        ^ error: "followers" has a meaning in targets and can't be the id of a node
---
cluster: { nodes: [{ id: a1, zone: a }, { id: a2, zone: a }, { id: b1, zone: b }, { id: b2, zone: b }, { id: c1, zone: c }] }
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: zone(a) }
  - { id: b, at: 1s, for: 1s, fault: pause, target: a2 }
#                                                   ^ error: b and a act on the same node at the same time
