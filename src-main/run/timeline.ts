/**
 * Performs a fault of the timeline. When it is due, its target is drawn and checked against the blast radius. Then it
 * is applied, and undone at its end.
 */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { prepareFault } from '@shared/plan/expand'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import type { RoleView } from '@shared/plan/schedule'
import { countedNodes, type DrawnFault, nodesOut, supportOf } from '@shared/plan/targets/outage'
import { isRole } from '@shared/plan/targets/roles'
import { faultDurationMs } from '@shared/plan/time/phases'
import type { Cluster } from '../cluster/cluster'
import { type ActiveFault, endAfter } from '../faults/active-fault'
import { type RunConditions, untilMet } from './conditions'
import type { Halt } from './halt'

const say = message.lab.fault

/** how long a fault on the leader waits while there is none */
const LEADER_WITHIN_MS = 2_000
const UNDONE_WITHIN_MS = 1_000
const UNDONE_EVERY_MS = 5

export interface TimelineFault {
  active: ActiveFault
  /** ms since load start; for a fault with `when`, the period in which it may begin, until it has begun */
  fromMs: number
  toMs: number
  /** the roles when its target was drawn; absent = not yet, or there was no leader */
  roles?: RoleView
}

export interface TimelineContext {
  plan: Plan
  seed: number
  cluster: Cluster
  faults: TimelineFault[]
  halt: Halt
  conditions: RunConditions
  /** resolves at this time (ms since load start), or earlier when the run is halted */
  until(ms: number): Promise<void>
  /** ends the run as ERRORED, because a fault could not be applied or undone */
  fail(what: Text): void
  /** converts ms since load start to wall-clock time, for the ledger */
  wallAt(ms: number): number
}

/** Performs one fault from its start to its end. */
export async function performFault(planned: TimelineFault, context: TimelineContext): Promise<void> {
  const { halt, until } = context
  const { active } = planned
  await until(planned.fromMs)
  await othersUndone(planned, context)
  if (halt.reason || !(await hasBegun(planned, context))) return
  const { toMs } = planned
  const view = await roleView(active.spec, context)
  if (halt.reason) return
  if (!view) {
    active.refuse(say.noLeader(active.spec.target.text))
    return
  }
  if (context.cluster.leader()) planned.roles = view
  const prepared = prepareFault(active.spec, context.plan, context.seed, view)
  const refusal = prepared.drawn.refusal ?? blastRadiusExceeded({ fault: active.spec, drawn: prepared.drawn }, context)
  if (refusal) {
    active.refuse(refusal)
    return
  }
  const failure = await active.apply(prepared, context.wallAt(toMs))
  if (failure !== null) return context.fail(message.grammar.labelled(`${active.spec.fault} ${active.spec.id}`, failure))
  await until(toMs)
  const due = context.faults.filter((other) => other.toMs <= toMs).map((other) => other.active)
  if (!halt.reason && !(await endAfter(active, due))) context.fail(say.notUndone(active.spec.id))
}

/**
 * Waits until the faults that end when this one begins are undone, for at most a second. Toxiproxy hangs if a toxic is
 * removed while the process at the end of its link dies (Shopify/toxiproxy#558).
 */
async function othersUndone({ fromMs }: TimelineFault, { faults, halt }: TimelineContext): Promise<void> {
  const isEnding = ({ toMs, active: { state, isUndone } }: TimelineFault): boolean =>
    toMs <= fromMs && !isUndone && (state === 'active' || state === 'undoing')
  for (
    let waitedMs = 0;
    waitedMs < UNDONE_WITHIN_MS && !halt.reason && faults.some(isEnding);
    waitedMs += UNDONE_EVERY_MS
  )
    await halt.orAfter(UNDONE_EVERY_MS)
}

/**
 * Waits until the `when` condition of the fault is met.
 * @returns false when this did not happen in time, or the run was halted
 */
