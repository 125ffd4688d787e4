/**
 * The input of the diagnosis: what an on-call operator could observe. It has its own types, so that a fault, a plan or
 * a toxic can't get in. Every `atMs` is a time in ms since load start.
 */
import type { Text } from '@shared/languages/text'

export interface Observed {
  /** what the system gives; a rule runs only if it gets all that it needs */
  signals: readonly Signal[]
  /** configuration of a Raft cluster; null for other systems, whose timeouts are not known */
  timers: { heartbeatMs: number; electionTimeoutMs: number } | null
  voters: string[]
  learners: string[]
  /** end of the observations */
  endMs: number
  /** this and all other lists are in order of time */
  reports: ObservedNodeReport[]
  probes: Probe[]
  lastWords: LastWords[]
  members: Members[]
  /** read once; a long run has millions */
  requests: Iterable<ObservedRequest>
  alerts: Alert[]
  /** the call graph; absent for a cluster, like the three below */
  services?: readonly DiagnosedService[]
  /** read once, in the order in which they ended */
  calls?: Iterable<ObservedCall>
  traffic?: readonly Traffic[]
  /** when processes ended, as their supervisor shows it */
  exits?: readonly { atMs: number; node: string }[]
}

/**
 * - `probes`: the answers to health probes
 * - `event-loop`, `fsync`: the nodes measure these delays themselves
 * - `last-words`: a node that stops itself logs why
 * - `raft`: the leader sends a log to its followers, and decisions need a majority of known voters
 */
export const signals = ['probes', 'event-loop', 'fsync', 'last-words', 'raft'] as const
/** `calls`: the calls and the traffic between services, as a service mesh shows them */
export type Signal = (typeof signals)[number] | 'calls'

/** A node's report about itself, five times a second. It lacks the readings that the system has no signal for. */
export interface ObservedNodeReport {
  atMs: number
  node: string
  /** id of its process; a restart changes it */
  boot: string
  role: string
  term?: number
  commit?: number
  /** longest event loop delay and longest fsync since the last report */
  loopLagMsMax?: number
  fsyncMsMax?: number
  /** number and total duration of all fsyncs since the process started */
  fsyncs?: number
  fsyncMsSum?: number
  /** how long the current write has been waiting; 0 = none */
  fsyncPendingMs?: number
  links: LinkReport[]
}

/** A node's measurements of its connection with one peer. */
export interface LinkReport {
  peer: string
  /** round trips since the last report; null = none completed */
  readings: { medianMs: number; minMs: number; maxMs: number } | null
  /** time since the last message from the peer; null = none so far */
  silentMs: number | null
}

/** The result of a probe. Every second, each node is probed directly and over the clients' path. */
export interface Probe {
  /** when the answer came, or when the probe gave up */
  atMs: number
  node: string
  /** `straight`: directly, without a proxy */
  way: 'straight' | 'client'
  /** null = no answer */
  answeredMs: number | null
  /** true: the node accepted the connection but never answered. A refused or closed connection is not silent. */
  isSilent: boolean
  /** CPU time of the node's process so far, from the operating system; null = no process, or unknown */
  cpuMs: number | null
}

/** The last log line of a node that stopped itself. */
export interface LastWords {
  atMs: number
  node: string
  text: string
}

/** A set of members that took effect on a node. */
export interface Members {
  atMs: number
  voters: string[]
  /** the previous voters, which also vote until the change is complete */
  outgoing: string[]
  learners: string[]
}

/** A client's request. */
export interface ObservedRequest {
  dueMs: number
  sentMs: number
  /** answer or timeout */
  settledMs: number
  /** `settledMs` is only the client's time limit, because an imported history doesn't have the end */
  isUntimed?: boolean
  /** answered correctly and in time */
  isGood: boolean
  isError: boolean
  attempts: number
  /** the node that answered a write; null for a read, and without an answer */
  writtenTo: string | null
}

export interface Alert {
  atMs: number
  text: Text
}

export interface DiagnosedService {
  name: string
  nodes: readonly string[]
  /** names of the services that it calls */
  calls: readonly string[]
}

/** A call of one service to another. Where the link isn't HTTP, only waits that the caller gave up are seen. */
export interface ObservedCall {
  /** such as `web->payments` */
  link: string
  atMs: number
  tookMs: number
  /** false = a wait that is known only because it was given up */
  isRead: boolean
  /** `error`: an answer with the status 5xx or 429, or a database's failure. `cut`: the other side closed the connection */
  ending: 'answer' | 'error' | 'given-up' | 'cut' | 'open'
}

/** The bytes from the caller and back to it, since the previous reading of the link. */
export interface Traffic {
  link: string
  atMs: number
  sentBytes: number
  receivedBytes: number
}
