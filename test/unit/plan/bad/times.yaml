# When faults begin, how often they repeat, and the monkey
timeline:
  - { id: a, when: leader elected, for: good, fault: crash, target: leader }
#                                       ^ error: for: good can't be combined with when or repeat → 5s
  - { id: both, at: 1s, for: 2s, until: end, fault: pause, target: n2 }
#                                       ^ error: for and until both define the end: use one of them
  - { id: b, at: 1s, for: goood, fault: crash, target: leader }
#                         ^ error: "goood" is not a duration (a number and one of µs, ms, s, m, h, e.g. 5s)
  - { id: c, at: 5s, for: 1s, when: leader elected, fault: crash, target: leader }
#                ^ error: at and when both define the start: use one of them
  - { id: d, for: 1s, when: leader electd, fault: crash, target: leader }
#                           ^ error: "leader electd" is not one of leader elected, leader lost → "leader elected"
  - { id: e, for: 1s, when: elected, fault: crash, target: leader }
#                           ^ error: "elected" is not one of leader elected, leader lost → "leader elected"
  - { id: f, for: 1s, when: "leader lost for 2", fault: crash, target: leader }
#                           ^ error: "2" has no unit: a duration is written like 2s → "leader lost for 2s"
  - { id: g, for: 1s, when: "quue > 5", fault: crash, target: leader }
#                           ^ error: there is no metric "quue" during a run (metrics are availability, latency.p50, latency.p99, response.p50, response.p99, rate, in_flight, overdue, queue, pool_queue, commit_lag, fsync, loop_lag, leaderless, elections, nodes_down) → queue
  - { id: h, when: leader elected, fault: crash, target: leader }
#   ^ error: for is missing: a fault with `when` needs a duration → for: 5s
  - { id: i, when: leader elected, within: 40s, for: 1s, fault: crash, target: leader }
#                                          ^ error: the phase faults lasts 30s → 30s
  - { id: j, when: leader elected, for: 1s, repeat: 2, every: 5s, fault: crash, target: leader }
#                                                   ^ error: repeat can't be combined with when, because such a fault begins only once
  - { id: k, at: 21s, for: 1s, within: 1s, fault: crash, target: leader }
#                                      ^ error: within limits the wait for `when`, but there is no `when`
  - { id: l, at: 23s, for: 1s, every: 1s, fault: crash, target: leader }
#                                     ^ error: every is the interval of repetitions, but there is no `repeat` → repeat: 3
---
timeline:
  - { id: a, at: 1s, for: 1s, repeat: 2, fault: crash, target: leader }
#   ^ error: every is missing: with `repeat`: interval from start to start
  - { id: b, at: 3s, for: 1s, repeat: 101, every: 2s, fault: crash, target: leader }
#                                     ^ error: 101 is more than 100 → 100
  - { id: c, at: 5s, for: 1s, repeat: 3, every: 2s, spread: 1500ms, fault: crash, target: leader }
#                                               ^ error: the interval of 2s is too short: each fault may take up to 2500ms (for + spread) → 3500ms
  - { id: monkey-1, at: 7s, for: 1s, fault: crash, target: leader }
#         ^ error: "monkey-1" is reserved for faults of the monkey
---
timeline:
  - { id: a, at: 1s, for: 1s, repeat: 3, every: 20s, fault: crash, target: leader }
#                                     ^ error: the last of 3 a begins at 41s, and the phase faults lasts 30s
---
timeline:
  - { id: a, at: 1s, for: 9s, repeat: 3, every: 10s, fault: crash, target: leader }
#                         ^ error: the last of 3 a ends 30s into the phase faults, which lasts 29s → 8s
phases: { faults: 29s }
---
monkey: { faults: [{ weight: 0, fault: crash, target: leader }] }
#                            ^ error: 0 is less than 1 → 1
---
monkey: { faults: [{ for: [3s, 1s], fault: crash, target: leader }] }
#                         ^ error: the shortest (3s) is more than the longest (1s) → [1s, 3s]
---
monkey: { gap: 5, faults: [{ fault: crash, target: leader }] }
#              ^ error: "5" has no unit: a duration is written like 5s → 5s
---
monkey: { faults: [{ fault: crsh, target: any }] }
#                           ^ error: "crsh" is not a fault: `faultline faults` lists them → crash
---
monkey: { gap: 1s }
#       ^ error: faults is missing: the list that the monkey draws from → faults: [{ fault: crash, target: any }]
---
monkey: { gap: 40s, faults: [{ fault: crash, target: leader }] }
#       ^ error: the phase faults is too short for a gap and a fault
