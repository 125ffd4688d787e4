/**
 * Time without a leader, stale leaders and elections.
 *
 * - effective: no quorum acknowledges a leader. A leader is acknowledged when a quorum has answered a round of its
 *   heartbeats, and between
 *   two such times of one term that are at most the shortest election timeout apart. The end of the records doesn't end
 *   the leadership of
 *   a leader that was acknowledged within that time.
 * - nominal: no running node claims to lead. A node that is stopped by a signal (fault `pause`) claims nothing.
 * - stale leader: two nodes claim to lead in different terms. Split brain: in the same term.
 * - elections: each term begins with one, whether a node wins it or not (Raft §5.1).
 */
import { gapsOf, totalAndLongest } from './window.mjs'

export function leaderless({ acks, plan }, window) {
  const spans = []
  for (const { node, term, atMs } of acks) {
    const last = spans.findLast((span) => span.node === node && span.term === term)
    if (last && atMs - last.toMs <= plan.electionTimeoutMs[0]) last.toMs = atMs
    else spans.push({ node, term, fromMs: atMs, toMs: atMs })
  }
  const last = spans.at(-1)
  if (last && window.toMs - last.toMs <= plan.electionTimeoutMs[0]) last.toMs = Math.max(last.toMs, window.toMs)
  return totalAndLongest(gapsOf(spans, window))
}

export function leaderlessNominal({ events }, window) {
  return timeWhen(events, window, (terms) => terms.length === 0)
}

export function staleLeader({ events }, window) {
  return timeWhen(events, window, (terms) => new Set(terms).size > 1)
}

export function splitBrain({ events }, window) {
  return timeWhen(events, window, (terms) => new Set(terms).size < terms.length)
}

/** @param holds receives the terms in which a node claims to lead, after each event */
function timeWhen(events, window, holds) {
  const [claims, paused] = [new Map(), new Set()]
  const otherwise = []
  let sinceMs = -Infinity
  for (const event of events) {
    if (!holds(termsOf(claims, paused))) otherwise.push({ fromMs: sinceMs, toMs: event.atMs })
    takeIn(event, claims, paused)
    sinceMs = event.atMs
  }
  if (!holds(termsOf(claims, paused))) otherwise.push({ fromMs: sinceMs, toMs: Infinity })
  return totalAndLongest(gapsOf(otherwise, window))
}

function termsOf(claims, paused) {
  return [...claims].filter(([node]) => !paused.has(node)).map(([, term]) => term)
}

/** Updates which nodes claim to lead, and which can't. */
function takeIn({ kind, node, role, term, fault, stage, targets }, claims, paused) {
  if (kind === 'role' && role === 'leader') claims.set(node, term)
  else if (kind === 'role' || kind === 'node-exited') claims.delete(node)
  if (kind !== 'fault' || fault !== 'pause') return
  if (stage === 'acknowledged') for (const target of targets) paused.add(target)
  if (stage === 'undone') for (const target of targets) paused.delete(target)
}

/** Returns the start of each election: the first request for votes in a term, without PreVote rounds. */
export function electionsOf({ events }) {
  return firstOfEachTerm(events.filter(({ kind, pre }) => kind === 'campaign' && !pre))
}

/** Returns the times at which a node became leader. */
export function newLeaders({ events }) {
  return firstOfEachTerm(events.filter(({ kind, role }) => kind === 'role' && role === 'leader'))
}

function firstOfEachTerm(events) {
  return events.filter(({ term }, at) => events.findIndex((event) => event.term === term) === at)
}
