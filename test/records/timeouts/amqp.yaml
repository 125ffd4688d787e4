command: timeouts test/services/timeouts/amqp.yaml --longest 4s
