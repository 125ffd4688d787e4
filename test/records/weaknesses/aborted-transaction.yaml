command: checkup test/services/frail/system.yaml --set weakness=aborted-transaction --only timeouts
planted: api returns a connection to its pool without a ROLLBACK.
weaknesses: ["aborted-transaction:api->db"]
