# Plans that can run, with a warning
load: { client: { readTimeout: 2s } }
#                              ^ warning: readTimeout 2s is not longer than requestTimeout 2s: clients give up before a node can report a timeout → 3s
---
timeline:
  - { id: a, phase: recovery, at: 11s, for: 1s, fault: crash, target: leader }
#   ^ warning: a ends 3s before the run, but service has to work for 5s to count as recovered
  - { id: b, at: 3s, for: 1s, fault: latency, latency: 3s, target: n1 }
#                         ^ warning: b needs 3s for its full effect, but lasts only 1s → 6s
  - { id: c, at: 5s, for: 2s, fault: crash, restart: 10s, target: n2 }
#                         ^ warning: c needs 10s for its full effect, but lasts only 2s → 20s
  - { id: d, at: 8s, for: 1s, fault: loop-stall, stall: 60ms, target: n2 }
#                         ^ warning: d needs 1060ms for its full effect, but lasts only 1s → 2120ms
---
cluster: { raft: { electionTimeout: [200ms, 200ms] } }
#                                   ^ warning: all nodes have the same election timeout, so votes will split → [200ms, 400ms]
---
cluster: { raft: { preVote: false, timers: { backoff: { maxProbe: 1s } } } }
#                                                                 ^ warning: without preVote, the interval is limited to half the shortest election timeout (75ms), so this value has no effect
---
cluster: { raft: { timers: { adaptive: { ceiling: 4s } } } }
#                ^ warning: requestTimeout is not longer than the longest election timeout, so requests fail during an election
---
cluster: { network: { latency: 100ms } }
#                              ^ warning: a round trip takes up to 200ms, longer than the shortest election timeout (150ms): expect elections without a fault
---
guards:
  - { when: "availability < 20% for 2m", then: stop }
#           ^ warning: this guard can't trigger, because the run lasts only 1m
---
timeline:
  - { id: a, at: 1s, for: 1s, fault: crash, target: n1 }
  - { id: b, at: 1s, for: 1s, fault: pause, target: any }
#                                                   ^ warning: b may select the same node as a, and could then not be injected
---
timeline:
  - { id: a, at: 1s, for: 2s, fault: crash, target: n1 }
  - { id: b, at: 9s, fault: pause, target: n2 }
expect:
  - { metric: availability, fault: a, is: ">= 95%" }
#                                  ^ warning: availability of a also covers up to 6s after the fault, in which good requests hide its effect: use during: fault for the fault alone → during: fault
  - { metric: latency.p99, fault: b, is: "<= 1s" }
#                                 ^ warning: latency.p99 of b also covers up to 15s after the fault, in which good requests hide its effect: use during: fault for the fault alone → during: fault
  - { metric: availability, fault: a, during: fault, is: ">= 95%" }
  - { metric: availability, fault: a, during: fault-and-after, is: ">= 95%" }
  - { metric: elections, fault: a, is: "<= 1" }
---
load: { rate: 1000/s }
phases: { faults: 1h, recovery: 1h }
#       ^ warning: judging 7.2 million requests takes about 2.2 GB of memory, but a computer with 8 GB offers 1.6 GB: the run may end without a verdict. Shorten it or lower the rate
---
load: { rate: 500/s, keys: 100 }
phases: { faults: 1h }
---
load: { rate: 500/s, keys: 1, valueSize: 1KiB }
phases: { faults: 1h }
#       ^ warning: judging 1.8 million requests takes about 2.9 GB of memory, but a computer with 8 GB offers 1.6 GB: the run may end without a verdict. Use more keys
