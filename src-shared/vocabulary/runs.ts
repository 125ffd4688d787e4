/** The phases of a run, the stages of its faults, the states of its nodes, and what its result can name. */

export const faultFamilies = ['process', 'network', 'storage', 'clock', 'resource', 'traffic', 'operator'] as const
export type FaultFamily = (typeof faultFamilies)[number]

export type Phase = 'preflight' | 'warmup' | 'baseline' | 'faults' | 'recovery' | 'cleanup'

/**
 * The stages of a fault in order. A fault is requested before it takes effect. `measured` reports its size when it
 * ends. `failed` means that it could not be injected or undone.
 */
export type FaultStage =
  | 'planned'
  | 'requested'
  | 'acknowledged'
  | 'observed'
  | 'measured'
  | 'undo-requested'
  | 'undone'
  | 'observed-gone'
  | 'failed'

/** `running`: no node of the system leads, or the node's status shows no known role */
export type Role = 'leader' | 'follower' | 'candidate' | 'learner' | 'running'

/**
 * running: without a known role. down: no process. paused: stopped by a signal. stale-leader: claims to lead in an
 * older term than the newest.
 */
export type NodeState = 'leader' | 'follower' | 'candidate' | 'learner' | 'running' | 'paused' | 'down' | 'stale-leader'

/** The conditions that a valid run meets. */
export type GateName = 'send_lag' | 'not_sent' | 'generator_stall' | 'engine_stall' | 'host_suspended' | 'link_stall'

/**
 * The gravest first.
 *
 * - `failed-checks`: a check has failed, but the plan doesn't expect it, so the verdict ignores it.
 * - `open-questions`: call by call has confirmed differences, and only the user knows whether they are bugs.
 * - `stopped-calls`: the lab has kept a container from an outside host, so what needs that host was not tested.
 * - `undelivered-writes`: writes were confirmed while their calls to a service failed.
 * - `unjudged-content`: a service got an error in a 200, and nothing shows that its own answers were right.
 * - `unchecked-writes`: nothing has read whether confirmed writes still exist.
 * - `unsent-requests`: requests were never sent, because a login had failed.
 * - `unread-links`: single calls on a link could not be told apart, so none was broken.
 * - `changed-answers`: successful answers had another form after a fault. That is a fallback, or a wrong answer.
 * - `unseen-effects`: call by call could not see what a request leaves, or has left it out because of its name.
 * - `inconclusive-search`: in a check-up, call by call could not show that there are no further findings.
 * - `withheld-requests`: writes have the weight 0, as drafts give it to those that may do harm, and no mix names them.
 */
export const BLIND_SPOT_KINDS = [
  'failed-checks',
  'open-questions',
  'stopped-calls',
  'undelivered-writes',
  'unjudged-content',
  'unchecked-writes',
  'unsent-requests',
  'unread-links',
  'changed-answers',
  'unseen-effects',
  'inconclusive-search',
  'unmeasured-timeouts',
  'withheld-requests',
] as const
export type BlindSpotKind = (typeof BLIND_SPOT_KINDS)[number]
