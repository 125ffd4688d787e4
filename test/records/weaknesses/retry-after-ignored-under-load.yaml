command: checkup test/services/frail/system.yaml --set weakness=early-retry --only payments-throttled
planted: api repeats a call at once when payments answers 429.
weaknesses: ["retry-after-ignored:api->payments"]
