# The section `traces`
traces: { sample: 5, slow: 100, rate: 1% }
#                 ^ error: "5" has no unit: a percentage is written like 5% → 5%
#                          ^ error: "100" has no unit: a duration is written like 100ms → 100ms
#                               ^ error: unknown key "rate"
---
traces: { sample: 101% }
#                 ^ error: 101% is more than 100% → 100%
---
traces: 1%
#       ^ error: expected a map (sample, slow), but found "1%"
