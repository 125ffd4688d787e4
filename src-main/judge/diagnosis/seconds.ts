/**
 * Summarises the observations second by second, as the rules need them. A second contains what was known at its end.
 */
import { linkName } from '@shared/vocabulary/links'
import { ascending, finite, median, quantile } from '@shared/stats/quantiles'
import { type DependencySecond, dependencySeconds } from './dependencies'
import type { LinkReport, ObservedNodeReport, Observed, Probe, ObservedRequest } from './observed'

export const SECOND_MS = 1_000

export interface NodeSecond {
  node: string
  /**
   * the worst probe of this second, directly and over the clients' path: one without an answer, else the slowest; null
   * = none
   */
  direct: Probe | null
  client: Probe | null
  /** CPU use since the previous probe; null = unknown */
  cores: number | null
  /** number of its reports in this second */
  reports: number
  /** its process was restarted since its previous report */
  isNewBoot: boolean
  leads: boolean
  term: number
  commit: number
  /** longest delay of the second */
  loopLagMs: number
  fsyncMsMax: number
  /** mean of the completed ones; null = none */
  fsyncMsMean: number | null
  fsyncPendingMs: number
  /** last log line of a node that stopped itself, until it runs again */
  lastWords: string | null
  /** its process was seen to end, and has not reported since */
  hasExited: boolean
}

export interface Second {
  /** end of the second */
  atMs: number
  /** every node that has ever reported */
  nodes: Map<string, NodeSecond>
  links: Map<string, LinkSecond>
  /** the links between services */
  dependencies: Map<string, DependencySecond>
  clients: ClientsSecond
  /** sets of voters; a decision needs a majority in each */
  quorums: string[][]
  /** voters and learners, or the nodes of all services */
  members: string[]
  /** when the members last changed, in ms since load start; null = never */
  changedMs: number | null
}

export function splitIntoSeconds(observed: Observed): Second[] {
  const count = Math.floor(observed.endMs / SECOND_MS)
  const reports = bySecond(observed.reports, count)
  const probes = bySecond(fromFirstAnswer(observed.probes), count)
  const words = bySecond(observed.lastWords, count)
  const changes = bySecond(observed.members, count)
  const clients = clientSeconds(observed.requests, count)
  const dependencies = dependencySeconds(observed, count, SECOND_MS)
  const { exits = [] } = observed
  const known = new Map<string, Known>()
  for (const report of observed.reports)
    if (report.atMs < 0) known.set(report.node, { report, probe: null, lastWords: null })
  let quorums = observed.voters.length > 0 ? [observed.voters] : []
  let members = observed.services?.flatMap(({ nodes }) => nodes) ?? [...observed.voters, ...observed.learners]
  let changedMs: number | null = null
  return Array.from({ length: count }, (_, index) => {
    for (const { atMs, voters, outgoing, learners } of changes[index]!) {
      quorums = outgoing.length > 0 ? [outgoing, voters] : [voters]
      members = [...new Set([...voters, ...outgoing, ...learners])]
      changedMs = atMs
    }
    const second: Second = {
      atMs: (index + 1) * SECOND_MS,
      nodes: new Map(),
      links: new Map(),
      dependencies: dependencies[index]!,
      clients: clients[index]!,
      quorums,
      members,
      changedMs,
    }
    const reporting = new Set([...known.keys(), ...reports[index]!.map(({ node }) => node)])
    for (const node of [...reporting].sort()) {
      const own = reports[index]!.filter((report) => report.node === node)
      const before = known.get(node) ?? null
      const now = nodeSecond(
        node,
        own,
        probes[index]!.filter((probe) => probe.node === node),
        before,
      )
      const lastWords =
        words[index]!.findLast((one) => one.node === node)?.text ?? (now.isNewBoot ? null : (before?.lastWords ?? null))
      const reportedMs = (own.at(-1) ?? before!.report).atMs
      const hasExited = exits.some((exit) => exit.node === node && exit.atMs >= reportedMs && exit.atMs < second.atMs)
      second.nodes.set(node, { ...now, lastWords, hasExited })
      known.set(node, { report: own.at(-1) ?? before!.report, probe: now.direct ?? before?.probe ?? null, lastWords })
      for (const link of linkSeconds(node, own, before?.report ?? null)) {
        const name = linkName(link.from, link.to)
        second.links.set(name, { ...link, ...second.links.get(name) })
      }
    }
    return second
  })
}

