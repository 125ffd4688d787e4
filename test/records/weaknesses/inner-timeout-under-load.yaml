command: checkup test/services/frail/system.yaml --set weakness=short-outer-timeout --only payments-stalled
planted: edge waits 600 ms for api, and api 1.4 s for payments.
weaknesses: ["inner-timeout:api->payments"]
