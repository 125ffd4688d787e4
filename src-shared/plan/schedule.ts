/**
 * The schedule of a plan, as the dry run shows it. A run makes exactly these calls, with real nodes in place of roles.
 */
import { texts } from '../languages'
import { message } from '../languages/message'
import type { Message, Text } from '../languages/text'
import { translated } from '../languages/translated'
import type { FaultSpec, PlanPhase } from './plan'
import { formatDuration } from '../yaml/units'

/** Methods that act on a node; the path is its id. */
export const nodeMethods = [
  'SIGNAL',
  'START',
  'STOP',
  'AWAIT',
  'NODE',
  'ADMIN',
  'BURN',
  'DISCARD',
  'NAMES',
  'SETTINGS',
  'DEPLOY',
] as const
export const callMethods = ['GET', 'POST', 'PATCH', 'DELETE', ...nodeMethods, 'LOAD', 'TAP'] as const

/**
 * One call of the schedule.
 * - `GET`, `POST`, `PATCH`, `DELETE` use Toxiproxy's HTTP API (`POST /proxies/n1-n2/toxics`). If several delays meet on
 *   a link,
 *   the engine makes further calls so that they add up (`ActiveToxics`).
 * - `SIGNAL` sends a signal to the node's process; the body is its name.
 * - `STOP` shuts the node down, and `START` starts it. Both do nothing if the node is already in that state.
 *   With the body `{ graceMs }`, `STOP` kills the node after that time instead of its default.
 *   With the body `{ id, voters }`, `START` replaces the members that the node knows by these voters. With
 *   `{ timeouts }`, it
 *   multiplies the planned election timeout by that number, also for later starts.
 * - `AWAIT` waits until the node is in a state of `awaitedStates`, or until the fault ends.
 * - `NODE` activates a failpoint in the node's process; the body is `{ id, harm }` (`src-shared/plan/faults/failpoint.ts`).
 *   `harm` null ends it.
 * - `ADMIN` calls the node's admin API; the body is `{ verb, … }` with the verb `transfer`, `snapshot` or `members`.
 * - `BURN` starts a process that uses CPU time beside the node; the body is `{ id, share, cores }`. `share` 0 ends it.
 * - `DISCARD` removes from the folder of a killed node what has not reached the disk.
 * - `NAMES` takes away the names of the node's service, or gives them back; the body is `{ id, isResolvable }`.
 * - `SETTINGS` sets the values that the node gets at every later start; the body is `{ id, settings }`. `settings` null
 *   removes them.
 * - `DEPLOY` restarts the node if its process lacks the settings of the fault `id`, and waits until it is ready. With
 *   `id` null, it does so if any of the node's values has changed. It starts no spare node.
 * - `LOAD` changes the load of the client group in the path; the body is `{ id, change }`. `change` null ends it.
 * - `TAP` makes the tap on the link in the path answer calls with errors; the body is `{ id, error }`. `error` null
 *   ends that. With `{ id, silence: true }`, the tap makes the open connections dead. `silence: false` does nothing.
 */
export interface Call {
  method: (typeof callMethods)[number]
  path: string
  body: unknown
  /** `SIGNAL`, `STOP` and `START` act only on this process of a described node; absent = on all */
  process?: string
  /** earliest time since the fault began; absent = directly after the previous call */
  after_ms?: number
  /** minimum time since the previous call ended */
  gap_ms?: number
}

/**
 * ready: serves requests. caught-up: has applied everything that was committed when it became ready.
 * voter, learner: a member with or without a vote. outside: not a member.
 */
export const awaitedStates = ['ready', 'caught-up', 'voter', 'learner', 'outside'] as const
export type AwaitedState = (typeof awaitedStates)[number]

/** Whether the call's path is a node's id. */
export const isOnNode = (call: Call): boolean => nodeMethods.some((method) => method === call.method)

/** Whether the call goes to Toxiproxy. */
export const isOnProxy = (call: Call): boolean => !isOnNode(call) && call.method !== 'LOAD' && call.method !== 'TAP'