/** The latest information about a node before a second. */
interface Known {
  report: ObservedNodeReport
  probe: Probe | null
  lastWords: string | null
}

/** Leaves out the probes of a node until it has answered one. Some nodes of a system don't serve clients at all. */
function fromFirstAnswer(probes: readonly Probe[]): Probe[] {
  const answered = new Set<string>()
  return probes.filter(({ node, answeredMs }) => (answeredMs === null ? answered.has(node) : answered.add(node)))
}

/** Groups records by second. Those before load start are left out. */
function bySecond<T extends { atMs: number }>(all: readonly T[], count: number): T[][] {
  const found = Array.from({ length: count }, (): T[] => [])
  for (const one of all) found[Math.floor(one.atMs / SECOND_MS)]?.push(one)
  return found
}

function nodeSecond(
  node: string,
  own: readonly ObservedNodeReport[],
  probes: readonly Probe[],
  before: Known | null,
): Omit<NodeSecond, 'lastWords' | 'hasExited'> {
  const last = own.at(-1)
  const direct = worst(probes, 'straight')
  const isNewBoot = last !== undefined && before !== null && last.boot !== before.report.boot
  const added = (counter: 'fsyncs' | 'fsyncMsSum'): number =>
    last === undefined ? 0 : (last[counter] ?? 0) - (isNewBoot ? 0 : (before?.report[counter] ?? 0))
  const [fsyncs, fsyncMsSum] = [added('fsyncs'), added('fsyncMsSum')]
  return {
    node,
    direct,
    client: worst(probes, 'client'),
    cores: coresBetween(before?.probe ?? null, direct),
    reports: own.length,
    isNewBoot,
    leads: last?.role === 'leader',
    term: (last ?? before?.report)?.term ?? 0,
    commit: (last ?? before?.report)?.commit ?? 0,
    loopLagMs: largest(own.map(({ loopLagMsMax = 0 }) => loopLagMsMax)),
    fsyncMsMax: largest(own.map(({ fsyncMsMax = 0 }) => fsyncMsMax)),
    fsyncMsMean: fsyncs > 0 ? fsyncMsSum / fsyncs : null,
    fsyncPendingMs: largest(own.map(({ fsyncPendingMs = 0 }) => fsyncPendingMs)),
  }
}

function worst(probes: readonly Probe[], way: Probe['way']): Probe | null {
  const own = probes.filter((probe) => probe.way === way)
  return (
    own.find(({ answeredMs }) => answeredMs === null) ??
    own.toSorted((a, b) => b.answeredMs! - a.answeredMs!)[0] ??
    null
  )
}

/** Returns null after a restart, because the counter starts at zero again. */
function coresBetween(before: Probe | null, now: Probe | null): number | null {
  if (!before || !now || before.cpuMs === null || now.cpuMs === null || now.cpuMs < before.cpuMs) return null
  const sinceMs = now.atMs - before.atMs
  return sinceMs > 0 ? (now.cpuMs - before.cpuMs) / sinceMs : null
}

const largest = (values: readonly number[]): number => values.reduce((most, value) => Math.max(most, value), 0)

/** The clients' requests in one second. */
export interface ClientsSecond {
  /** requests that were due in this second */
  due: number
  /** good answers in this second */
  good: number
  errors: number
  /** requests that settled in this second or have been unanswered for more than a second */
  judged: number
  /** those of `judged` that were not good */
  bad: number
  /** requests at the end of the second that were due but had not settled */
  waiting: number
  /** those of `waiting` that were not even sent, because they need a connection */
  unsent: number
  /** latency of the requests that settled in this second */
  p50Ms: number | null
  p99Ms: number | null
  /** attempts per request */
  attempts: number | null
  /** by the node that answered: the writes that settled in this second, and those of them that it acknowledged */
  writes: Map<string, { all: number; ok: number }>
}

const OVERDUE_MS = 1_000