async function hasBegun(planned: TimelineFault, { conditions, halt, plan }: TimelineContext): Promise<boolean> {
  const { active, fromMs, toMs } = planned
  const { when } = active.spec
  if (!when) return true
  const tooLateMs = Math.min(toMs, when.withinMs === null ? Infinity : fromMs + when.withinMs)
  const met = await untilMet(when, fromMs, tooLateMs, conditions)
  if (halt.reason) return false
  if (!met) {
    active.refuse(say.notMet(when.text, tooLateMs))
    return false
  }
  planned.fromMs = met.atMs
  planned.toMs = Math.min(toMs, met.atMs + faultDurationMs(active.spec, plan))
  active.plan(say.met(when.text, met.observed))
  return true
}

/**
 * Returns the current leader, followers, learners and nodes that are down, after any membership changes. Waits up to
 * two seconds for a leader if the target depends on roles; null = there was none.
 */
async function roleView(spec: FaultSpec, { cluster, faults, halt }: TimelineContext): Promise<RoleView | null> {
  const { voters, learners } = membersNow(cluster)
  const ids = cluster.nodes.map(({ id }) => id).filter((id) => voters.includes(id) || learners.includes(id))
  const deadlineNs = cluster.clock.nowNs() + LEADER_WITHIN_MS * 1e6
  for (;;) {
    const leader = cluster.leader()?.id ?? (needsLeader(spec) ? null : voters[0]!)
    if (leader !== null) {
      const down = cluster.nodes.filter((node) => node.state !== 'running').map((node) => node.id)
      return {
        ids,
        leader,
        followers: voters.filter((id) => id !== leader),
        learners,
        support: supportOf(cluster.settings.nodes),
        down,
        earlier: hitSoFar(faults),
      }
    }
    if (halt.reason || cluster.clock.nowNs() > deadlineNs) return null
    await halt.orAfter(10)
  }
}

/** Returns the nodes that faults were injected into, by timeline entry. A later repetition replaces the one before. */
const hitSoFar = (faults: readonly TimelineFault[]): Record<string, readonly string[]> =>
  Object.fromEntries(faults.flatMap(({ active: { spec, drawn } }) => (drawn ? [[spec.entry, drawn.nodes]] : [])))

/** Returns the current members in the plan's order, which the dry run also uses. */
function membersNow({ nodes, members }: Cluster): { voters: string[]; learners: string[] } {
  const ids = nodes.map(({ id }) => id)
  return {
    voters: ids.filter((id) => members.hasVote(id)),
    learners: ids.filter((id) => members.has(id) && !members.hasVote(id)),
  }
}

function needsLeader({ target }: FaultSpec): boolean {
  switch (target.kind) {
    case 'leader':
    case 'follower':
    case 'numbered':
    case 'minority':
    case 'majority':
      return true
    case 'link':
      return isRole(target.from) || isRole(target.to)
    case 'links':
      return target.links.some(({ from, to }) => isRole(from) || isRole(to))
    case 'any':
    case 'all':
    case 'node':
    case 'same':
    case 'groups':
    case 'none':
      return false
    case 'set':
      return target.isByRole
  }
}

/** @returns why the fault would exceed the blast radius, or null */
function blastRadiusExceeded(next: DrawnFault, { cluster, plan, faults }: TimelineContext): Text | null {
  const active = faults.flatMap(({ active }) =>
    active.drawn && (active.state === 'applying' || active.state === 'active' || active.state === 'undoing')
      ? [{ fault: active.spec, drawn: active.drawn }]
      : [],
  )
  const counted = countedNodes(plan.cluster, membersNow(cluster).voters)
  // nodes that ended unexpectedly are out as well
  const ended = counted.filter((id) => cluster.node(id).state === 'down')
  const out = counted.filter((id) => ended.includes(id) || nodesOut([...active, next], counted).includes(id))
  if (out.length <= plan.blastRadius.nodes) return null
  return say.blastRadius(out, plan.blastRadius.nodes)
}
