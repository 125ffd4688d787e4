command: timeouts test/services/failures/system.yaml --longest 3s --set timeouts.ask=failures
