title: "An election timeout for one site, used between two coasts"
incident:
  what: "An etcd cluster between AWS regions on both coasts of the USA lost its leader all the time. Its timeouts were the defaults of that version, made for a single site. With longer ones, it worked."
  when: "2014-06-12"
  source:
    - https://github.com/etcd-io/etcd/issues/846
    - https://etcd.io/docs/v3.5/tuning/#time-parameters
unlike: "The distance begins during the run, so that the cluster can start. A steady delay alone leaves the heartbeats regular, so messages are also held up for 400 ms every 4 s, as when TCP sends a packet again. The defaults of etcd have been 100 ms and 1 s since then."
watch:
  - "Elections begin although every member is healthy and no message is lost."
  - "The round trips on all links are longer than the election timeout."
operator:
  - "Set the heartbeat interval to the round trip between the members, and the election timeout to at least ten times that."
faults: [jitter-spike]
tells:
  bad: "--election-timeout=100"
  good: "--election-timeout=1200"
  metrics: [elections, availability]
