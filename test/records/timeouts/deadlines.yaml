command: timeouts test/services/timeouts/deadlines.yaml --longest 4s
