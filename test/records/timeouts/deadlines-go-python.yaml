command: timeouts test/services/timeouts/deadlines-go-python.yaml --longest 4s
