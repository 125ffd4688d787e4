faultline: 1
title: A follower is down, and clients notice nothing
cluster: { nodes: 5, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 50/s, keys: 300, mix: { put: 90, get: 10 } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
timeline:
  - { id: board, at: 0s, fault: crash, target: follower }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Electricity meters
  level: 1
  brief: >-
    Meters report their readings every 15 minutes, and the billing system collects them at night. An incident wakes the whole team, so declare one
    only if meters or billing are affected.
  messages:
    - { after: 25s, from: Data centre operations, text: "One of your servers has a broken mainboard. A replacement arrives tomorrow morning." }
  hints:
    - Compare the errors and response times of the clients with the start of the drill.
    - Four of five nodes are left, and three are enough.
    - Clients notice nothing. The cluster can lose one more node.
  cause: One follower died. A cluster of five needs three nodes, so no request failed.
  remedy: Write a ticket for the replacement. Until it arrives, postpone everything that restarts nodes.
  lesson: Lost redundancy is a ticket. An incident is what users feel.
