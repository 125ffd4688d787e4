groups:
  - name: cluster
    rules:
      - alert: NoLeader
        expr: sum(raft_is_leader) == 0 or absent(raft_is_leader)
        for: 1s
        labels:
          severity: page
        annotations:
