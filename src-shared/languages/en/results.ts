/** The texts of results, in the order of the sections that use them. */
import type { SymptomKind } from '../../vocabulary/diagnosis'
import type { FaultStage, GateName, NodeState, Phase } from '../../vocabulary/runs'
import { causeNames, remedies } from './causes'
import { capital, listed, plural } from './grammar'
import { duration, share } from './numbers'

export const results = {
  questions: {
    what: 'What happened?',
    why: 'Why?',
    trust: 'How reliable is this result?',
    repeat: 'How can I repeat it?',
    records: 'What exactly was recorded?',
  },

  facts: { elsewhere: 'a system elsewhere', comparison: 'comparison', run: 'run', repeat: 'repeat', seed: 'seed' },
  latencies: { p50: 'p50', p99: 'p99', max: 'max' },

  /** the verdict, or why there is none */
  headlines: {
    INVALID: 'INVALID',
    HELD: 'HELD',
    'NOT HELD': 'NOT HELD',
    INCONCLUSIVE: 'INCONCLUSIVE',
    CANCELED: 'CANCELED',
    PLAYGROUND: 'PLAYGROUND',
  },

  outcome: {
    /** the first line on the terminal, and `summary` in `report.json` */
    summary: (headline: string, reason: string) => `${headline}: ${reason}`,
    named: (metric: string, about: string[]) => [metric, ...about].join(' '),
    /** what an expectation is about, after its metric: "recovery for the crash of n1", "latency.p99 in faults of writes" */
    about: {
      fault: (id: string) => `of ${id}`,
      forFault: (fault: string) => `for ${fault}`,
      during: (fault: string) => `during ${fault}`,
      phase: (phase: string) => `in ${phase}`,
      op: (op: string) => (op === 'read' || op === 'write' ? `of ${op}s` : `for ${op}`),
      request: 'request',
      link: (link: string) => `on ${link}`,
      per: (op: string) => `per ${op}`,
      group: (group: string) => `for ${group}`,
      slo: (slo: string) => `(${slo})`,
    },
    allMet: (all: number) =>
      all === 1
        ? 'The one expectation was met.'
        : all === 2
          ? 'Both expectations were met.'
          : `All ${all} expectations were met.`,
    missed: (all: number, missed: string[]) =>
      `${missed.length} of ${all} ${all === 1 ? 'expectation' : 'expectations'} ${missed.length === 1 ? 'was' : 'were'} not met: ${missed.join('; ')}.`,
    missedMany: (all: number, missed: number, first: string[]) =>
      `${missed} of ${all} expectations were not met. The first: ${first.join('; ')}.`,
    missedOne: (name: string, observed: string, expected: string) => `${name} was ${observed}, expected ${expected}`,
    missedByFailures: (name: string, observed: string, expected: string) => `${name} ${expected} was ${observed}`,
    despiteDisturbance: (missed: string[]) => `No disturbance explains this: ${missed.join('; ')}.`,
    missedObjective: (name: string, achieved: number, target: number, budgetPercent: number | null) =>
      `The objective ${name} was missed: ${share(achieved)} of the requests were good, and its target is ${share(target)}.${budgetPercent === null ? '' : ` The run used ${budgetPercent.toLocaleString('en')} % of the error budget.`}`,
    asSentences: (reasons: readonly string[]) =>
      reasons.map((reason) => `${reason.charAt(0).toUpperCase()}${reason.slice(1).replace(/\.$/, '')}.`).join(' '),
    noExpectations: 'The plan has no expectations to check.',
    playground: 'Faults were injected by hand, without expectations.',
    noValue: (names: string[]) => `no value for ${names.join(', ')}`,
    endedEarly: 'the run ended early',
    inconclusive: (met: number, all: number, why: string[]) =>
      `${met === 0 ? 'No expectation could be decided:' : `${met} of ${plural(all, 'expectation')} ${met === 1 ? 'was' : 'were'} met, but`} ${why.join('; ')}.`,
    noEffect: (fault: string, why: string) => `${fault} has no confirmed effect (${why})`,
    badBefore: (fault: string, good: number) =>
      `the service was bad before ${fault} (${share(good)} of the requests were good)`,
    noEffectEither: (n: number) => (n === 1 ? '1 other fault has none either' : `${n} other faults have none either`),
    backEarly: (time: string) => `0 s (back ${time} before the fault ended)`,
    notRestored: 'not restored',
    atLeast: (time: string) => `≥ ${time}`,
    notMeasured: 'not measured',
    notReported: 'not reported by this system',
    notCaughtUp: 'not caught up',
    noImpact: 'no outage',
    availability: 'Availability',
    p99: 'P99 response time',
    recovery: 'Recovery',
    goodRequests: (good: string, all: string) => `${good} of ${all} requests were good`,
    tooFew: (requests: string) => `needs 100 requests, had ${requests}`,
    noFaults: 'the plan has no faults',
    after: (fault: string) => `after ${fault}`,
    observedFor: (fault: string, time: string) => `after ${fault}, observed for ${time}`,
    fromEnd: (fault: string) => `from the end of ${fault} until requests succeeded again`,
    fromEffect: (fault: string) => `from the effect of ${fault} until requests succeeded again`,
    strays: (n: number) => `${plural(n, 'stray failure')} later`,
    scattered: (bad: number) => `even so, ${plural(bad, 'request')} got no good answer`,
    continued: 'requests continued to succeed',
    slow: (longest: string) =>
      `no request failed, but the slowest took ${longest}; an objective with \`within\` counts late answers as failures`,
    badBeforeFault: 'the service was bad before the fault',
    impactUnclear: 'the requests neither show an impact nor rule one out',
    noFaultEffective: 'no fault took effect',
  },

  /** how long clients waited, and how many requests failed */
  times: {
    failed: 'Failed',
    late: 'late',
    lateOrWrong: 'late or wrong',
    waiting: 'waiting',
    outcomes: { all: 'all', ok: 'ok', failed: 'failed' },
    series: { ok: (percentile: string) => `ok ${percentile}`, failed: (percentile: string) => `failed ${percentile}` },
    /** the two lines of the chart on a terminal */
    okLine: 'Time, ok',
    failedLine: 'Time, failed',
    ofRequests: (requests: string) => `of ${requests} requests`,
    noneFailed: (covered: string) => `${covered}, none of which failed`,
    okP99: (time: string) => `successes: ${time}`,
    okAtMost: (time: string) => `successes: at most ${time}`,
    failedAfter: (ratio: string, median: string, max: string) =>
      `${ratio} failed, after a median of ${median} (max ${max})`,
    failedUntimed: (ratio: string, untimed: string) => `${ratio} failed, ${untimed} of them without a recorded time`,
    notRecorded: (ratio: string) => `no longer known without the records; ${ratio} of the requests failed`,
    failedIn: (ratio: string, median: string) => `${ratio} in ${median}`,
    withFailures: (time: string, ratio: string) => `${time} (${ratio} failed)`,
    failedShare: (ratio: string) => `${ratio} of the requests failed`,
    failedCount: (n: number) => `${plural(n, 'request')} failed`,
    missed: (failures: string) => `missed: ${failures}`,
    countedAsSlow: (failures: string) => `counted as timed out: ${failures}`,
  },

  runs: {
    p99: 'P99',
    verdict: 'Verdict',
    plan: 'Plan',
    started: 'Started',
    duration: 'Duration',
    recovery: 'Longest recovery',
    running: 'running',
    drill: 'DRILL',
    points: (points: number | null) => (points === null ? 'void drill' : `${points} points`),
    notJudged: 'not judged',
    /** beside CANCELED */
    notHeldUntilThen: 'had not held until then',
  },

  comparison: {
    title: 'Comparison',
    samePlan: 'Same plan and seed',
    onlySeed: 'Only the seed differs',
    differ: (names: string, n: number) => (n === 1 ? `Only ${names} differs` : `Only ${names} differ`),
    manyDiffer: (n: number) => `${n} plan values differ`,
    noChange: 'no clear change of the key metrics',
    metricsTitle: 'Key metrics',
    metric: 'Metric',
    metrics: {
      verdict: 'Verdict',
      elections: 'Elections',
      availability: 'Availability',
      recovery_ms: 'Longest recovery',
      findings: 'Findings',
      faults_hit: 'Faults hit',
      flags: 'Flags',
      timed_links: 'Links measured',
      leaderless_longest_ms: 'Longest time without a leader',
      response_p99_ms: 'P99 response time',
      ok_p50_ms: 'Median of successes',
      ok_p99_ms: 'P99 of successes',
      failed_share: 'Failed requests',
      failed_p50_ms: 'Median of failures',
      failed_max_ms: 'Slowest failure',
      requests: 'Requests',
    },
    /** `values` such as "3 → 5" or "3 to 9" */
    changes: {
      verdict: (values: string) => values,
      elections: (values: string) => `${values} elections`,
      availability: (values: string) => `availability ${values}`,
      recovery_ms: (values: string) => `longest recovery ${values}`,
      findings: (values: string) => `findings ${values}`,
      flags: (values: string) => `flags ${values}`,
      timed_links: (values: string) => `links measured ${values}`,
      faults_hit: (values: string) => `faults hit ${values}`,
      leaderless_longest_ms: (values: string) => `longest time without a leader ${values}`,
      response_p99_ms: (values: string) => `P99 response time ${values}`,
      ok_p50_ms: (values: string) => `median of successes ${values}`,
      ok_p99_ms: (values: string) => `P99 of successes ${values}`,
      failed_share: (values: string) => `failed requests ${values}`,
      failed_p50_ms: (values: string) => `median of failures ${values}`,
      failed_max_ms: (values: string) => `slowest failure ${values}`,
      requests: (values: string) => `${values} requests`,
    },
    fromTo: (a: string, b: string) => `${a} → ${b}`,
    several: (values: readonly string[]) => values.join(' / '),
    difference: 'Difference',
    largestDifference: 'Largest difference',
    none: 'none',
    points: (points: string) => `${points} points`,
    differencesTitle: 'Different plan values',
    planValue: 'Plan value',
    absent: 'not in the plan',
    byDefault: (value: string) => `${value} (default)`,
    notComparable: 'not comparable, because a run is invalid',
    invalid: (run: string) => `${run} is invalid: its measurement was disturbed, so it can’t be compared.`,
    endedEarly: (run: string) => `${run} ended early, so its metrics cover less time.`,
    earlierRules: (run: string) =>
      `${run} was judged by earlier rules, which can explain a difference. Its report shows what today’s rules make of it.`,
    otherLoad: (paths: string[]) => `The load differs: ${listed(paths)}. This can also change the result.`,
    other: (name: string, values: string) => `Different ${name}: ${values}. This can also change the result.`,
    hostParts: {
      os: 'operating system',
      cpu: 'CPU',
      raft: 'version',
      toxiproxy: 'Toxiproxy version',
      node: 'Node.js version',
      seed: 'seed',
    },
  },

  summary: {
    title: 'Verdict',
    run: (end: string, by: string | null) => `run ${end}${by === null ? '' : `: ${by}`}`,
    unexpected: 'The plan has no expectation about it, so it doesn’t count for the verdict.',
    byPerson: 'stopped by the user',
    byGuard: (when: string) => `stopped by the guard “${when}”`,
    invalid: 'The numbers below do not describe the system.',
    canceled: 'The run was stopped early. The result covers only the time until then.',
    errored: 'The run was interrupted by an error. The result covers only the time until then.',
    columns: { metric: 'Expectation', expected: 'Expected', observed: 'Observed', result: 'Result' },
    met: '✓ met',
    missed: '✕ not met',
    open: '? inconclusive',
    next: 'What to do:',
    actions: {
      clean: 'Run “faultline clean”: the clean-up after this run was incomplete.',
      invalid: 'Remove the cause, then run the plan again with the same seed.',
      missed:
        'Fix the cause: “Why?” in the report has the evidence. If this result is acceptable, relax the expectation.',
      errored: 'Correct the error above first. Otherwise the next run will probably end in the same way.',
      unfinished: 'Run the plan again to its end.',
      badBefore:
        'Find out why the service was bad before the fault, or correct the objective. Then run the plan again.',
      noEffect: 'Find out why the fault had no effect, change the plan, and run it again.',
      inconclusive: 'Add expectations to the plan that a run can answer.',
      none: 'Nothing needs fixing. Run the plan with other seeds before you rely on that: one run is one trial.',
    },
  },

  deletedRecords: {
    title: 'Deleted records',
    before: 'The records of this run were deleted on ',
    after: '. Its verdict and its report were kept.',
  },

  judgedAgain: {
    title: 'Judged again',
    verdict: (now: string, was: string, reason: string) =>
      `Judged again by today’s rules: ${now} (was ${was}). ${reason}`,
    figures: 'Judged again by today’s rules, this run has the same verdict but other figures.',
    columns: { what: 'Judged again', reported: 'Reported', today: 'Today’s rules' },
  },

  timeline: {
    title: 'Timeline',
    empty: 'No load was recorded, so there is nothing to draw.',
    lanes: { phases: 'Phases', faults: 'Faults', leader: 'Leader' },
    phases: {
      preflight: 'Preflight',
      warmup: 'Warm-up',
      baseline: 'Baseline',
      faults: 'Faults',
      recovery: 'Recovery',
      cleanup: 'Cleanup',
    } satisfies Record<Phase, string>,
    states: {
      leader: 'leader',
      follower: 'follower',
      candidate: 'candidate',
      learner: 'learner',
      running: 'running',
      paused: 'paused',
      down: 'down',
      'stale-leader': 'stale leader',
    } satisfies Record<NodeState, string>,
    interval: (from: string, to: string) => `${from} to ${to}`,
    noLeader: 'no leader',
    faultOn: (name: string, targets: readonly string[]) =>
      targets.length === 0 ? name : `${name} on ${targets.join(', ')}`,
    noEffect: 'no confirmed effect',
    planned: 'planned',
    effective: 'effective',
    severity: { page: 'Page', ticket: 'Ticket' },
    requests: 'Requests',
    availability: 'Availability',
    latency: 'Response',
    okRequests: 'Good',
    p99: 'OK, p99',
    maxLatency: 'OK, max',
    failedP50: 'Failed, p50',
    perSecond: 'per second',
    slidingWindow: (window: string) => `over ${window}`,
    outcomes: { ok: 'ok', fail: 'fail', unknown: 'unknown' },
    caption: (bin: string, window: string) =>
      `0 s is the start of the load. Requests count at their intended start, in bins of ${bin}. Late requests succeeded, but missed the first objective. Availability and response times cover the last ${window}. A response time is how long the client waited, with successes and failures apart. A gap means that there were no or too few requests. A dashed outline is a fault as planned; the filled bar is its measured effect.`,
    summary: (faults: number, from: string, to: string) =>
      `${plural(faults, 'fault')}, leadership, nodes, requests, availability and response times from ${from} to ${to}`,
  },

  faults: {
    title: 'Faults and recovery',
    summary: (n: number, recovery: string) => `${plural(n, 'fault')}, longest recovery: ${recovery}`,
    none: 'The plan has no faults.',
    columns: {
      fault: 'Fault',
      kind: 'Kind',
      targets: 'Targets',
      effective: 'Effective at',
      impact: 'First failure after',
      alert: 'Page after',
      campaign: 'Campaign after',
      elected: 'New leader after',
      restored: 'Restored after',
      recovered: 'P99 restored after',
      undone: 'Ended at',
    },
    note: 'Times after the effect of the fault. Restored: requests succeed again, and continue to succeed as in the baseline. “≥”: requests succeeded again, but the observation ended before this had lasted long enough, for example because the next fault began.',
    notBy: (time: string) => `not by ${time}`,
    strays: (fault: string, n: number, first: string, last: string) =>
      `${capital(fault)}: ${plural(n, 'stray failure')} after the service was back, ${first === last ? first : `${first} to ${last}`} after the fault took effect. Stray failures don’t count for the recovery time.`,
    notSeen: 'not seen',
    notVerified: 'not verified',
    byKind: 'Recovery by fault type',
    byKindColumns: {
      fault: 'Fault',
      targets: 'Targets',
      times: 'Times',
      mean: 'Mean recovery',
      median: 'Median',
      max: 'Max',
      notRecovered: 'Not confirmed',
      alerts: 'Pages',
      alertDelay: 'Page delay',
    },
    details: 'Fault details',
    detailsSummary: 'configuration, measured size, stages and calls of each fault',
    target: 'Target in the plan',
    nodes: 'Affected',
    when: 'Condition',
    size: 'Size',
    sizeText: (what: string, size: string, n: string) => `${what}: ${size} (n = ${n})`,
    compared: (configured: string, measured: string) => `configured ${configured}, measured ${measured}`,
    effect: 'Effect',
    confirmed: 'confirmed',
    noticed: { client: 'Requests began to fail', cluster: 'Noticed by the cluster', alert: 'Page fired' },
    after: (time: string) => `after ${time}`,
    notNoticed: 'no',
    steps: {
      requested: 'requested',
      effective: 'effective',
      suspected: 'leader suspected',
      campaign: 'first campaign',
      elected: 'new leader elected',
      committed: 'first write of the new leader committed',
      restored: 'service restored',
    },
    stepColumns: { step: 'Step', at: 'At', fromInjection: 'From injection', fromHeal: 'From heal' },
    neverInterrupted: 'never interrupted',
    stages: {
      planned: 'planned',
      'planned-end': 'planned end',
      requested: 'requested',
      acknowledged: 'acknowledged',
      observed: 'effect confirmed',
      'undo-requested': 'end requested',
      undone: 'undone',
      'observed-gone': 'end confirmed',
      failed: 'failed',
    } satisfies Record<Exclude<FaultStage, 'measured'> | 'planned-end', string>,
    stageColumns: { stage: 'Stage', at: 'At', after: 'After previous', detail: 'Detail' },
    calls: 'Calls',
    undo: 'Calls that undo it',
  },

  service: {
    title: 'Availability and requests',
    summary: (available: string, requests: string) => `${available} of ${requests} requests were good`,
    availabilityColumns: { measure: 'Availability', achieved: 'Achieved', covers: 'Covers' },
    ofRequests: 'of requests',
    ofSeconds: 'of seconds',
    ofSecondsMeans: 'seconds whose ratio of good requests reaches the objective (99 % if the plan has none)',
    ofTime: 'of users’ time',
    ofTimeMeans: 'time in which the last request of a client group was good (user-uptime)',
    worst: 'worst window',
    worstOfTime: (length: string) => `of users’ time, worst ${length}`,
    from: (time: string) => `from ${time}`,
    over: (time: string) => `any ${time}`,
    requests: (n: string) => `${n} ${n === '1' ? 'request' : 'requests'}`,
    onsets: (times: string[], more: number) =>
      times.length === 0
        ? 'Requests never began to fail.'
        : `Requests began to fail with those sent at ${listed(times)}${more > 0 ? ` and ${plural(more, 'more time')}` : ''}.`,
    gaps: (longest: string, total: string) =>
      `The longest time between two good requests was ${longest}; the total time without good requests was ${total}.`,
    outcomeColumns: { outcome: 'Outcome', requests: 'Requests', ratio: 'Ratio', means: 'Meaning' },
    outcomes: {
      ok: 'answered; the operation took effect',
      fail: 'the operation had no effect',
      unknown: 'timed out, disconnected, or answered with an error that leaves open whether it took effect',
      all: 'baseline, faults and recovery, without the warm-up',
    },
    all: 'all',
    groups: 'Client groups',
    groupColumns: {
      group: 'Group',
      requests: 'Requests',
      ok: 'ok',
      fail: 'fail',
      unknown: 'unknown',
      availability: 'Availability',
    },
  },

  alerts: {
    fires: (percent: number, windowMs: number) =>
      `more than ${percent} % of the requests in ${duration(windowMs)} failed or took too long`,
    firesAtOnce: 'a request failed or took too long',
    /** without a known objective */
    rule: (factor: number, windowMs: number) => `burn rate ${factor} over ${duration(windowMs)}`,
    burns: (factor: number, windowMs: number) =>
      `the error budget was used ${factor} times too fast over ${duration(windowMs)}`,
    fired: (severity: string, what: string) => `${severity} for ${what}.`,
    resolved: (severity: string, slo: string, window: string) => `${severity} for ${slo} resolved (over ${window}).`,
  },

  objectives: {
    title: 'Objectives and alerts',
    summary: (met: number, all: number, alerts: number) =>
      `${met} of ${plural(all, 'objective')} met, ${alerts === 0 ? 'no alert' : plural(alerts, 'alert')}`,
    columns: {
      objective: 'Objective',
      target: 'Target',
      achieved: 'Achieved',
      worst: 'Worst window',
      budget: 'Error budget used',
      requests: 'Requests',
      met: 'Met',
    },
    worst: (length: string, from: string) => ` (${length} from ${from})`,
    noBudget: 'no budget',
    yes: 'yes',
    no: 'no',
    noRequest: 'no requests',
    noAlert: 'No alert fired.',
    alerts: 'Alerts',
    alertColumns: {
      alert: 'Alert',
      objective: 'Objective',
      rule: 'Fires when',
      times: 'Fired',
      first: 'First at',
      total: 'Total time',
    },
    missing: (slo: string) => `No alert fired for ${slo}, although it had bad requests:`,
    note: 'The error budget is the ratio of requests that may be bad. An alert fires while a long and a short window both use the budget too fast.',
  },

  intervals: {
    title: 'Before, during and after each fault',
    summary: (p50: string, p99: string, failed: string) => `p50 ${p50}, p99 ${p99} in total; failed: ${failed}`,
    before: 'baseline',
    during: (fault: string) => `during ${fault}`,
    after: (fault: string) => `after ${fault}`,
    total: 'total',
    latency: 'Response time',
    latencyColumns: {
      interval: 'Interval',
      from: 'From',
      to: 'To',
      outcome: 'Outcome',
      requests: 'Requests',
      ratio: 'Ratio',
    },
    latencyNote:
      'A response time counts from the intended start of a request until it succeeded, failed or timed out. Failed requests have the outcome fail or unknown. A dash means that the time was not recorded, or that there were too few requests: p99 needs 100, p99.9 needs 1,000.',
    goodput: 'Throughput',
    goodputColumns: { interval: 'Interval', due: 'Due', good: 'Good', attempts: 'Attempts per operation' },
    goodputNote:
      'An attempt is one request to one node, including a redirect to the leader. Many attempts and little throughput after a fault show that retries keep the service down.',
    degraded: (reads: string, ratio: string, median: string, max: string) =>
      `${reads} reads (${ratio} of all requests) were degraded: no leader answered, so a node returned its own data, which was ${median} old in the median and at most ${max}. They count as failed.`,
    pool: (connections: string, cores: number, wait: string, service: string, requests: string, busy: string) =>
      `Recommended connection pool: ${connections}, from ${plural(cores, 'core')} × (1 + ${wait} wait ÷ ${service} CPU time), measured on ${requests} requests of the baseline. On average, ${busy} connections were busy.`,
  },

  cluster: {
    title: 'Leadership',
    summary: (elections: number, longest: string) =>
      `${plural(elections, 'election')}, longest time without a leader: ${longest}`,
    elections: 'Elections',
    total: 'Without a leader, total',
    longest: 'Without a leader, longest',
    nominal: 'No node claimed leadership',
    stale: 'Stale leader beside a newer one',
    splitBrain: 'Two leaders in one term',
    columns: { from: 'From', to: 'To', time: 'Duration', leader: 'Leader' },
    more: (n: string) => `${n} more ${n === '1' ? 'change is' : 'changes are'} not listed.`,
    note: 'The cluster has a leader while a quorum acknowledges its heartbeats.',
    noteClaimed: 'The cluster has a leader while a node reports that it leads.',
  },

  data: {
    title: 'Data consistency',
    verdicts: { ok: 'yes', violated: 'no', unknown: 'unknown' },
    operations: 'Operations',
    keys: 'Keys',
    time: 'Time of the check',
    violation: 'Violation',
    caption: (operations: string, key: string, until: string, few: number) =>
      `No order explains the first ${operations === '1' ? 'operation' : `${operations} operations`} on key ${key}, up to ${until}. ${few === 1 ? 'This operation alone shows' : `These ${few} operations alone show`} the violation. The numbers give the longest order that fits; none of the other operations can come next.`,
    columns: { order: 'Order', client: 'Client', operation: 'Operation', from: 'From', to: 'To' },
    noPlace: '✕ no place',
    maybeNever: '? may never have happened',
    noAnswer: 'unknown',
  },

  diagnosis: {
    title: 'Diagnosis',
    summary: (incidents: number, causes: string[]) =>
      incidents === 0
        ? 'no incident'
        : `${plural(incidents, 'incident')}: ${causes.length === 0 ? 'no known cause' : causes.join(', ')}`,
    none: 'The diagnosis found no incident.',
    someBad: (requests: number) => `${plural(requests, 'request')} failed or took too long.`,
    note: 'This is a guess, and can be wrong. It uses only what an operator could observe: the nodes’ own metrics, one health probe per node and second, and the clients’ requests. It does not know the injected faults.',
    cores: (n: string) => `${n} ${n === '1' ? 'core' : 'cores'}`,
    unexplained: 'no known cause',
    alert: 'Alert',
    noAlert: 'none fired',
    symptom: 'Effect on clients',
    noSymptom: 'No request failed at that time.',
    evidence: 'Evidence',
    baseline: (value: string) => `, baseline ${value}`,
    known: (time: string, ratio: string) => `(known after ${time}, with evidence in ${ratio} of the seconds)`,
    action: 'Action',
    more: (places: string[], n: number) => `${places.join(', ')} and ${n} more`,
    compared: 'Compared with the injected faults',
    comparedColumns: {
      fault: 'Fault',
      right: 'Correct answer',
      found: 'Diagnosis',
      result: 'Correct',
      rank: 'Rank',
      after: 'Known after',
    },
    noCause: 'none of the known causes',
    nothing: 'nothing',
    earlier: 'before it',
    yes: '✓ yes',
    no: '✕ no',
    symptoms: {
      unanswered: 'No good answers',
      errors: 'Errors',
      slow: 'Slow answers',
    } satisfies Record<SymptomKind, string>,
    causes: causeNames,
  },

  remedies,

  validity: {
    title: 'Validity checks',
    summary: (passed: number, all: number, isValid: boolean) =>
      `${passed} of ${all} passed${passed === all && !isValid ? ', but something else disturbed the run' : ''}`,
    columns: { check: 'Check', measured: 'Measured', limit: 'Limit', passed: 'Passed' },
    checks: {
      send_lag: 'Delay of requests (p99)',
      not_sent: 'Requests that were never sent',
      generator_stall: 'Longest stall of the load generator',
      engine_stall: 'Longest stall of the engine',
      link_stall: 'Longest delay of a connection by Faultline',
      host_suspended: 'Difference between wall and monotonic clock',
    } satisfies Record<GateName, string>,
    yes: '✓ yes',
    no: '✕ no',
  },

  overhead: {
    title: 'Monitoring overhead',
    summary: (added: string, path: 'client' | 'peer' | 'tap') =>
      path === 'tap'
        ? `The tap adds ${added} to each call of a service`
        : `Toxiproxy adds ${added} to ${path === 'client' ? 'a request' : 'a round trip between nodes'}`,
    none: 'The overhead was not measured: load never started, or an older version recorded the run.',
    columns: { path: 'Round trip', direct: 'Direct', proxied: 'With Toxiproxy', added: 'Difference', pairs: 'Pairs' },
    withTap: 'With the tap',
    paths: { client: 'client to node', peer: 'node to node', tap: 'caller to service' },
    range: (from: string, to: string) => ` (${from} to ${to})`,
    fsync: 'An fsync of a log record',
    timer: 'Delay of the load generator’s timers',
    note: 'Medians with the 10th to 90th percentile, measured on the idle system before its first load. Runs of one study can share them.',
    missing: (what: string[]) => `Not measured: ${what.join('; ')}.`,
    processes: 'Processes',
    processColumns: { process: 'Process', cores: 'CPU cores, mean', memory: 'Memory, max' },
  },

  limits: {
    title: 'Limits of the measurement',
    summary: 'one computer, one trial',
    all: [
      'All nodes, proxies and clients share one computer and its loopback interface: there is no real network, disks are not independent, and the CPU is shared.',
      'Every link runs through a proxy, which adds latency. Absolute latencies apply to this lab, not to a deployment.',
      'One run is one trial. Run the plan with other seeds to see how much results vary.',
    ],
    elsewhere: [
      'This experiment ran elsewhere. Faultline saw only its history of requests and its journal of faults.',
      'It knows nothing about the nodes, and could not check whether the computer that sent the requests was disturbed.',
    ],
    etcd: [
      'etcd reports its roles on request, so the time of an election is known to ±10 ms.',
      'Clients use etcd’s JSON gateway, which takes longer than gRPC.',
    ],
  },

  reproduce: {
    title: 'Run it again',
    summary: (seed: number) => `seed ${seed}`,
    note: 'Save the run’s plan as plan.yaml. The seed determines targets, arrivals and times of faults, but not elections and the operating system’s scheduling.',
    run: 'Run',
    started: 'Started',
    loadStart: 'Load start (0 s)',
    continues: 'Same system as run',
    seed: 'Seed',
    sha: 'SHA-256 of the plan',
    os: 'Operating system',
    cpu: 'CPU',
    cores: (cpu: string, n: number) => `${cpu}, ${plural(n, 'core')}`,
    versions: 'Versions',
    versionsText: (node: string, toxiproxy: string, system: string) =>
      `${system}, Toxiproxy ${toxiproxy}, Node.js ${node}`,
    cleanup: 'Clean-up',
    cleanupText: (done: number, of: number) =>
      done === of ? `complete (${done} of ${of} steps)` : `incomplete: only ${done} of ${of} steps succeeded`,
  },

  plan: { title: 'Plan', summary: (lines: number) => plural(lines, 'line') },

  files: {
    details: 'Details',
    others: (sections: number) => `${sections} more`,
    kicker: 'Faultline report',
    leftOut: (sections: string[]) =>
      `Left out, to keep this short enough for a comment: ${sections.join(', ')}. The HTML report has them.`,
    verdictColumns: { verdict: 'Verdict', reason: 'Reason', end: 'End' },
    figureColumns: { figure: 'Figure', value: 'Value', unit: 'Unit', covers: 'Covers' },
    factColumns: { name: 'Name', value: 'Value' },
    bins: (width: string) => `Intervals of ${width}`,
    start: 'Start',
    notPrinted: (sections: string[]) => `Not printed: ${sections.join(', ')}. The HTML report has them.`,
    pdfFailed: (reason: string) => `The PDF could not be printed: ${reason}`,
    printInBrowser: 'Save the report as HTML, and print it in a browser.',
  },

  events: {
    title: 'Events',
    summary: (n: number) => plural(n, 'event'),
    none: 'No event was recorded.',
    confirmed: (afterMs: number, how: string | null) =>
      `confirmed after ${duration(afterMs)}${how === null ? '' : `: ${how}`}`,
    notConfirmed: 'not confirmed',
    columns: { at: 'At', source: 'Source', event: 'Event' },
  },

  terms: {
    title: 'Terms',
    summary: 'definitions of the metrics',
    outcomes: [
      'ok, fail, unknown',
      'The operation took effect; it had no effect; it may have taken effect. A write that timed out is unknown.',
    ],
    ofObjective: [
      [
        'error budget',
        'The ratio of requests that an objective allows to be bad. The burn rate says how many times too fast it is used.',
      ],
    ],
    general: [
      ['good', 'A request that meets the plan’s first objective; without an objective, an ok request.'],
      ['availability', 'Good requests divided by all requests, at their intended start.'],
      [
        'response time',
        'How long the client waited: from the intended start of a request until it succeeded, failed or timed out.',
      ],
      [
        'latency',
        'The response time for limits in expectations. A failed request counts as if it had timed out, so failing fast doesn’t meet a limit.',
      ],
      [
        'impact',
        'The first bad request of an outage: at least three in a row, or two consecutive bins with clearly fewer good requests than the baseline.',
      ],
      [
        'recovery',
        'Time from the effect of a fault until requests succeed again and continue to succeed, apart from a few stray failures.',
      ],
    ],
    ofLeader: [
      [
        'without a leader',
        'No leader’s heartbeats were acknowledged by a quorum. In a described system: no node reported that it leads.',
      ],
      ['elections', 'Terms with at least one candidate. A pre-vote is no election, a split vote is one.'],
    ],
    ofRegister: [
      ['lost writes', 'Acknowledged writes that later answers prove to be missing.'],
      ['linearizable', 'All answers fit one order in which each operation takes effect between its start and its end.'],
    ],
  },
}
