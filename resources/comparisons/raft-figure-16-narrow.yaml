# The three narrowest ranges in figure 16 of the Raft paper. All nodes time out almost together, so votes split again and again; the paper's
# longest trial took nearly nine minutes. Here a trial without a leader after 5 s counts as "not recovered".
faultline: 1
title: Figure 16 of the Raft paper, narrow ranges
cluster:
  nodes: 5
  raft: { preVote: false, checkQuorum: false }
  network: { latency: 7ms, jitter: 1ms }
variants:
  150-155: { cluster.raft.electionTimeout: [150ms, 155ms], cluster.raft.heartbeat: 75ms }
  150-151: { cluster.raft.electionTimeout: [150ms, 151ms], cluster.raft.heartbeat: 75ms }
  150-150: { cluster.raft.electionTimeout: [150ms, 150ms], cluster.raft.heartbeat: 75ms }
compare: { trials: 100, difference: 10ms }
