command: checkup test/services/frail/system.yaml --set weakness=cached-error --only timeouts
planted: api remembers a failure of payments for a minute.
weaknesses: ["never-calls-again:api->payments"]
