/** Errors and warnings that the checks of a whole plan find. */

/** A moment at which more nodes are out than the plan allows. */
interface Excess {
  faults: readonly string[]
  /** faults that are not named */
  more: number
  out: number
  all: number
  kind: 'nodes' | 'voters'
  allowed: number
  /** what that does to the quorum; null = nothing */
  loss: string | null
}

export const planChecks = {
  compare: {
    tooFewVoters: 'a comparison needs at least 3 voters: otherwise no majority survives the crash of the leader',
    noLeader: (name: string) => `a comparison crashes the leader, and no node of ${name} leads`,
    nothing: 'there is nothing to compare: list the values of a path under vary, or define two variants',
    tooFewTrials: (fewest: number) =>
      `no difference can be proven with fewer than ${fewest} trials of each configuration`,
    cannotProve: (fewest: number) =>
      `No difference can be proven with fewer than ${fewest} trials of each configuration.`,
    onlyClearDifferences: (trials: number) =>
      `With ${trials} trials of each, only a difference that shows in nearly every trial can be proven.`,
    noEffect: (path: string) => `${path} has no effect here: trials use only the cluster and its zones`,
    notList: (found: string) => `expected a list of values, but found ${found}`,
    wrongCount: (count: number, max: number) =>
      `vary gives ${count === 1 ? 'one configuration' : `${count} configurations`}: use 2 to ${max}`,
    same: (name: string, other: string, isCluster: boolean) =>
      `"${name}" has the same ${isCluster ? 'cluster settings' : 'values'} as "${other}", so any difference between them is chance`,
  },

  alerts: {
    burnUnreachable: (objective: string, most: string) =>
      `at an objective of ${objective} the burn rate can't exceed ${most}, even if every request fails`,
    windowTooLong: (longMs: string, watchedMs: string) =>
      `its window of ${longMs} is longer than the ${watchedMs} that the run lasts after the warm-up`,
    tooFewRequests: (window: string, requests: number, needed: number) =>
      `its short window of ${window} holds about ${requests} requests, and it needs ${needed}`,
    noObjective: 'alerts need an objective, and the plan has no slos',
    twice: (rule: string) => `there are two alerts "${rule}"`,
    blind: (rule: string, slo: string, isCertain: boolean, why: string) =>
      `the alert ${rule} ${isCertain ? 'can never fire' : 'will probably not fire'} for ${slo}: ${why}`,
  },

  system: {
    etcdServesAll: 'every member of etcd serves clients',
    ownFollowsLeader: "clients of Faultline's own nodes always follow the leader",
    faultOnlyDescribed: (fault: string) =>
      `${fault} is for a system that a file describes, and the cluster runs another one`,
    faultOfOtherSystem: (fault: string, onlyOn: string) =>
      `${fault} is an operation of ${onlyOn}, and the cluster runs another system`,
    noLearners: 'a described system has no learners',
    onlyPutAndGet: 'clients of a described system only put and get',
    noTraces: "requests can be traced only in Faultline's own nodes",
    noMetric: (metric: string) => `${metric} is not reported by this system`,
    noCondition: 'this condition is not reported by this system',
    needsOwnNodes: (fault: string) => `${fault} needs Faultline's own nodes, and the cluster runs a described system`,
    oneWayRefusal:
      'connections are used in both directions, so a single direction can be stalled or dropped, but not refused',
    tooFewKeys: (writes: number, keys: number) =>
      `about ${writes} writes go to ${keys} keys, and a later write hides that an earlier one was lost: use as many keys as writes`,
    noCommand: (name: string, idle: readonly string[], nodes: readonly string[]) =>
      `${name} has no command for ${idle.join(', ')}: leave out nodes to use ${nodes.join(', ')}`,
    nodesMissing: (name: string, absent: readonly string[], nodes: readonly string[]) =>
      `${name} needs ${absent.join(', ')}, which this cluster doesn't have: leave out nodes to use ${nodes.join(', ')}`,
    noRead: (name: string) => `clients of ${name} can only write, because its description has no read`,
    noLeaderTarget: (text: string, name: string) => `"${text}": no node of ${name} leads`,
    noElections: (name: string) => `no node of ${name} leads, so there are no elections`,
  },

  timers: {
    heartbeatTooLong: (heartbeatMs: string, shortest: string) =>
      `heartbeat ${heartbeatMs} is more than half the shortest election timeout (${shortest}): followers would campaign against a healthy leader`,
    sameTimeout: 'all nodes have the same election timeout, so votes will split',
    tripTooLong: (delayMs: string, shortest: string) =>
      `a round trip takes up to ${delayMs}, longer than the shortest election timeout (${shortest}): expect elections without a fault`,
    requestTimeoutTooShort:
      'requestTimeout is not longer than the longest election timeout, so requests fail during an election',
    leaseNeedsQuorum: 'lease reads need checkQuorum: true, because a lease ends when the leader loses its quorum',
    ceilingBelowFloors: (ceilingMs: string, floorMs: string) =>
      `the ceiling of ${ceilingMs} has to be at least twice the floor of ${floorMs}, as the longest election timeout is twice the shortest`,
    ceilingBelowHeartbeats: (heartbeatMs: string) =>
      `the ceiling has to be at least six heartbeats of ${heartbeatMs}: three have to fit into the shortest election timeout, which is half the ceiling`,
    probeTooShort: (maxProbeMs: string, heartbeatMs: string) =>
      `maxProbe ${maxProbeMs} is shorter than the heartbeat interval, ${heartbeatMs}`,
    probeLimited: (electionTimeoutMs: string) =>
      `without preVote, the interval is limited to half the shortest election timeout (${electionTimeoutMs}), so this value has no effect`,
    reportsTooRare: (everyMs: string, most: string) =>
      `reports every ${everyMs} are too rare to measure the effect of faults: use at most ${most}`,
    readTimeoutTooShort: (readTimeoutMs: string, requestTimeoutMs: string) =>
      `readTimeout ${readTimeoutMs} is not longer than requestTimeout ${requestTimeoutMs}: clients give up before a node can report a timeout`,
  },

  timeline: {
    recoveryTooShort: (recoveryMs: string, neededMs: string, holdMs: string) =>
      `recovery ${recoveryMs} is shorter than ${neededMs}: service has to work for ${holdMs} to count as recovered, and recovery itself takes time`,
    lastOf: (count: number, id: string) => `the last of ${count} ${id}`,
    phaseLasts: (phase: string, lengthMs: string) => `the phase ${phase} lasts ${lengthMs}`,
    tooShortForEffect: (id: string, neededMs: string, lastsMs: string) =>
      `${id} needs ${neededMs} for its full effect, but lasts only ${lastsMs}`,
    noRoomForMonkey: (phase: string) => `the phase ${phase} is too short for a gap and a fault`,
    toxicName: (id: string, faults: string) => `"${id}" is the name of a toxic of "${faults}"`,
    endsAfterPhase: (name: string, end: string, phase: string, length: string) =>
      `${name} ends ${end} into the phase ${phase}, which lasts ${length}`,
    tooMany: (count: number, max: number) => `the timeline has ${count} faults, and the maximum is ${max}`,
    beginsAfterPhase: (name: string, isSpread: boolean, start: string, phase: string, length: string) =>
      `${name} begins ${isSpread ? 'as late as' : 'at'} ${start}, and the phase ${phase} lasts ${length}`,
    endsTooLate: (id: string, left: string | null, hold: string) =>
      `${id} ends ${left === null ? 'with the run' : `${left} before the run`}, but service has to work for ${hold} to count as recovered`,
    clash: (later: string, earlier: string, thing: 'node' | 'link') =>
      `${later} and ${earlier} act on the same ${thing} at the same time`,
    mayClash: (later: string, earlier: string, thing: 'node' | 'link') =>
      `${later} may select the same ${thing} as ${earlier}, and could then not be injected`,
  },

  expect: {
    objectiveTwice: (name: string) => `there are two objectives "${name}"`,
    nothingToRecoverFrom: 'there is no fault to recover from, because the timeline is empty',
    unknownObjective: (slo: string) => `there is no objective "${slo}"`,
    emptyPhase: (phase: string) => `the phase ${phase} has no length`,
    none: 'the plan has no expectations, so the verdict will be INCONCLUSIVE',
    dilutedByRecovery: (metric: string, fault: string, longestMs: string) =>
      `${metric} of ${fault} also covers up to ${longestMs} after the fault, in which good requests hide its effect: use during: fault for the fault alone`,
  },

  etcd: {
    insteadOfSlowStart: 'restart, with a longer down',
    insteadOfReorder: 'latency, with jitter',
    insteadOfDiskFull: 'cluster.etcd.flags: ["--quota-backend-bytes=16777216"], which fills the database',
    noLearners: 'etcd starts without learners',
    addLearner: 'spare: true, and a fault add-node with learner: true',
    noPriorities: 'members of etcd have no priorities',
    noAppend: 'etcd has no append',
    needsOwnNodes: (fault: string) => `${fault} acts inside Faultline's own nodes, and the cluster runs etcd`,
    oneWayRefusal:
      'etcd uses each connection in both directions, so a single direction can be stalled or dropped, but not refused',
  },

  load: {
    aboveCapacity: (ratePerS: string, limit: string) =>
      `${ratePerS} is more than this machine sustains: above about ${limit} the run will probably be INVALID`,
    tooLongToJudge: (millions: number, neededGb: number, offeredGb: number, hasFewKeys: boolean) =>
      `judging ${millions} million requests takes about ${neededGb.toFixed(1)} GB of memory, but a computer with 8 GB offers ${offeredGb} GB: the run may end without a verdict. ${hasFewKeys ? 'Use more keys' : 'Shorten it or lower the rate'}`,
  },

  members: {
    notMember: (goes: string) => `${goes} is not a member of the cluster at that time`,
    alreadyMember: (joined: string, remedy: string) => `${joined} is already a member of the cluster: ${remedy}`,
    nameSpare: 'name a spare node ({ id: n6, spare: true }), or one that was removed before',
  },

  conditions: {
    clientsGiveUp: 'clients give up then',
    clientsGiveUpAfter: (longestMs: string) => `clients give up after ${longestMs}`,
    noPool: 'no client group has a pool',
    runEnds: 'the run ends then',
    etcdLateHeartbeats: 'etcd only reports that heartbeats were late',
    ofGuard: (problem: string) => `this guard ${problem}`,
    ofFault: (problem: string) => `this condition ${problem}`,
    runTooShort: (length: string) => `can't trigger, because the run lasts only ${length}`,
    waitTooShort: (length: string) => `can't trigger, because the wait for it lasts only ${length}`,
    tooFewRequests: (metric: string, needed: number, window: string, rate: string) =>
      `will hardly ever trigger: ${metric} needs ${needed} requests within ${window}, and the load has ${rate}`,
    alwaysMet: (metric: string, relation: string, value: string) =>
      `triggers at once: ${metric} is always ${relation} ${value}`,
    neverMet: (metric: string, bound: 'always' | 'never below' | 'never above', value: string, why: string | null) =>
      `can't trigger: ${metric} is ${bound} ${value}${why === null ? '' : `, because ${why}`}`,
  },

  blastRadius: {
    mostDown: 'most nodes are down',
    noQuorum: 'no quorum is left',
    losesQuorum: (out: number, all: number, kind: 'nodes' | 'voters', loss: string) =>
      `with ${out} of ${all} ${kind} out, ${loss}; set allowQuorumLoss: true if you want that`,
    exceeded: ({ faults, more, out, all, kind, allowed, loss }: Excess) => {
      const names = faults.join(', ') + (more > 0 ? ` and ${more} more` : '')
      const take = faults.length > 1 ? 'together take' : 'takes'
      return `${names} ${take} out up to ${out} of ${all} ${kind} at once; blastRadius allows ${allowed}${loss === null ? '' : `, and ${loss}`}`
    },
  },
}
