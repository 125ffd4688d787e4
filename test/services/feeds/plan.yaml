faultline: 1
title: Each feed is broken once
cluster: { system: ./system.yaml }
load: { rate: 20/s }
phases: { warmup: 1s, baseline: 3s, faults: 3s, recovery: until recovered or 6s, hold: 1s }
timeline:
  - { id: events, at: 0s, for: 2s, fault: reset, target: web<->events }
  - { id: socket, at: 0s, for: 2s, fault: partition, mode: refuse, target: web->socket }
  - { id: ticker, at: 0s, for: 2s, fault: crash, target: ticker }
expect:
  - { metric: feeds.resumed, fault: ticker, is: "<= 4s" }
