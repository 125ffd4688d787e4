command: checkup test/services/kiosk/balanced.yaml --set weakness=blind-balancer --set load[0].rate=20/s --only web1-frozen
planted: The balancer takes a health check that times out for a passed one.
weaknesses: ["bad-replica-used:web-frozen"]
