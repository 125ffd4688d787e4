command: timeouts test/services/timeouts/mongodb.yaml --longest 4s
