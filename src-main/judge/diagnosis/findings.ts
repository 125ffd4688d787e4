/**
 * Combines the signs of a rule into findings.
 *
 * An episode holds the signs about one node or link that follow closely. It is confirmed when three of five seconds
 * agree, or when one sign is proof. Episodes of one cause that begin together become one finding: an isolated node has
 * many silent links.
 */
import type { Evidence, DiagnosisFinding } from '@shared/run/figures/diagnosis'
import { endsOf } from '@shared/vocabulary/links'
import type { Rule, Sign } from './rule'
import { CLIENTS, MACHINE, type Second, SECOND_MS } from './seconds'

/** A sign with the index of its second. */
interface SignAt {
  second: number
  sign: Sign
}

/** Consecutive signs of one rule about one node or link. `first`, `last` and `confirmed` are indexes of seconds. */
interface Episode {
  about: string
  first: number
  last: number
  /** null = there are too few signs to confirm it */
  confirmed: number | null
  signs: SignAt[]
}

/** Signs in this many seconds, out of the last `AGREE_OF`, confirm an episode. */
const AGREE = 3
const AGREE_OF = 5

/** @param signs of one rule about one node or link, in order of time */
export function episodesOf(about: string, signs: readonly SignAt[]): Episode[] {
  const groups: SignAt[][] = []
  for (const one of signs) {
    const group = groups.at(-1)
    if (group && one.second - group.at(-1)!.second <= AGREE_OF - AGREE + 1) group.push(one)
    else groups.push([one])
  }
  return groups.map((group) => {
    const confirmed = group.find((one) => isConfirmed(group, one))?.second ?? null
    return { about, first: group[0]!.second, last: group.at(-1)!.second, confirmed, signs: group }
  })
}

/** Returns whether the signs up to this one confirm the cause. */
function isConfirmed(signs: readonly SignAt[], { second, sign }: SignAt): boolean {
  const within = sign.isContinuous ? AGREE : AGREE_OF
  return (
    sign.isProof === true ||
    signs.filter((other) => other.second > second - within && other.second <= second).length >= AGREE
  )
}

/** A confirmed cause explains anomalies for two more seconds, while caches fill and connections return. */
const AFTER_S = 2

/** All signs that one rule has found so far, by the node or link they are about. */
export class SignLog {
  private readonly signs = new Map<string, SignAt[]>()
  /** index of the last second with any sign; −∞ = none */
  last = -Infinity

  add(second: number, sign: Sign): void {
    const own = this.signs.get(sign.about)
    if (own) own.push({ second, sign })
    else this.signs.set(sign.about, [{ second, sign }])
    this.last = second
  }

  /** Returns whether the signs explain an anomaly. In its own second, a single sign is enough. */
  explains(about: string, second: number): boolean {
    const own = this.signs.get(about) ?? []
    const last = own.at(-1)
    return (
      last !== undefined &&
      (last.second === second || (last.second >= second - AFTER_S && isConfirmed(own.slice(-AGREE_OF), last)))
    )
  }

  /** Returns whether there was a sign in this second or shortly before. */
  isNear(about: string, second: number): boolean {
    return (this.signs.get(about)?.at(-1)?.second ?? -Infinity) >= second - AFTER_S
  }

  entries(): [about: string, signs: SignAt[]][] {
    return [...this.signs]
  }
}

/** Episodes that begin within this time belong to one finding. */
const TOGETHER_S = 3
const EVIDENCE_MAX = 3

export function findingsOf(rule: Rule, episodes: readonly Episode[], all: readonly Second[]): DiagnosisFinding[] {
  const groups: Episode[][] = []
  for (const episode of episodes.filter(({ confirmed }) => confirmed !== null).toSorted((a, b) => a.first - b.first)) {
    const group = groups.find(([begun]) => episode.first - begun!.first <= TOGETHER_S)
    if (group) group.push(episode)
    else groups.push([episode])
  }
  for (const weak of episodes.filter(({ confirmed }) => confirmed === null))
    groups.find((group) => group.some((other) => supports(other, weak)))?.push(weak)
  return groups.map((group) => findingOf(rule, group, all))
}

/**
 * Returns whether a confirmed episode also confirms one with too few signs: two seconds of silence on the other links
 * of an isolated node, for example.
 */
function supports(confirmed: Episode, weak: Episode): boolean {
  const overlaps = confirmed.first <= weak.last && weak.first <= confirmed.last
  return (
    confirmed.confirmed !== null &&
    overlaps &&
    weak.signs.length > 1 &&
    [confirmed, weak].every(({ about }) => about.includes('->')) &&
    endsOf(confirmed.about).some((end) => endsOf(weak.about).includes(end))
  )
}

function findingOf(rule: Rule, group: readonly Episode[], all: readonly Second[]): DiagnosisFinding {
  const abouts = [...new Set(group.map(({ about }) => about))].sort()
  const links = abouts.filter((about) => about.includes('->'))
  const nodes = abouts.filter((about) => !about.includes('->') && about !== CLIENTS && about !== MACHINE)
  const first = Math.min(...group.map((episode) => episode.first))
  const last = Math.max(...group.map((episode) => episode.last))
  const secondsWithSign = new Set(group.flatMap(({ signs }) => signs.map(({ second }) => second)))
  const isRunning = (id: string): boolean => (all[first]!.nodes.get(id)?.reports ?? 0) > 0
  const detail = rule.detail?.(links, all[first]!.members.filter(isRunning)) ?? null
  return {
    cause: rule.cause,
    nodes,
    links,
    detail,
    fromMs: all[first]!.atMs - SECOND_MS,
    toMs: all[last]!.atMs,
    foundMs: all[Math.min(...group.flatMap(({ confirmed }) => confirmed ?? []))]!.atMs,
    agreement: secondsWithSign.size / (last - first + 1),
    evidence: strongest(group, all),
  }
}

/** Returns the strongest evidence: for each node or link that of its clearest second, then the clearest of all. */
function strongest(group: readonly Episode[], all: readonly Second[]): Evidence[] {
  const timed = ({ second, sign }: SignAt): Evidence[] =>
    sign.evidence.map((one) => ({ ...one, atMs: all[second]!.atMs }))
  const best = group.map(({ signs }) =>
    signs.map(timed).reduce((most, one) => (strength(one) > strength(most) ? one : most)),
  )
  return best
    .toSorted((a, b) => strength(b) - strength(a))
    .flat()
    .slice(0, EVIDENCE_MAX)
}

function strength([first]: readonly Evidence[]): number {
  return first?.value == null ? 0 : first.value / Math.max(first.usual ?? 1, 1e-3)
}
