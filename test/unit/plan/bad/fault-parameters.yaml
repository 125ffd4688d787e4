# Parameters of faults that are out of range or conflict with each other
phases: { faults: 60s }
timeline:
  - { id: a, at: 1s, for: 1s, fault: bandwidth, rate: 1500B/s, target: n1 }
#                                                     ^ error: "1500B/s": only multiples of 1KB/s can be set → 2KB/s
  - { id: b, at: 3s, for: 1s, fault: bandwidth, rate: 100KB, target: n1 }
#                                                     ^ error: "100KB" is not a throughput (a number and one of B/s, KB/s, MB/s, e.g. 5KB/s) → 100KB/s
  - { id: c, at: 5s, for: 1s, fault: bandwidth, rate: 0KB/s, target: n1 }
#                                                     ^ error: with this value nothing gets through: that is a partition → fault: partition, mode: stall
  - { id: d, at: 7s, for: 1s, fault: latency, latency: 5ms, stream: up, target: n1 }
#                                                                   ^ error: a peer link carries one direction only: stream needs path: client → both
  - { id: e, at: 9s, for: 1s, fault: slicing, averageSize: 100B, variation: 100B, target: n1 }
#                                                                           ^ error: variation 100B is not less than averageSize 100B → 99B
  - { id: f, at: 11s, for: 1s, fault: jitter-spike, base: 5ms, spike: 5ms, period: 1s, width: 100ms, target: n1 }
#                                                                     ^ error: spike 5ms is not more than base 5ms → 50ms
  - { id: g, at: 13s, for: 1s, fault: jitter-spike, spike: 5ms, period: 1s, width: 1s, target: n1 }
#                                                                                  ^ error: width 1s is not less than period 1s: there would be no time between the spikes → 250ms
  - { id: h, at: 15s, for: 1s, fault: crash-loop, period: 2s, up: 2s, target: n1 }
#                                                                 ^ error: up 2s is not less than period 2s → 1s
---
phases: { faults: 60s }
timeline:
  - { id: a, at: 1s, for: 1s, fault: fsync-slow, delay: 0ms, target: n1 }
#                                                       ^ error: 0ms is less than 1ms → 1ms
  - { id: b, at: 3s, for: 1s, fault: clock-step, step: 0s, target: n1 }
#                                                      ^ error: a step of 0ms changes nothing → 1s
  - { id: c, at: 5s, for: 1s, fault: clock-drift, ppm: 0, target: n1 }
#                                                      ^ error: a drift of 0 ppm changes nothing → 500
  - { id: d, at: 7s, for: 1s, fault: timer-rate, rate: 100%, target: n1 }
#                                                      ^ error: a rate of 100% changes nothing → 200%
  - { id: e, at: 9s, for: 1s, fault: timer-rate, rate: 0%, target: n1 }
#                                                      ^ error: 0% is less than 10% → 10%
  - { id: f, at: 11s, for: 2s, fault: loop-stall, stall: 900ms, period: 1s, target: n1 }
#                                                                       ^ error: a stall of 900ms leaves the node less than a fifth of each 1s: it could not process the order to stop → 1125ms
  - { id: g, at: 13s, for: 1s, fault: memory, size: 1B, target: n1 }
#                                                   ^ error: 1B is less than 1MiB → 1MiB
  - { id: h, at: 15s, for: 1s, fault: cpu, share: 0%, target: n1 }
#                                                 ^ error: 0% is less than 5% → 5%
---
load: [{ name: web }, { name: batch }]
timeline:
  - { id: a, at: 1s, for: 1s, fault: spike, rate: 500/s, target: leader }
#                                                                ^ error: there is no client group "leader" (groups are web, batch)
  - { id: b, at: 3s, for: 1s, fault: spike, rate: 3 }
#                                                 ^ error: "3" has no unit: a rate is written like 3/s → 3/s
  - { id: c, at: 5s, for: 1s, fault: spike, rate: 1000x }
#                                                 ^ error: 1000x is more than 100x → 100x
  - { id: d, at: 7s, for: 1s, fault: spike, rate: x }
#                                                 ^ error: "x" is not a rate (a number and one of /s, /min, e.g. 5/s)
---
# names of other tools
timeline:
  - { id: a, at: 1s, for: 1s, fault: packet-loss, target: n1 }
#                                    ^ error: "packet-loss" is called loss in a plan → loss
  - { id: b, at: 3s, for: 1s, fault: reset_peer, target: n1 }
#                                    ^ error: "reset_peer" is called reset in a plan → reset
  - { id: c, at: 5s, for: 1s, fault: stall, target: n1 }
#                                    ^ error: "stall" is called partition in a plan → partition
---
# toxics are named after their fault
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: n1 }
  - { id: a-up, at: 3s, for: 1s, fault: crash, target: n1 }
#         ^ error: "a-up" is the name of a toxic of "a"
  - { id: a-down, at: 5s, for: 1s, fault: crash, target: n1 }
#         ^ error: "a-down" is the name of a toxic of "a"
---
# a full disk ends the node, and a wrong clock does not
timeline:
  - { id: a, at: 1s, for: 1s, fault: disk-full, target: n1 }
  - { id: b, at: 1s, for: 1s, fault: clock-step, step: 1s, target: n1 }
  - { id: c, at: 1s, for: 1s, fault: crash, target: n1 }
#                                                   ^ error: c and a act on the same node at the same time
