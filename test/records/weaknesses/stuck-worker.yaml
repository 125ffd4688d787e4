command: checkup test/services/kiosk/worker.yaml --set weakness=stuck-worker --set load[0].rate=20/s --only jobs-silent
planted: The worker stops asking for jobs after an error.
weaknesses: ["stuck-worker:worker->jobs"]
