# Faults that change the members of the cluster
cluster: { nodes: [{ id: oslo }, { id: bonn }, { id: rome }, { id: lima, spare: true }, { id: oran, spare: true }] }
timeline:
  - { id: a, at: 1s, for: 1s, fault: transfer, target: leader, to: oslp }
#                                                                  ^ error: there is no node "oslp" (nodes are oslo, bonn, rome, lima, oran) → oslo
  - { id: b, at: 3s, for: 1s, fault: replace-node, target: oslo, with: lma }
#                                                                      ^ error: there is no node "lma" (nodes are oslo, bonn, rome, lima, oran) → lima
  - { id: c, at: 5s, for: 1s, fault: add-node, target: limo }
#                                                      ^ error: there is no node "limo" (nodes are oslo, bonn, rome, lima, oran) → lima
---
cluster: { nodes: [{ id: oslo }, { id: bonn }, { id: rome }, { id: lima, spare: true }, { id: oran, spare: true }] }
timeline:
  - { id: a, at: 1s, for: 1s, fault: replace-node, target: oslo, with: rome }
#                                                                      ^ error: rome is already a member of the cluster: name a spare node ({ id: n6, spare: true }), or one that was removed before → lima
  - { id: b, at: 3s, for: 1s, fault: add-node, target: bonn }
#                                                      ^ error: bonn is already a member of the cluster: name a spare node ({ id: n6, spare: true }), or one that was removed before → lima
  - { id: c, at: 5s, for: 1s, fault: add-node, target: leader }
#                                                      ^ error: leader is already a member of the cluster: name a spare node ({ id: n6, spare: true }), or one that was removed before → lima
  - { id: d, at: 7s, for: 1s, fault: remove-node, target: lima }
#                                                         ^ error: lima is not a member of the cluster at that time
---
cluster: { nodes: [{ id: oslo }, { id: bonn }, { id: rome }, { id: lima, spare: true }, { id: oran, spare: true }] }
timeline:
  - { id: a, at: 1s, for: 1s, fault: add-node, learner: true, target: lima }
  - { id: b, at: 10s, for: 1s, fault: add-node, learner: true, target: lima }
#                                                                      ^ error: lima is already a member of the cluster: name a spare node ({ id: n6, spare: true }), or one that was removed before → oran
---
cluster: { nodes: [{ id: oslo }, { id: bonn }, { id: rome }, { id: lima, spare: true }, { id: oran, spare: true }] }
timeline:
  - { id: a, at: 1s, for: 1s, fault: remove-node, target: rome }
  - { id: b, at: 10s, for: 1s, fault: remove-node, target: rome }
#                                                          ^ error: rome is not a member of the cluster at that time
---
cluster: { nodes: [{ id: oslo }, { id: bonn }, { id: rome }, { id: lima, spare: true }, { id: oran, spare: true }] }
blastRadius: { nodes: 3, allowQuorumLoss: true }
timeline:
  - { id: a, at: 1s, for: 1s, fault: force-members, target: lima }
#                                                           ^ error: lima is not a member of the cluster at that time
---
cluster: { nodes: [{ id: 1 }] }
#                        ^ error: "1" is not a name of letters, digits and _ (at most 16, a letter first)
timeline:
  - { id: a, at: 1s, for: 1s, fault: transfer, target: leader, to: x1 }
