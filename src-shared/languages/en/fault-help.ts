/** What each fault does, what people call it, its caution, its parameters, and the errors in them. */

const IN_SENDER = 'Simulated in the sending node'
const PERMANENT = 'Not undone when the fault ends; its duration is a time limit'
const BELOW_LOG = "Simulated below the node's log; snapshots are not affected"

export const faultHelp = {
  inSender: IN_SENDER,

  loss: {
    help: 'drops messages between peers at random',
    everyday: ['lost packets', 'unreliable network'],
    caution: `${IN_SENDER}. Only Raft repeats a lost message`,
    share: 'probability for each message, e.g. 10%',
  },

  duplicate: {
    help: 'sends messages between peers twice at random',
    everyday: ['messages arrive twice'],
    share: 'probability for each message, e.g. 10%',
  },

  reorder: {
    help: 'lets later messages between peers overtake earlier ones at random',
    everyday: ['messages in the wrong order'],
    caution: `${IN_SENDER}. A message is held back for at most 50 ms; on an idle link, a ping overtakes it`,
    share: 'probability for each message, e.g. 10%',
  },
  permanent: PERMANENT,
  force: 'proceed even if no majority of the voters responds afterwards',
  nodeId: 'the id of a node',
  nodeOrFollower: 'the id of a node, or follower#1',

  transfer: {
    help: 'transfers the leadership; targets other than the leader forward the request',
    everyday: ['another leader', 'planned failover'],
    caution: `The cluster can decline, e.g. if the new leader is down or lags for an election timeout. ${PERMANENT}`,
    to: 'the new leader, as n3 or follower#1; default: the voter with the longest log, then the first by id',
  },

  snapshot: {
    help: 'makes the target take a snapshot and truncate its log, unless nothing was applied since the last one',
    everyday: ['back up', 'shorten the log'],
  },

  defragment: {
    help: 'defragments the database of the target; it answers no client meanwhile',
    everyday: ['compact the database'],
    caution: `Only with system: etcd. ${PERMANENT}`,
  },

  addNode: {
    help: 'starts a spare or removed node and adds it to the cluster; promotes a learner to voter',
    everyday: ['new node', 'more nodes'],
    caution: `Membership changes happen one at a time, for up to a minute each. ${PERMANENT}`,
    learner: 'add it without a vote; a voter of Faultline loses its vote',
    force: 'add it as a voter at once, even if it lags or does not respond',
    start: 'start its process first',
    forcedLearner: 'force adds a voter, and learner: true excludes that',
  },

  removeNode: {
    help: 'removes the target from the cluster, even if it is down, and stops its process',
    everyday: ['fewer nodes', 'retire a node'],
    caution: `The last voter can't be removed. ${PERMANENT}`,
  },

  replaceNode: {
    help: 'starts a spare node, adds it as a voter, then removes the target and stops it',
    everyday: ['exchange a node'],
    caution: `The new node first receives the log or a snapshot. ${PERMANENT}`,
    with: 'the new node, e.g. with: n6',
  },

  timeouts: {
    help: 'restarts the target nodes one after another with a longer election timeout',
    everyday: ['patient elections'],
    caution: `It does not wait for them to catch up. ${PERMANENT}`,
    times: 'multiple of the planned election timeout, e.g. 3x; 1x restores it',
  },

  forceMembers: {
    help: 'restarts the target nodes as the only voters',
    everyday: ['disaster recovery', 'lost quorum'],
    caution:
      'Unsafe: acknowledged writes that they lack are lost, and counted in the result. Other nodes that return form a second cluster. The new membership stays when the fault ends',
  },

  scale: {
    help: 'starts more replicas of a described system until the fault ends',
    everyday: ['autoscaling', 'more servers'],
    caution: 'A load balancer sends them requests once its health checks succeed',
    to: 'number of replicas, e.g. to: 6',
    runAlready: (running: number) => `the cluster starts with ${running} replicas already`,
    noRoom: (count: number) => `the cluster can have at most ${count} replicas`,
  },
  belowLog: BELOW_LOG,

  fsyncSlow: {
    help: "delays each fsync of the node's log",
    everyday: ['slow disk', 'slow storage'],
    delay: 'additional time for each fsync, e.g. 100ms',
    grow: 'increase of the delay per second',
  },

  diskFull: {
    help: "fails the node's next log write with ENOSPC, which stops the node until the fault ends",
    everyday: ['no disk space'],
  },

  diskError: {
    help: "fails the node's next log write or fsync with EIO, which stops the node until the fault ends",
    everyday: ['broken disk'],
  },

  diskHang: {
    help: "blocks writes and fsyncs of the node's log until the fault ends",
    everyday: ['disk does not respond'],
    caution: `${BELOW_LOG}. No effect on a node without writes`,
  },

  tornWrite: {
    help: 'kills the node process during its next write, which leaves an incomplete record in its log',
    everyday: ['half-written record'],
    caution: 'The write was not acknowledged',
  },

  bitFlip: {
    help: 'kills the node process and flips one bit of its log: the node refuses to start until the fault ends',
    everyday: ['corrupt data', 'damaged file'],
    caution: 'The bit is never in the last batch, which the node would truncate like a torn write',
  },
  path: 'links to other nodes (peer), or the one that clients use (client)',
  stream: 'direction on a client path: requests (up), responses (down), or both',
  streamOnPeerLink: 'a peer link carries one direction only: stream needs path: client',
  isPartition: 'with this value nothing gets through: that is a partition',

  shapes: {
    around: 'the target and the other nodes do not reach each other',
    in: 'the target receives nothing; the others receive what it sends',
    out: 'the others receive nothing from the target; it receives everything',
    halves: 'two groups do not reach each other; the target is in the smaller one',
    bridge: 'two groups do not reach each other; the target reaches both',
    hub: 'every node reaches only the target',
    chain: 'the nodes form a row that begins with the target, and each reaches only its neighbours',
    ring: 'the nodes form a ring, and each reaches a different majority',
    tooFewNodes: (shape: string, nodesMin: number, nodes: number) =>
      `shape ${shape} needs at least ${nodesMin} nodes, and there are ${nodes}`,
    targetTooLarge: (targetNodes: number, nodes: number) =>
      `the target has ${targetNodes} of ${nodes} nodes, which is more than the smaller half`,
    needsOneNode: (shape: string, targetNodes: number) =>
      `shape ${shape} needs a target of one node, and this one has ${targetNodes}`,
  },

  clockStep: {
    help: "moves the node's wall clock forward or (negative) back until the fault ends",
    everyday: ['wrong time', 'clock jumps'],
    caution: "Simulated in the node's process. Only log lines use the wall clock, so nothing else should change",
    step: 'size of the step, e.g. 1h, or -500ms',
    noStep: 'a step of 0ms changes nothing',
  },

  clockDrift: {
    help: "makes the node's wall clock and monotonic clock run fast or (negative) slow",
    everyday: ['clock too fast', 'clock too slow'],
    caution:
      "Simulated in the node's process. Lease reads can be stale above 1000 ppm between nodes. Afterwards the wall clock is corrected, and the monotonic clock continues",
    ppm: 'microseconds gained per second, e.g. 500, or -200000',
    noDrift: 'a drift of 0 ppm changes nothing',
  },

  timerRate: {
    help: "speeds up or slows down the node's timers: elections, heartbeats, leases and request timeouts",
    everyday: ['slow timers', 'early timeouts'],
    caution: 'Timers that already run keep their end',
    rate: 'speed of the timers: at 200% a timeout expires in half the time',
    noChange: 'a rate of 100% changes nothing',
  },

  reset: {
    help: 'resets every connection on a link once data is sent on it',
    everyday: ['connections break', 'dropped connections'],
    caution:
      'Older connections are closed normally (FIN). With a delay above 1.5s, a connection that has not been reset when the fault ends stays open, and its data arrives',
    delay: 'time from the first data on a connection to its reset',
  },

  slowClose: {
    help: 'delays the close of a connection for the other side',
    everyday: ['hanging connections'],
    caution: 'Combine it with a crash, or with clients that open a connection per request',
    delay: 'delay of the close, e.g. 2s',
  },

  slicing: {
    help: 'splits traffic on a link into small slices, with a pause after each',
    everyday: ['small packets'],
    caution: 'Slices have 50 to 100 % of averageSize + variation. Without a pause, the kernel can join them',
    averageSize: 'average size of a slice, e.g. 100B',
    variation: 'largest deviation from the average size; less than averageSize',
    delay: 'pause after each slice',
    variationTooLarge: (variation: string, averageSize: string) =>
      `variation ${variation} is not less than averageSize ${averageSize}`,
  },

  limit: {
    help: 'closes each connection after a number of bytes',
    everyday: ['connections end early'],
    caution: 'Longer messages never arrive, even if repeated',
    bytes: 'size of the data before the close, e.g. 20KB',
  },

  partition: {
    help: 'cuts links until the fault ends',
    everyday: ['network outage', 'no connection', 'offline', 'cut off'],
    mode: 'traffic waits (stall), packets are lost (drop), or connections are refused (refuse)',
    shape: 'which links between the target and the other nodes are cut',
    shapeOnClientPath: 'shape applies to peer links only, not to path: client',
  },

  flapping: {
    help: 'cuts links for the first part of each period',
    everyday: ['network comes and goes', 'unstable connection'],
    caution: (periodsMax: number, measuredCutMsMin: number) =>
      `Links are cut a few milliseconds apart, for at most ${periodsMax} periods. Cuts under ${measuredCutMsMin} ms are not measured`,
    period: 'time from one cut to the next',
    duty: 'share of the period that is cut',
  },

  crash: {
    help: 'kills the node process with SIGKILL and restarts it when the fault ends, or earlier',
    everyday: ['dead node', 'server dies', 'node goes down'],
    restart: 'time from the kill to the restart; default: the whole fault, or half of it with an empty disk',
    disk: 'data on return: kept, or empty (a new node replaces it)',
    tooFewForEmptyDisk:
      'a node with an empty disk has to be replaced, which needs a majority without it: use at least 3 voters',
  },

  restart: {
    help: 'restarts the node process gracefully; kills it if it is suspended or does not end, and starts it if it is down',
    everyday: ['turn off and on'],
    down: 'time from exit to start',
  },

  crashLoop: {
    help: 'kills and restarts the node process once per period',
    everyday: ['keeps crashing'],
    caution: 'If up is shorter than a start (tenths of a second, or more with a long log), the node never recovers',
    period: 'time from one kill to the next',
    up: 'time from each start to the next kill; less than period',
    upTooLong: (up: string, period: string) => `up ${up} is not less than period ${period}`,
  },

  rollingRestart: {
    help: 'restarts the target nodes one after another, until the last has started',
    everyday: ['deployment', 'new version'],
    caution: 'With wait: none, all nodes can be down at once',
    pause: 'time between one node and the next',
    wait: 'condition for the next restart: the node has reached the commit index of its return (caught-up), it serves (ready), or none',
  },

  slowStart: {
    help: 'restarts the node process and delays every start during the fault',
    everyday: ['takes long to start'],
    caution: 'The process waits before it replays its log',
    delay: 'additional time for each start, e.g. 2s',
  },

  pause: {
    help: 'suspends the node process with SIGSTOP and resumes it with SIGCONT when the fault ends',
    everyday: ['frozen node', 'not responding', 'stuck'],
  },

  cpu: {
    help: 'keeps processor cores busy for a share of each 100 ms',
    everyday: ['busy processor', 'high CPU usage'],
    caution:
      'It also slows other nodes, proxies and the load generator. If requests are sent too late, the run is INVALID',
    share: 'busy share of each core, e.g. 80%',
    cores: 'number of cores',
  },

  loopStall: {
    help: "blocks the node's event loop at regular intervals, as garbage collection does",
    everyday: ['garbage collection', 'short freezes'],
    caution: 'The measured stall can be up to 50 ms too short',
    stall: 'length of each stall',
    period: 'time from one stall to the next',
    stallTooLong: (stall: string, period: string) =>
      `a stall of ${stall} leaves the node less than a fifth of each ${period}: it could not process the order to stop`,
  },

  memory: {
    help: 'makes the node process use additional memory',
    everyday: ['out of memory', 'high memory usage'],
    caution: 'If the machine runs out, the system swaps or kills a process',
    size: 'additional memory, e.g. 200MiB',
  },

  latency: {
    help: 'delays traffic on a link in one direction, in whole milliseconds',
    everyday: ['slow network', 'high ping', 'far away'],
    latency: 'one-way delay, e.g. 100ms',
    jitter: 'largest random deviation; at most latency',
    jitterTooLarge: (jitterMs: string, latencyMs: string) => `jitter ${jitterMs} is more than latency ${latencyMs}`,
  },

  jitterSpike: {
    help: 'delays traffic on a link in one direction, with a spike at the start of each period',
    everyday: ['network lags now and then'],
    caution: (periodsMax: number) =>
      `Waiting traffic arrives when a spike ends. After ${periodsMax} periods the delay stays at base`,
    base: 'one-way delay between the spikes',
    spike: 'one-way delay during a spike, e.g. 100ms',
    period: 'time from one spike to the next',
    width: 'length of a spike',
    spikeTooSmall: (spike: string, base: string) => `spike ${spike} is not more than base ${base}`,
    widthTooLong: (width: string, period: string) =>
      `width ${width} is not less than period ${period}: there would be no time between the spikes`,
  },

  bandwidth: {
    help: 'limits the throughput of each connection on a link; excess traffic waits',
    everyday: ['narrow connection', 'slow transfer'],
    rate: 'bytes per second in each direction, e.g. 100KB/s',
  },

  spike: {
    help: 'changes the request rate of each target client group at once',
    everyday: ['sudden traffic', 'more requests', 'overload'],
    caution: 'If requests are sent too late, the run is INVALID',
    rate: 'requests per second, or a multiple of the configured rate, e.g. 3x',
  },

  ramp: {
    help: 'changes the request rate linearly until the fault ends',
    everyday: ['growing traffic', 'load increases'],
    caution: 'Then the configured rate applies again at once',
    to: 'rate of each client group at the end, e.g. 1000/s',
  },

  hotKey: {
    help: "sends a share of a client group's requests to its first key",
    everyday: ['popular key'],
    caution: 'All keys normally have equal shares: a lower one changes nothing',
    share: "share of the group's requests, e.g. 80%",
  },

  largeValues: {
    help: 'changes the size of written values',
    everyday: ['big requests', 'large data'],
    caution: 'Appends add to it. A node rejects values above 1MiB',
    size: 'size of each written value, e.g. 64KB',
  },

  pool: {
    help: 'limits the connections of a client group to each node; further requests wait',
    everyday: ['too few connections'],
    size: 'connections of the group to each node',
  },

  slowClients: {
    help: 'slows clients down, so each holds its connection for longer',
    everyday: ['slow users', 'slow requests'],
    caution: 'For a slow network, use bandwidth with path: client. Nodes notice slow readers with large values only',
    rate: 'bytes per second of each request, e.g. 1KB/s',
    stream: 'sending values (up), reading responses (down), or both',
  },

  retries: {
    help: 'changes how often clients retry a request without a response',
    everyday: ['clients try again'],
    times: 'attempts after the first; 0 = no retries',
  },
  process: 'the only process to act on, by its name in the description of the system; default: all',
}
