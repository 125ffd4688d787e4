faultline: 1
title: Nothing happens
cluster: { nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 80/s, keys: 50, mix: { put: 10, get: 90 } }
phases: { warmup: 1s, baseline: 60s, faults: 4m, recovery: 60s }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms, check: value } }
drill:
  service: Feature flags
  level: 1
  brief: >-
    All services read their feature flags here, and product teams change a flag now and then. Services keep the last known flags for an hour,
    so a short outage hurts only those that start at that moment.
  messages:
    - { after: 30s, from: Mobile team, text: "We are switching on the new checkout for 5 % of users. Does everything look OK on your side?" }
  hints:
    - Compare the graphs with the start of the drill.
    - No node has restarted, the leader is the same, and clients get the same answers in the same time.
    - Nothing is wrong.
  cause: Nothing happened. The new checkout caused no more requests than the old one.
  remedy: Answer the question and do nothing. Every action on a healthy cluster is a risk.
  lesson: A question from a colleague is no symptom.