export interface ScheduledFault {
  id: string
  fault: string
  /** since load start; null = when its condition becomes true */
  at_ms: number | null
  until_ms: number | null
  /** its condition, and how long it lasts once it has begun */
  when?: string
  for_ms?: number
  /** symbolic: `leader`, `follower#k` (k-th follower by id at injection, from 1), `n3`, `leader->*` … */
  target: string
  calls: Call[]
  /** in the order they are performed: reverse of `calls` */
  undo: Call[]
}

export interface Schedule {
  seed: number
  duration_ms: number
  /** only with `recovery: until recovered`: the run ends between this time and `duration_ms` */
  earliest_end_ms?: number
  /** only with `warmup: until steady`: all times are later by up to this much, if the system is not steady at once */
  warm_up_delay_ms_max?: number
  schedule: ScheduledFault[]
  /** steps that end every run, whatever happened, as sentences */
  cleanup: Message[]
}

/** The roles of the nodes at a moment: ids during a run, `leader` and `follower#k` in a dry run. */
export interface RoleView {
  /** all node ids, in order */
  ids: string[]
  /** name of the leader: an id, or 'leader' when symbolic */
  leader: string
  /** all voters except the leader, in order of ids, including those that are down; 'follower#1' … when symbolic */
  followers: string[]
  /** nodes without a vote; always ids */
  learners?: readonly string[]
  /**
   * support nodes; always ids. They have links with the other nodes, but only a target that names them includes them
   */
  support?: readonly string[]
  /** nodes that a crash or pause holds down now; the target `follower` skips them */
  down?: readonly string[]
  /** the nodes that the faults before have hit, by id of their timeline entry; the last repetition counts */
  earlier?: Readonly<Record<string, readonly string[]>>
}

/** What a fault acts on, after its target was drawn. Names are ids or symbolic, as in the `RoleView`. */
export interface DrawnTarget {
  /** nodes that are the target, also if the fault acts on their links */
  nodes: string[]
  /** directed peer links that network faults act on with `path: peer` */
  links: { from: string; to: string }[]
  /** nodes whose client path network faults act on with `path: client` */
  clients: string[]
  /** client groups whose load is changed */
  groups: string[]
  /** symbolic name → name in the `RoleView`, for every symbolic name in the target */
  roles: Record<string, string>
  /** why no node matches the target at this moment; absent = one does */
  refusal?: Message
}

export type { FaultSpec, PlanPhase }

const { planning } = texts

/** Describes a schedule in lines: each fault with its calls, then the cleanup. */
export function scheduleLines({ schedule, cleanup }: Pick<Schedule, 'schedule' | 'cleanup'>): string[] {
  const faults = schedule.flatMap((fault) => [
    `${momentText(fault)}  ${planning.fault(fault.fault, fault.id, fault.target)}`,
    ...fault.calls.map((call) => `  ${planning.apply(translated(callText(call)))}`),
    ...fault.undo.map((call) => `  ${planning.undo(translated(callText(call)))}`),
    '',
  ])
  return [...faults, planning.cleanupHeading, ...cleanup.map((step) => `  ${translated(step)}`)]
}

function momentText({ at_ms, until_ms, when, for_ms }: ScheduledFault): string {
  if (at_ms === null || until_ms === null) return planning.when(when!, for_ms! / 1000)
  return `${(at_ms / 1000).toFixed(1)}–${(until_ms / 1000).toFixed(1)} s`
}

/** Formats a call as one line with its waiting times: `at 2s: POST /proxies/n1-n2/toxics {…}`. */
export function callText({ method, path, body, process, after_ms, gap_ms }: Call): Text {
  const what = body === null || body === undefined ? '' : ` ${JSON.stringify(body)}`
  const call = `${method} ${path}${process === undefined ? '' : ` (${process})`}${what}`
  const afterGap = gap_ms === undefined ? call : message.planning.callLater(formatDuration(gap_ms), call)
  return after_ms === undefined ? afterGap : message.planning.callAt(formatDuration(after_ms), afterGap)
}
