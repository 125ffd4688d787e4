command: checkup test/services/frail/system.yaml --set weakness=head-timeout --only timeouts
planted: The timeout of api for payments ends with the head of the answer.
weaknesses: ["head-only-timeout:api->payments"]
