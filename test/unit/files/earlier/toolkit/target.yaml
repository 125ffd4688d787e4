# Where the exported faults act.
target: 1
toxiproxy: http://127.0.0.1:19663      # it has a proxy for each link: n1-n2 for n1's connection to n2, and client-n1
status:                                # JSON with id, role, term and pid
  n1: http://127.0.0.1:19648/status
  n2: http://127.0.0.1:19650/status
  n3: http://127.0.0.1:19652/status
commands:                              # $NODE is the node, $PID its process. `leader` can print the leader's id, if status doesn't tell
  SIGKILL: kill -KILL $PID
  SIGSTOP: kill -STOP $PID
  SIGCONT: kill -CONT $PID
  STOP: kill -TERM $PID
  START: >-
    curl --fail --silent --request POST --header 'Authorization: Bearer TOKEN' http://127.0.0.1:16731/nodes/$NODE/start
