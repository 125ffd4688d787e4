/** Links that carry nothing: partitions and flapping links. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { endsOf, linkName } from '@shared/vocabulary/links'
import { isHealthy, linksBetweenHealthy, type Rule, type RuleContext, type Sign } from '../rule'
import { clientPath, isClientPath, type NodeSecond } from '../seconds'
import { isQueued } from './delay'

/** A link that is cut during a second still completes round trips before the cut. */
const MOST_OF_SECOND_MS = 700

/**
 * Both ends respond to direct probes, but one has received nothing from the other for longer than `silenceMs`.
 * If only one direction is silent, the partition is one-way. A client path is cut if only the probe over it fails.
 */
export const partition: Rule = {
  cause: 'partition',
  detect: (context) => [...peerLinks(context), ...clientPaths(context)],
  detail: describeCut,
}

function peerLinks(context: RuleContext): Sign[] {
  return linksBetweenHealthy(context).flatMap((link) => {
    const { from, to, silentMs = 0, roundTrip } = link
    const about = linkName(from, to)
    const isSilent = silentMs > context.silenceMs && (!roundTrip || silentMs >= MOST_OF_SECOND_MS)
    if (!isSilent || context.isExplained(about) || isQueued(link, context)) return []
    return [
      {
        about,
        evidence: [
          {
            what: message.evidence.silence(to, from),
            value: silentMs,
            usual: context.baseline.of(`silence ${about}`),
            unit: 'ms',
          },
        ],
      },
    ]
  })
}

function clientPaths({ second, isExplained, baseline }: RuleContext): Sign[] {
  return [...second.nodes.values()].flatMap((node) => {
    const { client, direct } = node
    if (!isHealthy(node) || client === null || client.answeredMs !== null || direct === null || isExplained(node.node))
      return []
    const what = message.evidence.onlyDirect(node.node)
    return [
      {
        about: clientPath(node.node),
        evidence: [{ what, value: direct.answeredMs, usual: baseline.of(`probe ${node.node}`), unit: 'ms' }],
      },
    ]
  })
}

const SILENCES_MIN = 3

/** The link was silent three times within 30 s. Each silence ended by itself, and both ends were healthy. */
export const flapping: Rule = {
  cause: 'flapping',
  detect(context) {
    return linksBetweenHealthy(context).flatMap((link): Sign[] => {
      const { from, to, silences = [] } = link
      if (silences.length === 0 || isQueued(link, context)) return []
      const long = [...context.before, context.second].flatMap((second, index, all) => {
        const areEndsHealthy = [from, to].every((id) =>
          [all[index - 1], second].every((one) => isHealthyOrUnknown(one?.nodes.get(id))),
        )
        return areEndsHealthy
          ? (second.links.get(linkName(from, to))?.silences ?? []).filter((ms) => ms > context.silenceMs)
          : []
      })
      if (long.length < SILENCES_MIN) return []
      const what = message.evidence.interruptions(from, to)
      return [
        { about: linkName(from, to), isProof: true, evidence: [{ what, value: long.length, usual: 0, unit: '' }] },
      ]
    })
  },
}

function isHealthyOrUnknown(node: NodeSecond | undefined): boolean {
  return node === undefined || isHealthy(node)
}

/**
 * Describes which nodes can still reach each other, such as "n3 is isolated".
 *
 * @param links the cut ones, directed
 */
function describeCut(links: readonly string[], members: readonly string[]): Message | null {
  const cut = new Set(links)
  const paths = links.filter(isClientPath)
  if (paths.length > 0) return paths.length === links.length ? message.evidence.cut.clients : null
  const oneWayLinks = links.filter((link) => !cut.has(reverse(link)))
  if (oneWayLinks.length === links.length) return message.evidence.cut.oneWay(describeOneWay(links, members))
  const reaches = (from: string, to: string): boolean => !cut.has(linkName(from, to)) && !cut.has(linkName(to, from))
  const groups = connectedGroups(members, reaches)
  if (groups.length > 1) return describeGroups(groups)
  const hubs = members.filter((node) => members.every((other) => other === node || reaches(node, other)))
  const isHub =
    hubs.length === 1 &&
    members.every((a) => hubs.includes(a) || members.every((b) => b === a || hubs.includes(b) || !reaches(a, b)))
  if (isHub && members.length > 2) return message.evidence.cut.hub(hubs[0]!)
  return message.evidence.cut.indirect
}

const reverse = (link: string): string => link.split('->').reverse().join('->')

function describeOneWay(links: readonly string[], members: readonly string[]): Message {
  const ends = links.map(endsOf)
  const deaf = members.find((node) => ends.length === members.length - 1 && ends.every(([, to]) => to === node))
  const mute = members.find((node) => ends.length === members.length - 1 && ends.every(([from]) => from === node))
  if (deaf !== undefined) return message.evidence.cut.deaf(deaf)
  if (mute !== undefined) return message.evidence.cut.mute(mute)
  return message.evidence.cut.otherDirection
}

function describeGroups(groups: readonly string[][]): Message {
  const [largest, ...others] = groups.toSorted((a, b) => b.length - a.length)
  if (others.length === 1 && others[0]!.length === 1) return message.evidence.cut.isolated(others[0]![0]!)
  return message.evidence.cut.separated(others, largest!)
}

/** Groups the nodes that can reach each other, also through others. */
function connectedGroups(members: readonly string[], reaches: (from: string, to: string) => boolean): string[][] {
  const left = new Set(members)
  const groups: string[][] = []
  for (const first of members) {
    if (!left.delete(first)) continue
    const group = [first]
    for (const node of group)
      for (const other of [...left]) if (reaches(node, other) && left.delete(other)) group.push(other)
    groups.push(group)
  }
  return groups
}
