/** The sentences about the events of a run, for the live log, the terminal and the report's log. */
import type { FaultStage, Role } from '../../vocabulary/runs'
import { capital, listed } from './grammar'

/** Members after a change. `learners` is empty or a list of names. */
interface Members {
  voters: readonly string[]
  learners: readonly string[]
}
const learnersOf = ({ learners }: Members): string => (learners.length === 0 ? '' : `; learners: ${listed(learners)}`)
const membersOf = (members: Members): string => `voters: ${listed(members.voters)}${learnersOf(members)}`
const on = (targets: readonly string[]): string => (targets.length === 0 ? '' : ` on ${targets.join(', ')}`)

export const events = {
  /** what an event is about, if it is neither a node nor a fault */
  sources: { lab: 'lab', load: 'load', alert: 'alert', guard: 'guard', cleanup: 'cleanup' },
  phase: (phase: string) => `Phase ${phase} begins.`,
  continued: (run: string) => `The system is still running from run ${run}.`,
  loadStart: 'Load begins.',
  loadEnd: 'Load ends.',
  started: (node: string, pid: number) => `${node} was started (pid ${pid}).`,
  ready: (node: string) => `${node} is ready and accepts requests.`,
  killed: (node: string, signal: string, expected: boolean) =>
    `${node} was killed${expected ? '' : ' unexpectedly'} (${signal}).`,
  exited: (node: string, code: number | null, expected: boolean) =>
    `${node} exited${expected ? '' : ' unexpectedly'} with code ${code ?? 'unknown'}.`,
  portClosed: (node: string) => `${node} closed its port unexpectedly, although its process or container still runs.`,
  portOpened: (node: string) => `${node} accepts connections again.`,
  lastWords: (node: string, text: string) => `${node} stopped itself: ${text}`,
  elected: (node: string, term: number) => `${node} is elected leader of term ${term}.`,
  follows: (node: string, leader: string | null, term: number) =>
    leader === null
      ? `${node} is a follower in term ${term} and knows no leader.`
      : `${node} follows ${leader} in term ${term}.`,
  reports: (node: string, role: Role) =>
    role === 'running'
      ? `${node} reports no known role.`
      : `${node} reports that it is ${role === 'leader' ? 'the' : 'a'} ${role}.`,
  learns: (node: string, term: number) => `${node} is a learner in term ${term}.`,
  campaign: (node: string, term: number, pre: boolean) =>
    pre
      ? `${node} checks whether it could win term ${term} (PreVote).`
      : `${node} stands for election in term ${term}.`,
  quorumLost: (node: string, term: number) =>
    `${node} steps down as leader of term ${term}: it lost contact with the majority.`,
  truncated: (node: string, from: number, to: number, term: number) =>
    `${node} replaces its uncommitted ${to === from ? `entry ${from}` : `entries ${from} to ${to}`} with the log of term ${term}.`,
  suspected: (node: string, leader: string, silent: string) =>
    `${node} suspects leader ${leader}, which has been silent for ${silent}.`,
  checked: (node: string, leader: string, isGone: boolean) =>
    `${node} asked the other nodes about leader ${leader}: ${isGone ? 'a majority has lost contact too' : 'others are still in contact, or have a newer log'}.`,
  timeoutChanged: (node: string, from: string, to: string, isRaised: boolean, reason: string) =>
    `${node} ${isRaised ? 'raises' : 'lowers'} its minimum election timeout from ${from} to ${to} (${reason}).`,
  timeoutReason: (link: { peer: string; smoothedMs: number; varianceMs: number } | null) =>
    link === null
      ? 'the leader is silent'
      : `link to ${link.peer}: ${link.smoothedMs.toFixed(1)} ± ${link.varianceMs.toFixed(1)} ms`,
  diskStalled: (node: string, wasLeader: boolean, silent: string) =>
    `${node} ${wasLeader ? 'steps down' : 'does not campaign'} until its disk responds: a write has taken ${silent} so far.`,
  transfer: {
    begun: (node: string, to: string, term: number) => `${node} transfers leadership of term ${term} to ${to}.`,
    done: (node: string, to: string, _term: number) => `${node} has transferred leadership to ${to}.`,
    'given-up': (node: string, to: string, _term: number) =>
      `${node} has given up the transfer of leadership to ${to}, which did not take over in time.`,
    unknown: (node: string, to: string, _term: number) =>
      `${node} does not know yet whether ${to} takes over: it was told to, and has not done so in time.`,
  },
  membership: {
    learner: (node: string, index: number, members: Members, _outgoing: readonly string[]) =>
      `${node} adds a learner from entry ${index} on (${membersOf(members)}).`,
    joint: (node: string, index: number, members: Members, outgoing: readonly string[]) =>
      `${node} begins a membership change at entry ${index}: decisions need a majority of ${listed(outgoing)} and one of ${listed(members.voters)}${learnersOf(members)}.`,
    final: (node: string, index: number, members: Members, _outgoing: readonly string[]) =>
      `${node} completes a membership change at entry ${index} (${membersOf(members)}).`,
    forced: (node: string, index: number, members: Members, _outgoing: readonly string[]) =>
      `${node} was forced to use new voters; its log ends at entry ${index} (${membersOf(members)}).`,
    undone: (node: string, index: number, members: Members, _outgoing: readonly string[]) =>
      `${node} reverts a membership change with entry ${index} (${membersOf(members)}).`,
  },
  snapshot: {
    installed: (node: string, index: number) => `${node} installed its leader's snapshot up to entry ${index}.`,
    full: (node: string, index: number) => `${node} wrote a snapshot up to entry ${index} (full).`,
    changes: (node: string, index: number) =>
      `${node} wrote a snapshot up to entry ${index} (changes since the last one).`,
  },
  /** @param targets those that the name of the fault leaves out */
  fault: {
    planned: (name: string, targets: readonly string[]) => `${capital(name)} is due${on(targets)}`,
    requested: (name: string, targets: readonly string[]) => `Injecting ${name}${on(targets)}`,
    acknowledged: (name: string, targets: readonly string[]) => `${capital(name)} took effect${on(targets)}`,
    observed: (name: string, targets: readonly string[]) => `The effect of ${name}${on(targets)} is confirmed`,
    'undo-requested': (name: string, _targets: readonly string[]) => `Ending ${name}`,
    undone: (name: string, _targets: readonly string[]) => `${capital(name)} has ended`,
    'observed-gone': (name: string, _targets: readonly string[]) => `The effect of ${name} is gone`,
    failed: (name: string, targets: readonly string[]) => `${capital(name)} failed${on(targets)}`,
  } satisfies Record<Exclude<FaultStage, 'measured'>, (name: string, targets: readonly string[]) => string>,
  measured: (what: string, size: string) => `Measured effect of ${what}: ${size}`,
  notMeasured: 'not measured',
  size: (what: string, size: string, n: number) => `${what}, ${size} (n = ${n})`,
  /** a sentence, and what the fault or step itself reports about it */
  withDetail: (sentence: string, detail: string | null) =>
    `${sentence}${detail === null ? '' : ` (${detail.replace(/\.$/, '')})`}.`,
  guard: (when: string, observed: string) => `Guard "${when}" stops the run (observed ${observed}).`,
  guardByFailures: (when: string, ratio: string) => `Guard "${when}" stops the run: ${ratio} of the requests failed.`,
  cleanup: (what: string, ok: boolean) => (ok ? `Clean-up: ${what}` : `Clean-up FAILED, expected "${what}"`),
  calibration: {
    hop: (added: string, path: 'client' | 'peer' | 'tap') =>
      path === 'tap'
        ? `the tap adds ${added} to each call of a service`
        : `Toxiproxy adds ${added} to a round trip on ${path === 'client' ? 'a client path' : 'a peer link'}`,
    fsync: (time: string) => `an fsync takes ${time}`,
    timer: (late: string) => `the load generator's timer is ${late} late`,
    measured: (costs: string[]) => `Monitoring overhead: ${costs.join(', ')}.`,
    notMeasured: 'The monitoring overhead was not measured.',
    missing: (what: string[]) => `Not measured: ${what.join('; ')}.`,
  },
}
