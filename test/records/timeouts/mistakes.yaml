command: timeouts test/services/timeouts/mistakes.yaml --longest 4s
