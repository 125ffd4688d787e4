/** One line of help for each value of a plan, for the editor, the forms and errors. */

export const planFields = {
  cluster: {
    system:
      "what the nodes run: Faultline's own Raft nodes, real etcd, or a system that a file describes, e.g. ./ours.yaml",
    etcdFlag: 'a flag of etcd',
    etcdFlagLike: 'a flag with its value, such as --quota-backend-bytes=16777216',
    allowQuorumLoss: 'whether faults may take out a majority of the voters',
    latency: 'permanent latency of all peer links, one way',
    jitter: 'maximum deviation from the latency, at most the latency itself',
    blastRadius: 'maximum number of voters that are out at once',
    nodes: 'number of nodes',
    zoneLatency: 'permanent latency, one way, e.g. latency: 30ms',
    observeEvery: 'interval at which each node reports its state, links and disk',
  },

  traces: {
    sample: 'ratio of requests to trace, drawn from the seed, e.g. sample: 1%',
    slow: 'requests that take longer are always traced, as are failed ones',
  },

  node: {
    nameRule: 'a name of letters, digits and _ (at most 16, a letter first)',
    id: 'name of the node',
    priority: 'nodes with a higher priority are preferred as leader',
    learner: 'receives the log but has no vote',
    spare: 'does not run until a fault adds it to the cluster',
    support: 'has a task of its own, such as a load balancer: only faults that name it act on it',
    zone: 'name of its zone',
  },

  load: {
    name: 'name of the client group',
    rate: 'requests per second of the group; after "up to", a warm-up until steady may lower it',
    arrivals: 'distribution of the intervals between requests',
    keys: 'number of keys',
    keyPrefix: 'prefix of all keys; groups without one share their keys',
    valueSize: 'size of a value',
    weight: 'weight of this operation',
  },

  client: {
    connectTimeout: 'timeout for the connection',
    readTimeout: 'timeout for the response, from the first byte sent',
    pool: 'maximum connections of the group to each node; others wait up to connectTimeout',
    followLeader: 'requests follow the leader, instead of staying with a node until it fails. For described systems',
    sticky: 'with followLeader: requests stay with a deposed leader until one fails, as those of an open connection do',
    fallback: 'local: a read that no leader answers goes to any node, and may be stale',
  },

  retry: {
    times: 'attempts after the first',
    backoff: 'growth of the wait: fixed or exponential',
    wait: 'wait before the first retry',
    maxWait: 'longest wait before a retry',
    jitter: 'full = a random time up to the wait, or none',
    budget: 'maximum ratio of retries to operations in the group',
  },

  breaker: {
    failures: 'opens when a larger ratio of the last attempts failed',
    of: 'number of last attempts to consider',
    open: 'time without attempts; then it lets one through',
  },

  bulkhead: {
    size: 'maximum concurrent attempts',
    queue: 'further attempts that wait, up to connectTimeout; others are rejected',
  },

  rateLimit: {
    rate: 'attempts per second',
    burst: 'attempts that may start at once after idle time',
    wait: 'longest wait of an attempt; otherwise it is rejected',
  },

  hedge: {
    after: 'time after which an unanswered read also goes to the next node',
  },

  slo: {
    name: 'name of the objective',
    objective: 'ratio of good requests to reach, e.g. objective: 99%',
    outcome: 'outcome of a good request',
    within: 'longest response time of a good request',
    check: 'value: a value that was read has to be valid for its key',
  },

  alert: {
    burn: 'burn rate of the error budget above which it fires, e.g. burn: 14.4x',
    long: 'long window for the burn rate, e.g. long: 5s',
    short: 'short window, which lets the alert end soon after the problem, e.g. short: 400ms',
    severity: 'page: needs a person at once; ticket: can wait',
  },

  expect: {
    fault: 'id of a timeline entry',
    during:
      'fault: only while the fault is in force; fault-and-after: until the next fault takes effect, or until the run ends',
    phase: 'only this phase',
    op: 'only reads, only writes, or only the request with this name',
    link: 'the link on which calls are counted, e.g. link: web->payments',
    group: 'name of a client group of the load',
    metric: 'metric to compare, e.g. metric: availability',
    is: 'the condition that has to hold, in quotes, e.g. is: ">= 95%"',
    slo: 'name of the objective, e.g. slo: availability',
  },

  drill: {
    service:
      'name of the service that the trainee operates; it must not tell what will fail, e.g. service: Shopping carts',
    level: 'difficulty: 1 = a single fault, 2 = combined, 3 = misleading, 4 = two at once',
    brief: 'what the service does, and who calls it',
    cause: 'what happened, for the debrief',
    remedy: 'what the handbook advises, for the debrief',
    lesson: 'the one thing to remember, for the debrief',
    hint: 'a hint; the first one says where to look, the last one nearly tells the cause',
    after: 'time from the first fault to the message',
    from: 'who writes, e.g. from: Customer support',
    text: 'what they write',
    by: 'who made the change, e.g. by: Search team',
    change: 'what its author says about the change',
    deployment: 'id of the fault `deploy` that this entry describes',
    ago: 'how long before the drill the change was made',
    changed: 'the service that was changed',
    answer: 'a cause that is as right as that of the fault',
    at: 'the service, replica or link that has this cause',
    scale: 'the most replicas that the trainee can run',
  },

  raft: {
    electionTimeout: 'election timeout',
    electionRange: 'each node waits this long for a leader, drawn anew each time, e.g. electionTimeout: [150ms, 300ms]',
    heartbeat: 'interval between heartbeats',
    preVote: 'nodes ask for pre-votes before they campaign',
    checkQuorum: 'a leader without a quorum steps down',
    reads: 'default consistency of reads',
    requestTimeout: 'how long a node works on a request',
    maxProbe: 'longest interval between heartbeats to a peer that does not respond',
    floor: 'minimum of the shortest election timeout',
    ceiling: 'maximum of the longest election timeout',
  },

  snapshots: {
    entries: 'log entries between snapshots, or never',
    age: 'longest time between snapshots, or never',
    keep: 'entries before the snapshot that stay in the log',
    chainMax: 'maximum parts of a snapshot chain, including the full one',
  },

  phases: {
    warmup: 'load runs, but nothing counts yet; until steady waits for good answers whose times have settled',
    baseline: 'steady state for comparison',
    faults: 'faults are injected',
    recovery:
      'time after the faults in which the cluster recovers; "until recovered" ends it as soon as that is proven',
  },

  entry: {
    id: 'name of this entry',
    idRule: 'a name of letters, digits, - and _ (at most 60)',
    phase: 'phase of the fault; `at` counts from its start',
    at: 'when the fault begins, e.g. at: 2s',
    for: 'how long the fault lasts; the default is until the phase ends',
    until: 'instead of `for`: the fault lasts until the run ends',
    when: 'condition to wait for, instead of `at`, e.g. when: leader elected',
    within: 'with `when`: how long to wait for the condition',
    repeat: 'number of repetitions',
    every: 'with `repeat`: interval from start to start',
    spread: 'random delay of each start, up to this, drawn from the seed',
    target: 'what the fault acts on, e.g. target: leader',
  },

  monkey: {
    phase: 'phase in which it injects faults',
    gap: 'time between two faults, e.g. gap: [5s, 15s]',
    weight: 'probability, relative to the other weights',
    for: 'duration, e.g. for: [1s, 3s]',
  },

  guard: {
    when: 'the condition, e.g. "availability < 20% for 20s"',
    then: 'action of the guard',
  },

  sections: {
    faultline: 'version of the plan format',
    cluster: 'nodes, Raft settings and permanent network delays',
    nodes: 'number of nodes, or a list of nodes with id, priority, learner, zone',
    raft: 'heartbeats, election timeouts, reads and snapshots',
    electionTimeout: 'shortest and longest election timeout, e.g. [150ms, 300ms]',
    network: 'permanent latency of all peer links',
    blastRadius: 'how many nodes may be out at once',
    load: 'requests of the clients: rate, mix, keys; or a list of client groups',
    client: 'timeouts, retries, circuit breaker and other client policies',
    phases: 'length of warm-up, baseline, faults and recovery',
    timeline: 'faults, each with a time, a target and parameters',
    monkey: 'random faults, drawn from the seed',
    slos: 'service level objectives: what counts as good, and how many requests have to be',
    alerts: 'burn-rate alerts for the objectives',
    expect: 'conditions that decide the verdict',
    guards: 'conditions that stop the run early',
    observe: 'how often nodes report their state',
    traces: 'which requests to trace through the cluster',
    variants: 'named sets of plan values, for example a bad and a good configuration',
    zones: 'permanent latency between groups of nodes',
  },

  top: {
    title: 'what the plan is about, e.g. title: Leader crash under load',
    hypothesis: 'what is expected to happen',
    seed: 'makes every random choice of the run repeatable',
  },

  compare: {
    trials: 'trials of each configuration',
    difference: 'smaller differences do not matter',
  },
}
