command: checkup test/services/kiosk/worker.yaml --set weakness=early-ack --set load[0].rate=20/s --only worker-dies
planted: The worker acknowledges its jobs before it has done them.
weaknesses: ["lost-jobs:worker"]
