command: checkup faultline --set cluster.raft.checkQuorum=false --only deaf-leader
planted: A leader that hears no follower does not step down, and its heartbeats prevent an election.
weaknesses: ["no-failover:deaf-leader"]
