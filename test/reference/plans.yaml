# Plans that together open every map and list of the format, and show each form of a value that has several.
# Keys with a single value need to be here only if the reader skips them otherwise.
# NAME, NAME1, … stand for names that users choose. The plans need not be valid.
faultline: 1
title: Built-in nodes
cluster:
  nodes: 5
  raft:
    electionTimeout: [150ms, 300ms]
    timers: { backoff: {} }
    snapshot: {}
  network: {}
blastRadius: {}
load:
  mix: { put: 1 }
  client:
    retry: {}
    breaker: {}
    bulkhead: { size: 1 }
    rateLimit: { rate: 1/s }
    hedge: { after: 1s }
phases: {}
timeline: &entries
  - { id: a, at: 1s, for: 1s, repeat: 2, every: 5s, fault: pause, target: [n1, n2] }
  - { id: b, when: leader elected, for: 1s, fault: spike, rate: 2x }
  - { id: c, at: 1s, fault: pause, target: n1 }
monkey:
  gap: [1s, 2s]
  faults:
    - { fault: pause, target: [n1, n2], for: [1s, 2s] }
    - { fault: spike, rate: 2x }
slos:
  - { name: a, objective: 99%, good: {}, alerts: &alerts [{ burn: 2x, long: 5s, short: 1s }] }
alerts: *alerts
expect:
  - { metric: slo, slo: a, is: '>= 99%' }
  - { metric: lost_writes, is: '== 0' }
guards: [{ when: leaderless > 5s, then: stop }]
observe: {}
traces: {}
variants: { NAME: { NAME: 1 } }
compare: {}
drill:
  service: a
  brief: a
  messages: [{ from: a, text: a }]
  changes: [{ ago: 1h, service: a, text: a }]
  hints: [a]
  answers: [{ cause: crash }]
  steps: *entries
---
faultline: 1
title: Nodes by name
cluster:
  nodes: [{ id: a, zone: NAME }]
  raft: { timers: { adaptive: {} } }
zones: { links: { NAME->NAME: { latency: 1ms } } }
load: [{}]
compare: { vary: { seed: [1, 2] }, by: recovery, against: availability }
---
faultline: 1
title: etcd
cluster:
  system: etcd
  etcd: { flags: [--a] }
  raft: { timers: fixed }
compare: { find: seed, between: [1, 2] }
---
faultline: 1
title: A described system with named requests
cluster:
  system: ./ours.yaml
  settings: { NAME: 1 }
  env: {}
  outline: { services: [], requests: [{ name: NAME, isRead: true, to: null }] }
load: { mix: { NAME: 1 } }
expect: [{ metric: availability, is: '>= 99%' }]
---
faultline: 1
title: Call by call
callByCall:
  requests: [a]
  faults: [{ link: a->b, call: COMMIT, fault: lost-answer }]
  also: [{ link: a->b, call: COMMIT, fault: lost-call }]
  late: [a->b]
  budget: {}
---
faultline: 1
title: Timeouts
timeouts:
  requests: [a]
  links: [a->b]
  latency: { NAME: 200ms }
