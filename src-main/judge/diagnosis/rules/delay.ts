/** Delays on links: latency, jitter, and narrow links that delay whatever carries the log. */
import { message } from '@shared/languages/message'
import { linkName } from '@shared/vocabulary/links'
import { isHealthy, linksBetweenHealthy, type Rule, type RuleContext, type Sign } from '../rule'
import { clientPath, type LinkSecond, type Second } from '../seconds'

const TIMES_BASELINE = 3
const MORE_MS = 10

/** Round trips take at least 3 × baseline and 10 ms more, on certain links between healthy nodes. */
export const latency: Rule = {
  cause: 'latency',
  detect: (context) => [...peerLinks(context), ...clientPaths(context)],
}

const SPREAD = 1

/** As for latency, but the slowest round trips take more than twice the median: (p99 − p50) / p50 > 1. */
export const jitter: Rule = {
  cause: 'jitter',
  needs: ['event-loop'], // a busy machine looks the same on a link
  detect(context) {
    const { baseline } = context
    return linksBetweenHealthy(context).flatMap(({ from, to, roundTrip }): Sign[] => {
      const about = linkName(from, to)
      if (!roundTrip || context.isExplained(about) || !isSlowAtBothEnds(from, to, 'slowest', context)) return []
      const { medianMs, maxMs } = roundTrip
      if ((maxMs - medianMs) / medianMs <= SPREAD) return []
      const evidence = [
        {
          what: message.evidence.slowestTrip(about),
          value: maxMs,
          usual: baseline.of(`slowest ${about}`),
          unit: 'ms' as const,
        },
        {
          what: message.evidence.medianTrip(about),
          value: medianMs,
          usual: baseline.of(`trip ${about}`),
          unit: 'ms' as const,
        },
      ]
      return [{ about, evidence }]
    })
  },
}

/** Without a baseline, nothing counts as slow. */
const isSlow = (ms: number, baselineMs: number | null): boolean =>
  baselineMs !== null && ms >= TIMES_BASELINE * baselineMs && ms >= baselineMs + MORE_MS

/** Both ends measure the same round trip. If it is slow for only one of them, the delay is in that node's process. */
function isSlowAtBothEnds(
  from: string,
  to: string,
  what: 'trip' | 'slowest',
  { second, baseline }: RuleContext,
): boolean {
  return [linkName(from, to), linkName(to, from)].every((link) => {
    const trip = second.links.get(link)?.roundTrip
    return trip !== undefined && isSlow(what === 'trip' ? trip.medianMs : trip.maxMs, baseline.of(`${what} ${link}`))
  })
}

/** Without event loops, nothing shows a busy machine. It seldom delays every round trip, so the fastest must be slow. */
function peerLinks(context: RuleContext): Sign[] {
  const { baseline, signals } = context
  return linksBetweenHealthy(context).flatMap(({ from, to, roundTrip }): Sign[] => {
    const about = linkName(from, to)
    if (!roundTrip || context.isExplained(about) || !isSlowAtBothEnds(from, to, 'trip', context)) return []
    if (!signals.includes('event-loop') && !isSlow(roundTrip.minMs, baseline.of(`trip ${about}`))) return []
    return [
      {
        about,
        evidence: [
          {
            what: message.evidence.trip(about),
            value: roundTrip.medianMs,
            usual: baseline.of(`trip ${about}`),
            unit: 'ms',
          },
        ],
      },
    ]
  })
}

/**
 * Compares the probe over the clients' path with the direct ones. The delay must be longer than any direct answer, and
 * it must show in every second. On a busy machine, slow answers come and go, and occur on all paths.
 */
function clientPaths({ second, baseline, isExplained }: RuleContext): Sign[] {
  const healthy = [...second.nodes.values()].filter((node) => isHealthy(node) && !isExplained(node.node))
  const slowestDirectMs = Math.max(0, ...healthy.map(({ direct }) => direct?.answeredMs ?? 0))
  return healthy.flatMap(({ node, client, direct }): Sign[] => {
    const about = clientPath(node)
    if (client?.answeredMs == null || direct?.answeredMs == null || isExplained(about)) return []
    const longerMs = client.answeredMs - slowestDirectMs
    if (longerMs < MORE_MS || !isSlow(client.answeredMs, baseline.of(`probe ${about}`))) return []
    const evidence = [
      {
        what: message.evidence.overClientPath(node),
        value: client.answeredMs,
        usual: baseline.of(`probe ${about}`),
        unit: 'ms' as const,
      },
      {
        what: message.evidence.overDirect(node),
        value: direct.answeredMs,
        usual: baseline.of(`probe ${node}`),
        unit: 'ms' as const,
      },
    ]
    return [{ about, isContinuous: true, evidence }]
  })
}

