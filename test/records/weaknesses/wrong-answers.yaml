command: checkup test/services/frail/system.yaml --set weakness=partial-body --only timeouts
planted: api takes the beginning of an answer for all of it.
weaknesses: ["wrong-answers:payments"]
