# Expectations
timeline: [{ id: crash-1, at: 1s, for: 1s, fault: crash, target: leader }]
expect:
  - { metric: linearizable, is: okk }
#                               ^ error: "okk" is not one of ok, violated, unknown → "ok"
  - { metric: elections, is: 1 }
#                            ^ error: 1 is not quoted → "1"
  - { metric: availability, is: "95%" }
#                               ^ error: "95%" does not begin with one of < <= > >= == != → ">= 95%"
  - { metric: availability, is: ">= 0.95" }
#                               ^ error: "0.95" has no unit: a ratio is written as a percentage, like 95% → ">= 95%"
  - { metric: availability, is: "=> 95%" }
#                               ^ error: "=> 95%" does not begin with one of < <= > >= == != → ">= 95%"
  - { metric: availability, is: ">= 120%" }
#                               ^ error: ">= 120%": availability lies between 0% and 100% → ">= 100%"
  - { metric: latency.p99, is: "< 250" }
#                              ^ error: "250" has no unit: a duration is written like 250ms → "< 250ms"
  - { metric: elections, is: "<= 2s" }
#                            ^ error: "2s" is not a count (a whole number without unit)
  - { metric: linearizable, is: ">= ok" }
#                               ^ error: ">=" can't compare words: use == or != → "ok"
  - { metric: linearizable, is: "violatd" }
#                               ^ error: "violatd" is not one of ok, violated, unknown → "violated"
  - { metric: availabilty, is: ">= 95%" }
#             ^ error: "availabilty" is not one of the words that are possible here → availability
  - { metric: recovery, fault: crash-2, is: "<= 2s" }
#                              ^ error: the timeline has no "crash-2" → crash-1
  - { metric: lost_writes, phase: faults, is: "== 0" }
#                                 ^ error: lost_writes is measured for the whole run, so it can't be limited by phase
  - { metric: availability, fault: crash-1, phase: faults, is: ">= 95%" }
#                                                  ^ error: fault and phase both select a time: use one of them
  - { metric: recovery, fault: crash-1, is: "<= -1s" }
#                                           ^ error: "<= -1s": recovery is never negative → "<= 1s"
  - { metric: availability, phase: fault, is: ">= 95%" }
#                                  ^ error: "fault" is not one of warmup, baseline, faults, recovery → faults
  - { metric: availability, op: get, is: ">= 95%" }
#                               ^ error: "get" is not one of read, write → read
  - { metric: slo, is: "met" }
#   ^ error: slo is missing: name of the objective, e.g. slo: availability
  - { metric: availability, slo: availability, is: ">= 95%" }
#                                ^ error: slo is only valid with metric: slo, but the metric is availability
  - { metric: availability, group: web, is: ">= 95%" }
#                                  ^ error: the load has no client group "web" → client
  - { metric: elections, group: client, is: "== 1" }
#                               ^ error: elections is measured for the whole run, so it can't be limited by group
---
expect:
  - { metric: availability, is: >= 95% }
#                               ^ error: >= 95% is not quoted, and YAML would read > or ! as syntax → ">= 95%"
---
expect:
  - { metric: availability, is: <= 95% }
#                               ^ error: <= 95% is not quoted, and YAML would read > or ! as syntax → "<= 95%"
---
slos: [{ name: availability, objective: 99% }]
expect:
  - { metric: slo, slo: availabilty, is: "met" }
#                       ^ error: there is no objective "availabilty" → availability
---
timeline: [{ id: crash-1, at: 1s, for: 1s, fault: crash, target: leader }]
expect:
  - { metric: availability, during: fault, is: ">= 95%" }
#                                   ^ error: during needs the fault that it is about → fault: crash-1
  - { metric: recovery, fault: crash-1, during: fault, is: "<= 2s" }
#                                               ^ error: recovery has its own time, so it can't be limited by during
  - { metric: availability, fault: crash-1, during: faults, is: ">= 95%" }
#                                                   ^ error: "faults" is not one of fault, fault-and-after → fault
---
# Names from other tools
timeline: [{ id: crash-1, at: 1s, for: 1s, fault: crash, target: leader }]
expect:
  - { metric: p95, is: "< 500ms" }
#             ^ error: there is no metric "p95": it is called latency.p95 → latency.p95
  - { metric: "p(95)", is: "< 500ms" }
#             ^ error: there is no metric "p(95)": it is called latency.p95 → latency.p95
  - { metric: latency.mean, is: "<= 100ms" }
#             ^ error: there is no metric "latency.mean": the nearest is latency.p50, the median, because a mean hides slow requests
  - { metric: avg, is: "<= 100ms" }
#             ^ error: there is no metric "avg": the nearest is latency.p50, the median, because a mean hides slow requests
  - { metric: error_rate, fault: crash-1, during: fault, is: "< 1%" }
#   ^ error: there is no metric "error_rate", but availability > 99% has the same meaning → { metric: availability, fault: crash-1, during: fault, is: "> 99%" }
  - { metric: errors, is: "<= 3" }
#             ^ error: there is no metric "errors": the nearest is availability, the ratio of good requests, which are ok, in time and correct
  - metric: http_req_failed
#   ^ error: there is no metric "http_req_failed", but availability > 99% has the same meaning → { metric: availability, is: "> 99%" }
    is: "rate<0.01"
  - { metric: http_req_duration, is: "p(95)<500" }
#   ^ error: there is no metric "http_req_duration", but latency.p95 < 500ms has the same meaning → { metric: latency.p95, is: "< 500ms" }
  - { metric: http_req_duration, is: "< 500ms" }
#             ^ error: there is no metric "http_req_duration": name a percentile, such as latency.p99
  - { metric: throughput, is: ">= 99/s" }
#             ^ error: there is no metric "throughput": the nearest is goodput, the good requests per second
  - { metric: rps, is: ">= 99/s" }
#             ^ error: there is no metric "rps": the nearest is goodput, the good requests per second
  - { metric: downtime, is: "<= 1s" }
#             ^ error: there is no metric "downtime": the nearest is unavailability.longest, the longest time without a good request
  - { metric: data_loss, is: "== 0" }
#             ^ error: there is no metric "data_loss": it is called lost_writes → lost_writes
  - { metric: failover_time, is: "<= 1s" }
#             ^ error: there is no metric "failover_time": the nearest are recovery, until requests succeed again, and leaderless.longest, the time without a leader
  - { metric: leader_changes, is: "<= 1" }
#             ^ error: there is no metric "leader_changes": the nearest is elections, which also counts those that nobody won
  - { metric: commit_lag, is: "<= 10" }
#             ^ error: there is no metric "commit_lag": the nearest is caught_up, the time until a node that was away has caught up
  - { metric: latency.p75, is: "<= 1s" }
#             ^ error: there is no metric "latency.p75": the percentiles are latency.p50, p90, p95, p99 and p999
---
# A late answer is no error, but it makes the availability worse.
slos: [{ name: fast, objective: 99%, good: { within: 100ms } }]
expect:
  - { metric: error_rate, is: "< 1%" }
#             ^ error: there is no metric "error_rate": the nearest is availability, the ratio of good requests, which are ok, in time and correct
