/**
 * Each node's role over time, and what follows from it: time without a leader, stale leaders and elections.
 *
 * Role and term are the node's own reports. Whether it is down or paused comes from the engine's events.
 */
import { message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import { votersOf } from '@shared/plan/targets/outage'
import { independentNodes } from '@shared/plan/topology/services'
import { Elections } from '@shared/run/figures/elections'
import type { Span } from '@shared/run/timeline'
import type { NodeState, Role } from '@shared/vocabulary/runs'
import { clip, gapsBetween, type Interval, lengthMs, merged, overlap } from './intervals'
import type { TimedAck, TimedEvent } from './timed-run'

interface NodeStatus {
  /** null while the node has no process, and until it first reports a role */
  role: Role | null
  term: number | null
  isDown: boolean
  /** A paused process claims nothing until it resumes, whatever it reported last. */
  isPaused: boolean
}

/** An interval in which a node's status didn't change. */
export interface NodeSpan extends NodeStatus, Interval {
  node: string
}

/** Whether nodes lead in this system. If not, they only ever report the role `running`. */
export function hasLeaders(events: readonly TimedEvent[]): boolean {
  const roles = events.filter((event) => event.kind === 'role')
  return roles.length === 0 || roles.some(({ role }) => role !== 'running')
}

/** Returns the spans of every node of the plan, from the first event to `endMs`, in order and without gaps. */
export function nodeSpans(plan: Plan, events: readonly TimedEvent[], endMs: number): NodeSpan[] {
  const others = independentNodes(plan.cluster)
  const isLed = hasLeaders(events)
  return plan.cluster.nodes.flatMap(({ id }) =>
    spansOf(id, isLed && !others.includes(id) ? 'follower' : 'running', events, endMs),
  )
}

/** @param first the role of a node from its start to its first report */
function spansOf(node: string, first: Role, events: readonly TimedEvent[], endMs: number): NodeSpan[] {
  const spans: NodeSpan[] = []
  let known: NodeStatus = { role: null, term: null, isDown: true, isPaused: false }
  let fromMs = Math.min(0, events[0]?.atMs ?? 0)
  for (const event of events) {
    const next = statusAfter(known, node, first, event)
    if (next === known) continue
    const atMs = Math.min(event.atMs, endMs)
    if (atMs > fromMs) spans.push({ node, fromMs, toMs: atMs, ...known })
    fromMs = Math.max(fromMs, atMs)
    known = next
  }
  if (endMs > fromMs) spans.push({ node, fromMs, toMs: endMs, ...known })
  return spans
}

/** Returns the same object when the event doesn't change the node's status. */
function statusAfter(known: NodeStatus, node: string, first: Role, event: TimedEvent): NodeStatus {
  switch (event.kind) {
    case 'node-started':
    case 'port-opened':
      return event.node === node ? { role: first, term: known.term, isDown: false, isPaused: false } : known
    case 'node-exited':
    case 'port-closed':
      return event.node === node ? { role: null, term: known.term, isDown: true, isPaused: false } : known
    case 'role':
      // A report that was still in transit when the process died doesn't bring the node back.
      return event.node === node && !known.isDown
        ? { ...known, role: event.role, term: event.role === 'running' ? null : event.term }
        : known
    case 'fault': {
      if (event.fault !== 'pause' || event.process || !event.targets.includes(node) || known.isDown) return known
      const pauses = event.stage === 'acknowledged' || event.stage === 'observed'
      const resumes = event.stage === 'undone' || event.stage === 'observed-gone'
      return (pauses && !known.isPaused) || (resumes && known.isPaused) ? { ...known, isPaused: pauses } : known
    }
    default:
      return known
  }
}

export function claimsLeadership(span: NodeSpan): boolean {
  return span.role === 'leader' && !span.isDown && !span.isPaused
}

/**
 * Returns a node's spans for the chart's lanes, from `fromMs` on. A leader becomes a stale leader as soon as another
 * node leads a newer term, so the lanes never show two current leaders at the same time.
 */
export function laneSpans(node: string, spans: readonly NodeSpan[], fromMs: number): Span<NodeState>[] {
  const leaders = spans.filter((span) => span.role === 'leader' && span.term !== null)
  const lane: Span<NodeState>[] = []
  for (const span of spans) {
    if (span.node !== node || span.toMs <= fromMs) continue
    const label = span.term === null ? undefined : message.judging.term(span.term)
    const newerFromMs = Math.min(
      ...leaders.filter((other) => other.term! > (span.term ?? Infinity)).map((other) => other.fromMs),
    )
    const add = (from: number, to: number, state: NodeState): void => {
      if (to <= Math.max(from, fromMs)) return
      const previous = lane.at(-1)
      if (previous?.state === state && String(previous.label) === String(label)) previous.toMs = to
      else lane.push({ fromMs: Math.max(from, fromMs), toMs: to, state, ...(label === undefined ? {} : { label }) })
    }
    if (!claimsLeadership(span))
      add(span.fromMs, span.toMs, span.isDown ? 'down' : span.isPaused ? 'paused' : (span.role ?? 'follower'))
    else {
      add(span.fromMs, Math.min(span.toMs, newerFromMs), 'leader')
      add(Math.max(span.fromMs, newerFromMs), span.toMs, 'stale-leader')
    }
  }
  return lane
}

/** Returns the time in which no node claims to lead. Crashed and paused nodes claim nothing; a stale leader does. */
export const nominalLeaderless = (spans: readonly NodeSpan[], within: Interval): Interval[] =>
  gapsBetween(spans.filter(claimsLeadership), within)

/**
 * Returns the time in which no quorum acknowledged a leader, whatever the nodes claimed. Such a gap lies
 *
 * - between the last quorum acknowledgement of one leadership (node and term) and the first of the next, and
 * - within one leadership, between two acknowledgements that are further apart than the shortest election timeout at
 *   the
 *   first of them. By then a follower without heartbeats may have stood for election.
 *
 * An acknowledgement of an older term than the last one is ignored.
 *
 * @param shortestTimeoutMs see `shortestTimeouts`
 */
export function effectiveLeaderless(
  acks: readonly TimedAck[],
  shortestTimeoutMs: (atMs: number) => number,
  within: Interval,
): Interval[] {
  const gaps: Interval[] = []
  let last: TimedAck | null = null
  let lastMs = -Infinity
  for (const ack of acks.toSorted((a, b) => a.atMs - b.atMs)) {
    if (last !== null && ack.term < last.term) continue
    const { atMs } = ack
    const isSameLeadership = last !== null && last.node === ack.node && last.term === ack.term
    if (!isSameLeadership || atMs - lastMs > shortestTimeoutMs(lastMs)) gaps.push({ fromMs: lastMs, toMs: atMs })
    last = ack
    lastMs = atMs
  }
  if (within.toMs - lastMs > shortestTimeoutMs(lastMs)) gaps.push({ fromMs: lastMs, toMs: within.toMs })
  return clip(gaps, within)
}

/**
 * Returns the time in which two nodes claim to lead. In different terms, the older one is a stale leader: it doesn't
 * know yet that it was replaced, and no quorum follows it. In one term it would be a split brain, which Raft rules out
 * (§5.2).
 */
export function dualClaims(
  spans: readonly NodeSpan[],
  within: Interval,
): { stale: Interval[]; splitBrain: Interval[] } {
  const claims = spans.filter((span) => claimsLeadership(span) && lengthMs(overlap(span, within)) > 0)
  const [stale, splitBrain]: [Interval[], Interval[]] = [[], []]
  claims.forEach((one, index) => {
    for (const other of claims.slice(index + 1)) {
      if (other.node === one.node) continue
      const both = overlap(overlap(one, other), within)
      if (lengthMs(both) > 0) (one.term === other.term ? splitBrain : stale).push(both)
    }
  })
  return { stale: merged(stale), splitBrain: merged(splitBrain) }
}

/** Counts the elections that began in an interval. */
export function countElections(events: readonly TimedEvent[], { fromMs, toMs }: Interval): number {
  const elections = new Elections()
  return events.filter((event) => elections.add(event) && event.atMs >= fromMs && event.atMs < toMs).length
}

/** Returns the events in which a node takes the lead. A leader that reports its term again is no new leader. */
export function newLeaders(events: readonly TimedEvent[]): TimedEvent[] {
  const known = new Set<string>()
  return events.filter((event) => {
    if (event.kind !== 'role' || event.role !== 'leader') return false
    const leadership = `${event.node} ${event.term}`
    return !known.has(leadership) && known.add(leadership)
  })
}

/**
 * Returns a function from a time (ms since load start) to the shortest election timeout of the voters that run then.
 * With adaptive timers, it changes during the run.
 */
export function shortestTimeouts(plan: Plan, events: readonly TimedEvent[]): (atMs: number) => number {
  const configuredMs = plan.cluster.raft.electionTimeoutMs[0]
  const voters = votersOf(plan.cluster.nodes)
  const running = new Map(voters.map((id) => [id, configuredMs]))
  const steps = [{ fromMs: -Infinity, shortestMs: configuredMs }]
  for (const event of events) {
    if (event.kind === 'timeout-changed' && running.has(event.node)) running.set(event.node, event.toMs)
    else if (event.kind === 'node-exited') running.delete(event.node)
    else if (event.kind === 'node-started' && voters.includes(event.node)) running.set(event.node, configuredMs)
    else continue
    const shortestMs = running.size === 0 ? configuredMs : Math.min(...running.values())
    if (shortestMs !== steps.at(-1)!.shortestMs) steps.push({ fromMs: event.atMs, shortestMs })
  }
  return (atMs) => steps.findLast(({ fromMs }) => fromMs <= atMs)!.shortestMs
}