export function clientSeconds(requests: Iterable<ObservedRequest>, count: number): ClientsSecond[] {
  const settled = Array.from({ length: count }, (): Settled => ({
    latenciesMs: [],
    good: 0,
    errors: 0,
    attempts: 0,
    writes: new Map(),
  }))
  const tallies = Array.from({ length: count }, () => ({ due: 0, waiting: 0, unsent: 0, overdue: 0 }))
  const secondOf = (ms: number): number => Math.floor(ms / SECOND_MS)
  for (const request of requests) {
    const { dueMs, sentMs, settledMs, isUntimed, isGood, isError, attempts, writtenTo } = request
    const answers = settled[secondOf(settledMs)]
    if (answers) {
      answers.latenciesMs.push(isUntimed ? Infinity : settledMs - dueMs)
      answers.good += Number(isGood)
      answers.errors += Number(isError)
      answers.attempts += attempts
      if (writtenTo !== null) {
        const { all, ok } = answers.writes.get(writtenTo) ?? { all: 0, ok: 0 }
        answers.writes.set(writtenTo, { all: all + 1, ok: ok + Number(!isError) })
      }
    }
    const first = tallies[secondOf(dueMs)]
    if (first) first.due++
    for (const [index, tally] of tallies.slice(secondOf(dueMs), secondOf(settledMs)).entries()) {
      const endMs = (secondOf(dueMs) + index + 1) * SECOND_MS
      tally.waiting++
      if (sentMs >= endMs) tally.unsent++
      if (endMs - dueMs > OVERDUE_MS) tally.overdue++
    }
  }
  return tallies.map(({ overdue, ...tally }, index) => ({ ...tally, ...answersOf(settled[index]!, overdue) }))
}

/** The requests that settled in one second. */
interface Settled {
  latenciesMs: number[]
  good: number
  errors: number
  attempts: number
  writes: ClientsSecond['writes']
}

function answersOf(
  { latenciesMs, good, errors, attempts, writes }: Settled,
  overdue: number,
): Omit<ClientsSecond, 'due' | 'waiting' | 'unsent'> {
  const latencies = ascending(latenciesMs)
  return {
    good,
    errors,
    writes,
    judged: latencies.length + overdue,
    bad: latencies.length - good + overdue,
    p50Ms: finite(quantile(latencies, 0.5)),
    p99Ms: finite(quantile(latencies, 0.99)),
    attempts: latencies.length === 0 ? null : attempts / latencies.length,
  }
}

/** The directed link `from->to` in one second. Every link carries a message ten times a second. */
export interface LinkSecond {
  from: string
  to: string
  /** longest time for which `to` had received nothing from `from`; absent = `to` didn't report */
  silentMs?: number
  /** lengths of the silences that ended in this second; absent = `to` didn't report */
  silences?: number[]
  /** as measured by `from`; absent = no round trip completed */
  roundTrip?: { medianMs: number; minMs: number; maxMs: number }
}

/** Shorter silences are normal on a busy machine. */
const SILENCE_MS = 250

/** The clients' path to a node is named like a link: `client->n1`. */
const CLIENT_PATH = 'client->'
export const clientPath = (node: string): string => CLIENT_PATH + node
export const isClientPath = (link: string): boolean => link.startsWith(CLIENT_PATH)

/** Names for what concerns all clients, or the whole machine, instead of a node or link. */
export const CLIENTS = 'clients'
export const MACHINE = 'machine'

/**
 * Returns the links about which a node reports: from each peer (silences) and to each peer (round trips).
 *
 * @param before its last report before this second
 */
export function linkSeconds(
  node: string,
  own: readonly ObservedNodeReport[],
  before: ObservedNodeReport | null,
): LinkSecond[] {
  const peers = Map.groupBy(
    own.flatMap(({ links }) => links),
    ({ peer }) => peer,
  )
  return [...peers].flatMap(([peer, links]) => [
    heardFrom(
      peer,
      node,
      links,
      before?.links.find((link) => link.peer === peer),
    ),
    sentTo(node, peer, links),
  ])
}

function heardFrom(from: string, to: string, links: readonly LinkReport[], before: LinkReport | undefined): LinkSecond {
  const silentMs = links.flatMap((link) => link.silentMs ?? [])
  if (silentMs.length === 0) return { from, to }
  const grown = [before?.silentMs ?? 0, ...silentMs]
  const silences = grown.filter((ms, index) => ms >= SILENCE_MS && (grown[index + 1] ?? ms) < ms)
  return { from, to, silentMs: Math.max(...silentMs), silences }
}

function sentTo(from: string, to: string, links: readonly LinkReport[]): LinkSecond {
  const trips = links.flatMap(({ readings }) => readings ?? [])
  if (trips.length === 0) return { from, to }
  const roundTrip = {
    medianMs: median(trips.map(({ medianMs }) => medianMs))!,
    minMs: Math.min(...trips.map(({ minMs }) => minMs)),
    maxMs: Math.max(...trips.map(({ maxMs }) => maxMs)),
  }
  return { from, to, roundTrip }
}
