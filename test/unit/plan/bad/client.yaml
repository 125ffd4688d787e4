# Client settings
load:
  client:
    retry: { tims: 2, times: 21, wait: 100, backoff: exponentail }
#            ^ error: unknown key "tims" → times
#                            ^ error: 21 is more than 20 → 20
#                                      ^ error: "100" has no unit: a duration is written like 100ms → 100ms
#                                                    ^ error: "exponentail" is not one of fixed, exponential → exponential
    breaker: { failures: 100% }
#                        ^ error: 100% is more than 99% → 99%
    bulkhead: { queue: 5 }
#             ^ error: size is missing: maximum concurrent attempts
    rateLimit: { rate: 50 }
#                      ^ error: "50" has no unit: a rate is written like 50/s → 50/s
    hedge: {}
#          ^ error: after is missing: time after which an unanswered read also goes to the next node
    hegde: {}
#   ^ error: unknown key "hegde" → hedge
    fallback: stale
#             ^ error: "stale" is not possible here: the only value is local → local
---
load: { client: { retry: 3 } }
#                        ^ error: expected a map (times, backoff, wait, maxWait, jitter, budget), but found "3"
---
load: { client: { retry: { wait: 6s } } }
#                                ^ error: 6s is more than maxWait, 5s → 5s
---
load: { client: { hedge: { after: 4s } } }
#                                 ^ warning: this has no effect, because every read ends within 3s (readTimeout)
