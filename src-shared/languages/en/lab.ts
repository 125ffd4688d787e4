/** What the engine says while it starts, runs and cleans up a cluster. */
import { listed, plural } from './grammar'
import { duration } from './numbers'

/** The width stays the same while a time counts up. */
const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`

export const lab = {
  /** the lab's own processes */
  names: {
    links: 'the link process',
    router: 'the router',
    relay: 'the relay',
    bridge: 'the bridge to the containers',
    https: 'the HTTPS proxy',
    generator: 'the load generator',
  },
  states: {
    starting: 'starting',
    running: 'running',
    paused: 'paused',
    down: 'down',
  },
  process: {
    exited: (name: string, code: number | null, signal: string | null) =>
      `${name} exited unexpectedly (${signal ?? `code ${code}`})`,
    notStarted: (name: string) => `${name} did not start`,
    notStartedWithin: (name: string, ms: number) => `${name} did not start within ${duration(ms)}`,
    survived: (name: string) => `${name} is still running after SIGKILL`,
  },
  cluster: {
    noToxiproxy: 'this cluster has no proxies, so no fault can act on its links',
    notDown: (node: string, state: string) => `${node} can't be started, because it is ${state}`,
    notStopped: (node: string, ms: number) => `${node} did not stop within ${duration(ms)}`,
    notExited: (node: string) => `${node} can't be restarted: it was killed, but its process has not exited`,
    notReady: (why: string) => `the cluster is not ready: ${why}`,
    exitedAtStart: (node: string, lines: string) =>
      `${node} exited while the cluster was starting; its log ends: ${lines}`,
    noResponse: (nodes: readonly string[]) => `no response on the client path to ${listed(nodes)}`,
    noLeader: 'there is no leader',
    leaderUnknown: (nodes: readonly string[]) =>
      `${listed(nodes)} ${nodes.length === 1 ? "doesn't" : "don't"} know the leader`,
    byOperator: 'set by an operator',
    direct: (variable: string) => `${variable} is set: nodes and clients connect directly, without proxies.`,
  },
  toxiproxy: {
    portInUse: (port: number) => `another program uses port ${port}`,
    notServing: (path: string, port: number, why: string, log: string) =>
      `Toxiproxy (${path}) does not serve on 127.0.0.1:${port}: ${why}; its log ends: ${log}`,
    slowCall: (call: string, ms: number) => `toxiproxy: ${call} took longer than ${duration(ms)}`,
    failedCall: (call: string, why: string) => `toxiproxy: ${call} failed: ${why}`,
    refusedCall: (call: string, status: number, body: string) => `toxiproxy: ${call} answered ${status}: ${body}`,
    readsBack: (call: string, actual: string) => `toxiproxy: ${call} was accepted, but the proxy reads back ${actual}`,
    hung: (why: string) => `Toxiproxy hung (${why})`,
    tooOften: (why: string, restarts: number) => `${why}, and was already restarted ${restarts} times`,
    survived: (why: string) => `${why}, and did not exit after SIGKILL`,
    notRestarted: (why: string, error: string) => `${why}, and could not be restarted: ${error}`,
    restarted: (why: string, ms: number) => `${why}: restarted within ${ms} ms; every link was cut in the meantime`,
  },
  generator: {
    failed: (why: string) => `the load generator failed: ${why}`,
    tooBusy: (ms: number) => `the load generator was not ready within ${duration(ms)}: this computer is too busy`,
    closePrograms: 'Close other programs, then try again.',
    change: (group: string) => `changing the load of ${group}`,
    noResults: 'the load generator did not report its last results',
    noClientFree: (requests: number) =>
      `${plural(requests, 'request')} failed because no copy of the client program was free: raise \`copies\` or \`atOnce\` in the description.`,
  },
  fault: {
    stillOpens:
      'new connections between these nodes still open under mode: drop, and only their data is lost, so no connect timeout is tested',
    undoFailed: (why: string) => `undo: ${why}`,
    notUndone: (id: string) => `${id} could not be undone`,
    permanent: 'nothing to undo: the change is permanent',
    notRecorded: (stage: string, why: string) => `the stage "${stage}" could not be recorded: ${why}`,
    noProcess: (name: string, node: string) => `${name} is not running on ${node}`,
    keptDeclining: (verb: string, why: string, ms: number) => `${verb}: ${why}; gave up after ${duration(ms)}`,
    noLeader: (target: string) => `there was no leader, so the target "${target}" could not be chosen`,
    notMet: (condition: string, ms: number) =>
      `not started: "${condition}" was not met before ${(ms / 1000).toFixed(1)} s`,
    met: (condition: string, observed: string) => `"${condition}" was met: ${observed}`,
    leaderElected: 'a new leader was elected',
    leaderLost: 'there is no longer a leader',
    requestsFailed: (percent: number) => `${percent} % of the requests failed`,
    metric: (metric: string, value: number | null) => `${metric} = ${value ?? 'unknown'}`,
    blastRadius: (nodes: readonly string[], allowed: number) =>
      `blast radius: ${nodes.join(', ')} would be out at the same time; the plan allows ${allowed}`,
    needsLoad: 'Faults can be injected only while the load runs.',
    nodeDown: (node: string) => `${node} is not running.`,
    endItsFault: 'End the fault that stopped it, then try again.',
    notManual: (id: string) => `${id} was not injected by hand, so it ends as planned.`,
  },
  run: {
    concurrent: 'Another run was measuring on this machine at the same time.',
    allowConcurrent:
      'In a terminal, `faultline run PLAN --allow-concurrent` starts anyway and marks both runs invalid.',
    noNode: (node: string) => `There is no node ${node}.`,
    suspended: (ms: number) =>
      `The computer was suspended or its clock was changed: wall clock and monotonic clock differ by ${Math.round(ms)} ms.`,
    betweenRuns: (what: string) => `The system is replaced, because it broke between two runs: ${what}`,
    janitorRestarted: 'The janitor ended unexpectedly and was restarted.',
    tracesLeftOut: (traces: number) => `${plural(traces, 'trace was', 'traces were')} not kept: the limit was reached.`,
    notWritten: (why: string) => `the records could not be written: ${why}`,
    notRecorded: (why: string) => `The run could not be recorded: ${why}`,
    tracesStopped: (why: string) => `traces and logs are no longer written: ${why}`,
    toxicsLost: (what: string) => `${what}. Toxics that were added from outside are lost.`,
  },
  steps: {
    preflight: 'preparing the run',
    startNodes: (nodes: number) => `starting ${plural(nodes, 'node')} and the proxies`,
    awaitNodes: 'waiting until all nodes are ready',
    awaitLeader: 'waiting for a leader',
    startGenerator: 'starting the load generator',
    calibrate: 'measuring the monitoring overhead',
    awaitResponses: 'waiting for the last responses',
    readBack: 'reading every key back',
    cleanUp: 'cleaning up',
    judge: 'judging the result',
  },
  calibration: {
    clientHop: 'delay added by Toxiproxy on a client path',
    tapHop: 'delay added by the tap on a link to a service',
    peerHop: 'delay added by Toxiproxy on a peer link',
    fsync: 'fsync time',
    allDelayed: 'the plan has no link without a standing delay',
    noRoundTrip: (ms: number) => `no round trip within ${duration(ms)}`,
  },
  /** the items of the clean-up, and what can be wrong with them */
  cleanup: {
    generator: 'load generator ended',
    fault: (kind: string, id: string) => `${kind} ${id} undone`,
    lab: 'lab folder and janitor removed',
    nodes: (nodes: number) => `${plural(nodes, 'node')} ended`,
    toxiproxy: 'Toxiproxy ended',
    ports: 'ports closed',
    toxics: 'no toxics left',
    paused: 'no paused processes left',
    late: (ms: number) => `not done after ${duration(ms)}`,
    undoFailed: 'undoing it failed',
    janitorRuns: 'the janitor is still running',
    folderExists: (folder: string) => `${folder} still exists`,
    running: (names: readonly string[]) => `still running: ${names.join(', ')}`,
    listening: (ports: readonly number[]) => `still listening: ${ports.join(', ')}`,
    stillPaused: (nodes: readonly string[]) => `still paused: ${nodes.join(', ')}`,
    disabled: (proxy: string) => `${proxy}: disabled`,
  },
  /** why the service is degraded or not serving */
  service: {
    nodesRunning: (running: number, nodes: number) =>
      `${running} of ${nodes} nodes ${running === 1 ? 'is' : 'are'} running`,
    badRequests: (percent: number, limitMs: number | null) =>
      `${percent} % of requests failed or ${limitMs ? `took over ${duration(limitMs)}` : 'are slow'}`,
    servicesDown: (effect: string, nodes: readonly string[]) => `${effect}; not running: ${nodes.join(', ')}`,
    serviceWithoutLeader: (effect: string, service: string, ms: number) =>
      `${effect}; ${service} has had no leader for ${seconds(ms)}`,
    tooFewVoters: (running: number, voters: number) =>
      `no quorum: ${running} of ${voters} voters ${running === 1 ? 'is' : 'are'} running`,
    unreachable: (reached: number, others: number) =>
      `no quorum: no node reaches more than ${reached} of the ${others} others`,
    unstable: (elections: number, forS: number) => `unstable: ${elections} elections in ${forS} s`,
    noLeader: (ms: number) => `no leader for ${seconds(ms)}`,
    leaderCutOff: (leader: string) => `clients can’t reach the leader, ${leader}`,
    allBad: (leader: string, ms: number | null) =>
      `${leader} is the leader, but all requests have failed or been slow${ms === null ? '' : ` for ${seconds(ms)}`}`,
    recovering: (ms: number) => `recovering for ${seconds(ms)}`,
  },
}
