/** Errors and warnings in the sections of a plan. */

export const planSections = {
  cluster: {
    onlyDescribed: 'these are settings of a system that a file describes',
    onlyBuiltIn: "these settings are for Faultline's own nodes and etcd",
    ownFlag: (value: string) => `Faultline sets ${value} itself`,
    onlyEtcd: 'these settings are for etcd, and the cluster runs another system',
  },

  etcd: {
    heartbeats: (heartbeatsMin: number, heartbeatMs: string) =>
      `etcd needs ${heartbeatsMin} heartbeats in the shortest election timeout, so the interval will be ${heartbeatMs}`,
    timeoutRange: (range: string) =>
      `etcd draws the timeout from whole heartbeats between the shortest and twice that, so it will be ${range}`,
    requestTimeout: (requestTimeoutMs: string) => `etcd always works on a request for up to ${requestTimeoutMs}`,
    useReadTimeout: 'load.client.readTimeout, for the clients',
    checkQuorum: 'a leader of etcd always checks its quorum',
    noLease: 'etcd has no lease reads',
    fixedTimers: "etcd's timers are fixed",
    noSnapshotAge: 'etcd takes snapshots after a number of entries, not after a time',
  },

  nodes: {
    learnerPriority: 'a learner never leads, so its priority has no effect',
    reserved: (id: string) => `"${id}" has a meaning in targets and can't be the id of a node`,
    twice: (id: string) => `there are two nodes "${id}"`,
    none: 'a cluster needs at least one node',
    noVoter: 'a cluster needs at least one voter, but every node is a learner or a spare',
    tooMany: (count: number, max: number) => `the cluster has ${count} nodes, and the maximum is ${max}`,
  },

  zones: {
    notPair: (pair: string) => `"${pair}" is not a pair of zones: write a->b, or a<->b for both directions`,
    none: 'no node has a zone',
    unknown: (unknown: string, known: string) => `no node is in zone "${unknown}" (${known})`,
    twice: (name: string) => `the delay ${name} is given twice`,
  },

  raft: {
    notRange: (found: string) => `expected a range [shortest, longest], but found ${found}`,
    rangeEnds: (count: number) => `a range has two ends, [shortest, longest], not ${count}`,
    reversed: (least: string, most: string) => `the shortest (${least}) is more than the longest (${most})`,
    noStrategy: 'no strategy is given',
    oneStrategy: 'only one strategy is possible',
    notStrategy: (found: string, backoff: string, adaptive: string) =>
      `expected fixed, ${backoff} or ${adaptive}, but found ${found}`,
  },

  timeline: {
    twice: (id: string, earlier: string) => `"${id}" is used twice (also ${earlier})`,
    reservedToxic: (id: string) => `"${id}" is the name of the toxics for permanent delays`,
    reservedMonkey: (id: string) => `"${id}" is reserved for faults of the monkey`,
    whenNeedsFor: 'for is missing: a fault with `when` needs a duration',
    openEnd: (openEnd: string) => `${openEnd} can't be combined with when or repeat`,
    twoEnds: 'for and until both define the end: use one of them',
    withinNeedsWhen: 'within limits the wait for `when`, but there is no `when`',
    twoStarts: 'at and when both define the start: use one of them',
    everyNeedsRepeat: 'every is the interval of repetitions, but there is no `repeat`',
    spreadWithWhen: "spread can't be combined with when",
    repeatWithWhen: "repeat can't be combined with when, because such a fault begins only once",
    repeatNeedsFor: 'for is missing: a fault that repeats needs a duration',
    intervalTooShort: (everyMs: string, lastsMs: string) =>
      `the interval of ${everyMs} is too short: each fault may take up to ${lastsMs} (for + spread)`,
    noMonkeyFaults: 'faults is missing: the list that the monkey draws from',
    notGap: 'expected a shortest and a longest duration',
  },

  entry: {
    noFault: 'fault is missing',
    noTarget: (kind: string) => `${kind} has no target, because it acts on the whole cluster`,
    unknownGroup: (written: string, groups: readonly string[]) =>
      `there is no client group "${written}" (groups are ${groups.join(', ')})`,
    linkForNodes: (kind: string, text: string) => `${kind} acts on nodes, but "${text}" is a link`,
    linkForClientPath: 'a client path belongs to a node, so the target has to be a node or a role',
    linkForShape: (text: string) => `"${text}" is a link, but a shape needs a node or a role as its target`,
    noLinks: (text: string) => `"${text}" has no links to nodes outside it`,
    otherName: (found: string, fault: string) => `${found} is called ${fault} in a plan`,
    unknownFault: (found: string) => `${found} is not a fault: \`faultline faults\` lists them`,
  },

  expect: {
    sameMeaning: (name: string, metric: string, is: string) =>
      `there is no metric "${name}", but ${metric} ${is} has the same meaning`,
    unknownFault: (fault: string) => `the timeline has no "${fault}"`,
    unknownGroup: (group: string) => `the load has no client group "${group}"`,
    sloOnly: (metric: string) => `slo is only valid with metric: slo, but the metric is ${metric}`,
    wholeRun: (metric: string, key: string) =>
      `${metric} is measured for the whole run, so it can't be limited by ${key}`,
    ownTime: (metric: string) => `${metric} has its own time, so it can't be limited by during`,
    duringNeedsFault: 'during needs the fault that it is about',
    faultAndPhase: 'fault and phase both select a time: use one of them',
    otherName: (name: string, metric: string) => `there is no metric "${name}": it is called ${metric}`,
    unknownMetric: (name: string, hint: string) => `there is no metric "${name}": ${hint}`,
    notCondition: (node: string) => `${node} is not a condition`,
    notQuoted: (plain: string) => `${plain} is not quoted`,
  },

  nearest: {
    goodRequests: 'the nearest is availability, the ratio of good requests, which are ok, in time and correct',
    availability: 'the nearest is availability, the ratio of good requests',
    goodput: 'the nearest is goodput, the good requests per second',
    median: 'the nearest is latency.p50, the median, because a mean hides slow requests',
    percentile: 'name a percentile, such as latency.p99',
    unavailability: 'the nearest is unavailability.longest, the longest time without a good request',
    failover:
      'the nearest are recovery, until requests succeed again, and leaderless.longest, the time without a leader',
    elections: 'the nearest is elections, which also counts those that nobody won',
    caughtUp: 'the nearest is caught_up, the time until a node that was away has caught up',
    lostWrites: 'the nearest is lost_writes, the number of acknowledged writes that were lost',
    percentiles: 'the percentiles are latency.p50, p90, p95, p99 and p999',
  },

  alerts: {
    windowStep: (alertStepMs: string) => `windows are multiples of ${alertStepMs}`,
    shortTooLong: (longMs: string) => `the short window is not shorter than the long one (${longMs})`,
  },

  load: {
    twice: (name: string) => `there are two client groups "${name}"`,
    reserved: (name: string) => `"${name}" has a meaning in targets and can't be the name of a group`,
    namedAsNode: (name: string) =>
      `"${name}" is the name of a node, so the group's proxies would have the same names as its links`,
    noGroup: 'the load needs at least one client group',
    tooManyGroups: (groupsMax: number) => `more than ${groupsMax} client groups`,
    unnamed: 'name is missing: with several client groups, each needs one',
    noWeight: 'all weights are 0, so there would be no requests',
    waitTooLong: (waitMs: string, maxWaitMs: string) => `${waitMs} is more than maxWait, ${maxWaitMs}`,
    hedgeTooLate: (readTimeoutMs: string) =>
      `this has no effect, because every read ends within ${readTimeoutMs} (readTimeout)`,
  },

  drill: {
    tooManyHints: (hintsMax: number) => `more than ${hintsMax} hints`,
    whichChange: 'a change needs either `ago` and `service`, or only the `fault` that deploys it',
    notAmong: (name: string, known: string[]) =>
      known.length === 0 ? `this plan has no “${name}”` : `“${name}” is none of ${known.join(', ')}`,
  },
}
