/** What was observed of a fault while it acts and after its end, and the quantities that measure its size. */
import { listed, plural } from './grammar'

export const effects = {
  /** how a probe's connection failed */
  failures: {
    refused: 'connection refused',
    reset: 'connection reset',
    closed: 'connection closed',
    timeout: 'timed out',
  },
  /** a reading that needs no words, such as "12.5 KB/s" */
  figure: (value: string, unit: string) => `${value} ${unit}`,
  change: (target: string, from: string, to: string, unit: string) => `${target}: ${from} → ${to} ${unit}`,
  clock: {
    offset: (node: string, ms: number) => `${node}'s wall clock is off by ${ms.toFixed(1)} ms`,
    drift: (node: string, ppm: number) => `${node}'s clock drifts by ${Number(ppm.toPrecision(6))} ppm`,
    timers: (node: string, rate: number) =>
      `${node}'s timers run at ${Number(rate.toPrecision(6))} times the normal rate`,
  },
  network: {
    connects: 'connections work again',
    closedAfter: (ms: number) => `closed after ${ms.toFixed(1)} ms`,
    carried: (bytes: number) => `one connection carried ${bytes.toFixed(0)} B`,
    framesAffected: (what: string, affected: number, total: number) =>
      `${what}: ${affected} of ${total}, counted by the receivers`,
    framesUnaffected: (what: string, total: number) => `${what}: none of ${total}`,
    linksSilent: (links: number, mode: string) => `${plural(links, 'link')} silent (${mode})`,
    linksBack: (links: number) => `${plural(links, 'link carries', 'links carry')} traffic again`,
    silences: (target: string, lengthsMs: readonly number[]) =>
      `${target}: silent for ${lengthsMs.map((ms) => `${ms.toFixed(0)} ms`).join(', ')}`,
    workAgain: (targets: readonly string[]) => `${targets.join(', ')} ${targets.length === 1 ? 'works' : 'work'} again`,
    responds: 'responds',
    clientPath: (target: string, result: string, mode: string, node: string, direct: string) =>
      `${target}: ${result} (${mode}; ${node} itself: ${direct})`,
    noResponse: (target: string, ms: number) => `${target}: no response for ${ms.toFixed(0)} ms`,
    roundTrip: (links: number, fromMs: number, toMs: number) =>
      `mean round trip on ${plural(links, 'link')}: ${fromMs.toFixed(1)} → ${toMs.toFixed(1)} ms`,
  },
  operator: {
    tookOver: (node: string, ms: number, timeoutMs: number) =>
      `${node} took over within ${ms.toFixed(0)} ms (election timeout ${timeoutMs} ms)`,
    snapshot: (node: string, index: number) => `${node}: up to entry ${index}`,
    defragmented: (nodes: readonly string[], ms: number) =>
      `${listed(nodes)} defragmented the database within ${ms.toFixed(0)} ms`,
    timeouts: (nodes: readonly string[], rangeMs: readonly number[]) =>
      `${nodes.join(', ')}: election timeout of ${rangeMs.join('–')} ms`,
    voters: (voters: readonly string[], leader: string | null) =>
      `voters: ${voters.join(', ')}${leader === null ? '' : `; ${leader} is the leader`}`,
    added: (nodes: readonly string[], ms: number) => `${listed(nodes)} became ready within ${ms.toFixed(0)} ms`,
    permanent: 'the change stays in effect',
  },
  /** `who` is a list of nodes, or one process on them */
  process: {
    part: (name: string, nodes: string) => `${name} on ${nodes}`,
    killed: (who: string) => `${who} exited on SIGKILL`,
    killedFirst: (who: string) => `${who} exited on the first SIGKILL`,
    killedWriting: (who: string) => `${who} died in the middle of a write`,
    stopped: (who: string) => `${who} stopped`,
    started: (who: string) => `${who} started`,
    serving: (who: string) => `${who} serving again`,
    suspended: (who: string) => `${who} suspended, in process state T`,
    running: (who: string) => `${who} running again`,
    reporting: (who: string) => `${who} running and reporting again`,
    firstStopped: (node: string, others: number) => `${node} stopped gracefully, ${others} more to follow`,
    servedAfter: (nodes: readonly string[], ms: number) => `${listed(nodes)} took ${ms.toFixed(0)} ms to start serving`,
    stillStarting: (nodes: readonly string[], ms: number) =>
      `${listed(nodes)} still not serving ${ms.toFixed(0)} ms after the start`,
  },
  resource: {
    burning: (cores: readonly number[], lagMs: number | null) =>
      `burners used ${cores.map((used) => `${(used * 100).toFixed(0)} %`).join(', ')} of a core${lagMs === null ? '' : `; event loops were up to ${lagMs.toFixed(0)} ms late`}`,
    noBurner: (nodes: readonly string[]) => `no burner runs beside ${listed(nodes)}`,
    lateTimer: (node: string, ms: number) => `${node}'s timers were up to ${ms.toFixed(0)} ms late`,
    memory: (node: string, mib: number) => `${node} uses ${mib.toFixed(0)} MiB more than before`,
  },
  storage: {
    unblocked: (nodes: string) => `no write is blocked on ${nodes}`,
    torn: (serving: string, bytes: readonly number[]) =>
      `${serving}; torn bytes cut from the logs: ${bytes.join(', ')}`,
    slowFsync: (node: string, ms: number) => `${node}'s fsyncs take ${ms.toFixed(1)} ms longer than before`,
    blocked: (nodes: readonly string[], ms: number) =>
      `${nodes.join(', ')}: a write has been blocked for ${ms.toFixed(0)} ms`,
  },
  traffic: {
    loadOver: 'the load has ended',
    waited: (group: string, requests: number, connections: number) =>
      `${group}: ${plural(requests, 'request')} waited for a pool of ${plural(connections, 'connection')}`,
    connections: (group: string, connections: number) =>
      `${group}: up to ${plural(connections, 'connection')} to a node`,
    fullSpeed: (group: string) => `${group}: at full speed`,
    retries: (group: string, retries: number) => `${group}: at most ${plural(retries, 'retry', 'retries')}`,
  },
  quantities: {
    median: (what: string) => `${what}, median`,
    clockOffset: 'offset of the wall clock',
    drift: 'drift',
    timerRate: 'rate of the timers',
    resets: 'new connections reset',
    closeDelay: 'delay of the close',
    readSize: 'bytes per read',
    connectionBytes: 'bytes per connection',
    framesLost: 'frames lost',
    framesDuplicated: 'frames duplicated',
    framesReordered: 'frames overtaken',
    framesThrough: 'frames that came through',
    probesThrough: 'probes that came through',
    cutShare: 'share of a period that is cut',
    spike: 'delay of a spike above base',
    throughput: 'throughput',
    delay: 'delay one way',
    uptime: 'time from a start to the next kill',
    startDelay: 'added start-up time',
    downtime: 'time without a process',
    burnerCpu: 'CPU use of the burner',
    timerDelay: 'delay of a timer',
    memory: 'added resident memory',
    fsyncDelay: 'added fsync time',
    rate: 'requests per second',
    finalRate: 'requests per second at the end',
    rateFactor: 'multiple of the planned rate',
    hotKey: 'requests to the hot key',
    valueSize: 'size of the values written',
    poolSize: 'connections to a node while requests waited',
    clientRate: 'transfer rate of a client',
    retries: 'most retries of a request',
  },
}