/** The slowest round trip of a second, compared with the fastest. */
const VARIES = 2
/** The median of a second, compared with that of the previous one. */
const GROWS = 1.2

/**
 * A narrow link delays large messages. The log travels only between the leader and each other node, and all other links
 * carry small messages. So the cause is a narrow link if
 *
 * - round trips with the leader are slow, and they vary or grow; or the leader's heartbeats wait behind the log; and
 * - the same follower's links with the other nodes are normal.
 *
 * This rule comes before `flapping` and `partition`, because delayed messages look like lost ones.
 */
export const bandwidth: Rule = {
  cause: 'bandwidth',
  needs: ['raft'],
  detect(context) {
    const links = linksBetweenHealthy(context)
    return links
      .filter((link) => isNarrow(link, links, context))
      .map((link): Sign => {
        const about = linkName(link.from, link.to)
        const slowest = {
          what: message.evidence.slowestLogTrip(about),
          value: slowestMs(link, context),
          usual: context.baseline.of(`slowest ${about}`),
          unit: 'ms' as const,
        }
        const others = othersOf(link, links, context).map(({ roundTrip }) => roundTrip!.maxMs)
        const compared = {
          what: message.evidence.slowestOtherTrip(followerOf(link, context)),
          value: Math.max(...others),
          usual: null,
          unit: 'ms' as const,
        }
        return { about, evidence: [slowest, compared] }
      })
  },
}

function isNarrow(link: LinkSecond, links: readonly LinkSecond[], context: RuleContext): boolean {
  if (!carriesLog(link, context) || context.isExplained(linkName(link.from, link.to))) return false
  if (!(hasSlowTrips(link, context) && variesOrGrows(link, context)) && !isQueued(link, context)) return false
  const others = othersOf(link, links, context)
  return others.length > 0 && others.every((other) => !hasSlowTrips(other, context) && !isSilent(other, context))
}

/** Returns the links of the same follower that don't carry the log. */
function othersOf(link: LinkSecond, links: readonly LinkSecond[], context: RuleContext): LinkSecond[] {
  const follower = followerOf(link, context)
  return links.filter(
    (other) =>
      other.roundTrip !== undefined && [other.from, other.to].includes(follower) && !carriesLog(other, context),
  )
}

const hasSlowTrips = ({ from, to }: LinkSecond, context: RuleContext): boolean =>
  isSlowAtBothEnds(from, to, 'slowest', context)

function variesOrGrows({ from, to, roundTrip }: LinkSecond, { before }: RuleContext): boolean {
  if (!roundTrip) return false
  const { minMs, medianMs, maxMs } = roundTrip
  const lastMs = before.at(-1)?.links.get(linkName(from, to))?.roundTrip?.medianMs
  return maxMs >= VARIES * minMs || (lastMs !== undefined && medianMs >= GROWS * lastMs)
}

/**
 * Returns whether the leader's messages are queued on this link: the follower hasn't received anything for an election
 * timeout, but its own messages reach the leader, and old messages arrive late.
 */
export function isQueued(link: LinkSecond, context: RuleContext): boolean {
  const back = context.second.links.get(linkName(link.to, link.from))
  const arriveLate = slowestMs(link, context) > context.silenceMs
  return (
    arriveLate &&
    carriesLog(link, context) &&
    hasLed(link.from, context) &&
    isSilent(link, context) &&
    back !== undefined &&
    !isSilent(back, context)
  )
}

const RECENT_S = 3

/**
 * A leader that loses its majority steps down and is elected again, and sends its log in between. So the last seconds
 * count too.
 */
const recent = ({ before, second }: RuleContext): Second[] => [...before.slice(-RECENT_S), second]
const hasLed = (node: string, context: RuleContext): boolean =>
  recent(context).some(({ nodes }) => nodes.get(node)?.leads)

const carriesLog = ({ from, to }: LinkSecond, context: RuleContext): boolean =>
  hasLed(from, context) !== hasLed(to, context)
const followerOf = ({ from, to }: LinkSecond, context: RuleContext): string => (hasLed(from, context) ? to : from)
const isSilent = ({ silentMs = 0 }: LinkSecond, { silenceMs }: RuleContext): boolean => silentMs > silenceMs

/** Returns the slowest recent round trip, measured by either end. */
function slowestMs({ from, to }: LinkSecond, context: RuleContext): number {
  const both = recent(context).flatMap(({ links }) => [links.get(linkName(from, to)), links.get(linkName(to, from))])
  return Math.max(0, ...both.map((link) => link?.roundTrip?.maxMs ?? 0))
}
