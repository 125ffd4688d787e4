command: timeouts test/services/timeouts/lookalikes.yaml --longest 4s
