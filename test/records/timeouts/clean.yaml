command: timeouts test/services/timeouts/clean.yaml --longest 4s
