command: checkup test/services/frail/system.yaml --set weakness=layered-retries --only timeouts
planted: edge and api each make three attempts.
weaknesses: ["retry-storm:api->payments"]
