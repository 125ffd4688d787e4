command: checkup test/services/kiosk/balanced.yaml --set weakness=patient-balancer --set load[0].rate=20/s --only web1-dies
planted: The balancer uses a dead replica until its health checks have failed for 3 s.
weaknesses: ["slow-failover:web"]
