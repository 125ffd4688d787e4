command: timeouts test/services/timeouts/grpc.yaml --longest 4s
