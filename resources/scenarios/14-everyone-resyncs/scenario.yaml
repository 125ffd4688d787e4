title: "All followers resynchronize at once"
incident:
  what: "Twilio: after a short network failure, all replicas of a Redis primary requested a full copy at the same time. The load took the primary down, its restart failed, and account balances were lost."
  when: "2013-07-18"
  source:
    - https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html
unlike: "Here the quorum is lost, not the leader. Two more nodes restart 1 s after the first two are back, as in a rollout that follows a schedule."
watch:
  - "Nearly all traffic to the restarted followers is snapshots."
  - "The commit index stops until one of them has caught up. Writes time out, while reads go on."
operator:
  - "Restart one node at a time, and wait until it has caught up."
  - "Keep enough of the log for the longest planned downtime."
faults: [bandwidth, crash]
tells:
  bad: "no log entries kept before a snapshot"
  good: "5,000 log entries kept before a snapshot"
  metrics: [unavailability.longest]
