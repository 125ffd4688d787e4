/** Each fault as a sentence about the past, for the opening of a result, and as a name inside other sentences. */
import { listed, plural } from './grammar'
import { duration } from './numbers'

/**
 * @param at its nodes or client groups; for a fault on links, one of `paths`
 * @param ms how long it lasted; null = its end is not known
 * @param values its parameters as a plan writes them
 */
type Told = (at: string, ms: number | null, values: Record<string, string>) => string

const byKind = <Kind extends string>(all: Record<Kind, Told>): Record<Kind, Told> => all

const lasting = (ms: number | null): string => (ms === null ? '' : ` for ${duration(ms)}`)

/** A fault on calls can be limited to some of them. */
const calls = ({ share = '100%', route, statement, first, nth }: Record<string, string>): string =>
  route || statement || first || nth ? 'some calls' : share === '100%' ? 'all calls' : `${share} of the calls`

export const toldFaults = {
  leader: (node: string) => `${node} (the leader)`,
  many: (names: string[], more: number) => (more === 0 ? listed(names) : `${names.join(', ')} and ${more} more`),
  paths: {
    link: (from: string, to: string) => `from ${from} to ${to}`,
    between: (one: string, other: string) => `between ${one} and ${other}`,
    to: (node: string) => `to ${node}`,
    from: (node: string) => `from ${node}`,
    written: (target: string) => `on ${target}`,
    around: (nodes: string) => `on the links of ${nodes}`,
    clients: (nodes: string) => `between clients and ${nodes}`,
  },
  /** for a fault of another version */
  unknown: (kind: string, at: string) => `The fault ${kind} acted on ${at}.`,

  names: {
    alone: (noun: string) => `the ${noun}`,
    of: (noun: string, nodes: string) => `the ${noun} of ${nodes}`,
    on: (noun: string, places: string) => `the ${noun} on ${places}`,
    at: (name: string, ms: number) => `${name} at ${duration(ms)}`,
    byId: (id: string) => `the fault “${id}”`,
    targetOf: (fault: string) => `the target of ${fault}`,
  },
  targets: {
    roles: {
      leader: 'the leader',
      follower: 'a follower',
      any: 'one node',
      all: 'every node',
      minority: 'a minority of the nodes',
      majority: 'a majority of the nodes',
      followers: 'the followers',
      voters: 'the voters',
      learners: 'the learners',
    },
    follower: (number: number) => `follower #${number}`,
    zone: (zone: string) => `zone ${zone}`,
    nodes: (count: number) => plural(count, 'node'),
    someOf: (count: number, group: string) => `${count} of ${group}`,
    someInZone: (count: number, zone: string) => `${plural(count, 'node')} in zone ${zone}`,
    replicas: (count: number, service: string) => `${plural(count, 'replica')} of ${service}`,
    written: (target: string) => `the nodes “${target}”`,
    link: (from: string, to: string) => `the link from ${from} to ${to}`,
    between: (one: string, other: string) => `the link between ${one} and ${other}`,
    linksFrom: (nodes: string) => `the links from ${nodes}`,
    linksTo: (nodes: string) => `the links to ${nodes}`,
    linksOf: (nodes: string) => `the links of ${nodes}`,
    allLinks: 'all links',
    clientPath: (node: string) => `the clients’ path to ${node}`,
  },
  nouns: {
    crash: 'crash',
    'power-cut': 'power cut',
    restart: 'restart',
    'crash-loop': 'crash loop',
    'rolling-restart': 'rolling restart',
    deploy: 'deployment',
    'slow-start': 'slow start',
    pause: 'freeze',
    latency: 'delay',
    'jitter-spike': 'recurring delay',
    bandwidth: 'bandwidth limit',
    partition: 'partition',
    flapping: 'flapping',
    reset: 'connection reset',
    'dead-connections': 'silent connection loss',
    'slow-close': 'slow close',
    slicing: 'packet fragmentation',
    limit: 'data limit',
    unresolvable: 'DNS failure',
    'http-error': 'HTTP error',
    'grpc-error': 'gRPC error',
    'lost-call': 'loss of calls',
    'lost-answer': 'loss of answers',
    'stalled-answer': 'stalled answer',
    'cut-answer': 'truncated answer',
    'database-error': 'database error',
    'broker-error': 'broker error',
    redelivery: 'redelivery',
    loss: 'message loss',
    duplicate: 'message duplication',
    reorder: 'message reordering',
    'fsync-slow': 'slow disk',
    'disk-full': 'full disk',
    'disk-error': 'disk error',
    'disk-hang': 'disk hang',
    'torn-write': 'torn write',
    'bit-flip': 'bit flip',
    'clock-step': 'clock jump',
    'clock-drift': 'clock drift',
    'timer-rate': 'timer drift',
    cpu: 'CPU shortage',
    'loop-stall': 'event loop stall',
    memory: 'memory pressure',
    spike: 'load spike',
    ramp: 'load ramp',
    'hot-key': 'hot key',
    'large-values': 'large-value load',
    pool: 'pool limit',
    'slow-clients': 'slowdown of clients',
    retries: 'change of retries',
    transfer: 'leadership transfer',
    snapshot: 'snapshot',
    defragment: 'defragmentation',
    'add-node': 'node addition',
    'remove-node': 'node removal',
    'replace-node': 'node replacement',
    timeouts: 'change of timeouts',
    'force-members': 'forced membership change',
    scale: 'scaling',
  },

  partitions: {
    around: (nodes: string, ms: number | null) => `The network cut ${nodes} off${lasting(ms)}.`,
    in: (nodes: string, ms: number | null) => `${nodes} could send, but not receive${lasting(ms)}.`,
    out: (nodes: string, ms: number | null) => `${nodes} could receive, but not send${lasting(ms)}.`,
    split: (nodes: string, ms: number | null, shape: string) =>
      `The network around ${nodes} was split${lasting(ms)} (shape: ${shape}).`,
  },

  kinds: byKind({
    crash: (at, _, { process, disk }) =>
      `${process ? `The process ${process} of ${at}` : at} crashed${disk && disk !== 'kept' ? ', and its data was erased' : ''}.`,
    'power-cut': (at) => `${at} lost power.`,
    restart: (at, _, { process, disk }) =>
      `The lab restarted ${process ? `the process ${process} of ${at}` : at}${disk && disk !== 'kept' ? ', and erased its data' : ''}.`,
    'crash-loop': (at, ms, { period }) => `${at} crashed every ${period}${lasting(ms)}.`,
    'rolling-restart': (at) => `The lab began a rolling restart of ${at}.`,
    deploy: (at, _, { settings }) => `The lab began to deploy ${settings} to ${at}.`,
    'slow-start': (at, _, { delay }) => `${at} restarted, and took ${delay} longer to start.`,
    pause: (at, ms, { process }) => `${process ? `The process ${process} of ${at}` : at} froze${lasting(ms)}.`,
    latency: (at, ms, { latency }) => `Traffic ${at} had ${latency} of extra delay${lasting(ms)}.`,
    'jitter-spike': (at, ms, { spike }) => `Traffic ${at} had recurring delays of ${spike}${lasting(ms)}.`,
    bandwidth: (at, ms, { rate }) => `Each connection ${at} was limited to ${rate}${lasting(ms)}.`,
    partition: (at, ms, { mode }) =>
      mode === 'refuse'
        ? `Connections ${at} were refused${lasting(ms)}.`
        : `No traffic got through ${at}${lasting(ms)}.`,
    flapping: (at, ms, { period }) => `Traffic ${at} was interrupted every ${period}${lasting(ms)}.`,
    reset: (at, ms) => `Connections ${at} were reset${lasting(ms)}.`,
    'dead-connections': (at) => `The open connections ${at} went silent, while new ones worked.`,
    'slow-close': (at, ms, { delay }) => `Connections ${at} took ${delay} to close${lasting(ms)}.`,
    slicing: (at, ms) => `Traffic ${at} arrived in small pieces${lasting(ms)}.`,
    limit: (at, ms, { bytes }) => `Each connection ${at} was closed after ${bytes}${lasting(ms)}.`,
    unresolvable: (at, ms) => `The names that lead to ${at} did not resolve${lasting(ms)}.`,
    'http-error': (at, ms, values) => `The lab answered ${calls(values)} ${at} with ${values.status}${lasting(ms)}.`,
    'grpc-error': (at, ms, values) => `The lab answered ${calls(values)} ${at} with ${values.code}${lasting(ms)}.`,
    'lost-call': (at, ms, values) => `The network lost ${calls(values)} ${at}${lasting(ms)}.`,
    'lost-answer': (at, ms, values) => `The answers to ${calls(values)} ${at} were lost${lasting(ms)}.`,
    'stalled-answer': (at, ms, values) => `The answers to ${calls(values)} ${at} stalled halfway${lasting(ms)}.`,
    'cut-answer': (at, ms, values) => `The answers to ${calls(values)} ${at} were cut off${lasting(ms)}.`,
    'database-error': (at, ms, values) =>
      values.error === 'too-many-connections'
        ? `The lab refused logins ${at} with “too many connections”${lasting(ms)}.`
        : `The lab answered ${calls(values)} ${at} with a database error${values.error ? ` (${values.error})` : ''}${lasting(ms)}.`,
    'broker-error': (at, ms, values) =>
      values.error === 'blocked'
        ? `The lab blocked the publishers ${at}, as a broker does under a memory alarm${lasting(ms)}.`
        : values.error === 'shutdown'
          ? `The lab closed connections ${at}, as a broker does when it shuts down${lasting(ms)}.`
          : `The lab refused ${calls(values)} ${at}, as a full queue does${lasting(ms)}.`,
    redelivery: (at, ms) => `Acknowledged messages ${at} were delivered again${lasting(ms)}.`,
    loss: (at, ms, { share }) => `${share} of the messages ${at} were lost${lasting(ms)}.`,
    duplicate: (at, ms, { share }) => `${share} of the messages ${at} arrived twice${lasting(ms)}.`,
    reorder: (at, ms) => `Messages ${at} arrived out of order${lasting(ms)}.`,
    'fsync-slow': (at, ms, { delay }) => `The disk of ${at} took ${delay} longer to sync${lasting(ms)}.`,
    'disk-full': (at, ms) => `The disk of ${at} was full${lasting(ms)}.`,
    'disk-error': (at, ms) => `The disk of ${at} reported errors${lasting(ms)}.`,
    'disk-hang': (at, ms) => `The disk of ${at} hung${lasting(ms)}.`,
    'torn-write': (at) => `${at} crashed in the middle of a write.`,
    'bit-flip': (at) => `${at} crashed, and one bit of its log was flipped.`,
    'clock-step': (at, ms, { step }) => `The clock of ${at} was off by ${step}${lasting(ms)}.`,
    'clock-drift': (at, ms, { ppm }) => `The clock of ${at} drifted by ${ppm} ppm${lasting(ms)}.`,
    'timer-rate': (at, ms, { rate }) => `The timers of ${at} ran at ${rate} of their speed${lasting(ms)}.`,
    cpu: (at, ms) => `Other work competed with ${at} for the processor${lasting(ms)}.`,
    'loop-stall': (at, ms, { stall, period }) => `${at} stalled for ${stall} every ${period}${lasting(ms)}.`,
    memory: (at, ms, { size }) => `${at} used ${size} more memory${lasting(ms)}.`,
    spike: (at, ms, { rate }) => `The load of ${at} was set to ${rate}${lasting(ms)}.`,
    ramp: (at, _, { to }) => `The load of ${at} was ramped towards ${to}.`,
    'hot-key': (at, ms, { share }) => `${share} of the requests of ${at} went to one key${lasting(ms)}.`,
    'large-values': (at, ms, { size }) => `${at} wrote values of ${size}${lasting(ms)}.`,
    pool: (at, ms, { size }) => `The connections of ${at} were limited to ${size} for each node${lasting(ms)}.`,
    'slow-clients': (at, ms, { rate }) => `The clients of ${at} slowed down to ${rate}${lasting(ms)}.`,
    retries: (at, ms, { times }) => `The retries of ${at} were set to ${times}${lasting(ms)}.`,
    transfer: (at) => `The lab asked ${at} for a change of leader.`,
    snapshot: (at) => `The lab asked ${at} to take a snapshot.`,
    defragment: (at) => `The lab defragmented the database of ${at}.`,
    'add-node': (at) => `The lab changed the membership of the cluster for ${at}.`,
    'remove-node': (at) => `The lab removed ${at} from the cluster.`,
    'replace-node': (at) => `The lab began to replace ${at} with a spare node.`,
    timeouts: (at) => `The lab restarted ${at} with a longer election timeout.`,
    'force-members': (at) => `The lab restarted ${at}, without other voters.`,
    scale: (_, ms, { to }) => `The lab raised the number of replicas to ${to}${lasting(ms)}.`,
  }),
}
