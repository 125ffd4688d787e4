/**
 * Parses targets that are expressions: `followers`, `n1 or n2`, `leader and not n3`, `2 of followers`,
 * `1 of (followers and zone(b))`.
 * Which nodes match may depend on the leader, but their number must not, because a dry run lists as many nodes as the
 * run.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { setWords } from '../../services/names'
import type { PlanService } from '../../services/service'
import type { PlanNode, Target, TargetPart } from '../plan'
import type { FieldReading } from '../../yaml/field'
import { nearestNode, nearestWord } from '../../yaml/nearest'
import { independentNodes } from '../topology/services'
import { learnersOf, membersOf, votersOf } from './outage'

type NodeSet = Extract<Target, { kind: 'set' }>

/** Returns how many nodes an expression selects. This is the same for every leader. */
export function sizeOfSet({ parts }: NodeSet, voters: readonly string[]): number {
  const isVoter = (id: string): boolean => voters.includes(id)
  const sizes = parts.map((part) => {
    if (part.take !== null) return part.take
    if (!isByRole(part, voters)) return part.others.length
    return (part.leading.length > 0 ? 1 : voters.length - 1) + part.others.filter((id) => !isVoter(id)).length
  })
  return sizes.reduce((sum, size) => sum + size, 0)
}

/** Whether the nodes that match depend on the leader. */
export function isByRole({ leading, others }: TargetPart, voters: readonly string[]): boolean {
  return voters.some((id) => leading.includes(id) !== others.includes(id))
}

/** @param services the name of each stands for its replicas */
export function parseNodeSet(
  text: string,
  nodes: readonly PlanNode[],
  services: readonly PlanService[] = [],
): FieldReading<Target> {
  const parser = new Parser(text, nodes, services)
  const terms = parser.whole()
  if (parser.problem) return { ok: false, ...parser.problem }
  const voters = votersOf(nodes)
  const plain = terms.filter(({ take }) => take === null)
  const parts = [...(plain.length > 0 ? [merged(plain, nodes)] : []), ...terms.filter(({ take }) => take !== null)]
  const wrong = wrongWith(text, parts, voters)
  if (wrong) return { ok: false, ...wrong, suggestion: wrong.suggestion ?? unionMeant(text, nodes, services) }
  return { ok: true, value: { text, kind: 'set', isByRole: parts.some((part) => isByRole(part, voters)), parts } }
}

/** `n1 and n2` are the nodes that are both, so there are none. People mean `n1 or n2`. */
function unionMeant(text: string, nodes: readonly PlanNode[], services: readonly PlanService[]): string | null {
  const union = text.replace(/\band\b/g, 'or')
  return union !== text && parseNodeSet(union, nodes, services).ok ? union : null
}

interface Wrong {
  message: Message
  suggestion: string | null
}

function wrongWith(text: string, parts: readonly TargetPart[], voters: readonly string[]): Wrong | null {
  const isVoter = (id: string): boolean => voters.includes(id)
  const byRole = parts.filter((part) => isByRole(part, voters))
  if (parts.some(({ leading, others }) => leading.length + others.length === 0))
    return { message: message.planValues.target.noNode(text), suggestion: null }
  if (byRole.length > 0 && parts.some((part) => !byRole.includes(part) && part.others.some(isVoter))) {
    return {
      message: message.planValues.target.mixesRoles(text),
      suggestion: null,
    }
  }
  for (const [index, part] of parts.entries()) {
    const twice = parts
      .slice(0, index)
      .some((other) => meets(other.leading, part.leading) || meets(other.others, part.others))
    if (twice) return { message: message.planValues.target.sameNodeTwice(text), suggestion: null }
  }
  for (const part of byRole) {
    const [followers, learners] = [part.others.filter(isVoter), part.others.filter((id) => !isVoter(id))]
    const isLeaderOnly = followers.length === 0 && (part.leading.length === voters.length || learners.length === 0)
    const isAllFollowers = part.leading.length === 0 && followers.length === voters.length
    if (part.take === null && !isLeaderOnly && !isAllFollowers) {
      return {
        message: message.planValues.target.countDepends(text),
        suggestion: part.leading.length === 0 ? `1 of (${text})` : null,
      }
    }
    if (part.take !== null && part.leading.length > 0)
      return {
        message: message.planValues.target.leaderUncertain(text),
        suggestion: `leader or ${part.take} of followers`,
      }
  }
  for (const part of parts) {
    const followers = part.others.filter(isVoter)
    const most = byRole.includes(part)
      ? Math.min(followers.length, voters.length - 1) + part.others.length - followers.length
      : part.others.length
    if (part.take !== null && (part.take < 1 || part.take > most))
      return { message: message.planValues.target.atMost(text, most), suggestion: null }
  }
  return null
}

const meets = (a: readonly string[], b: readonly string[]): boolean => a.some((id) => b.includes(id))

function merged(parts: readonly TargetPart[], nodes: readonly PlanNode[]): TargetPart {
  return combined(nodes, null, (id, leads) =>
    parts.some(({ leading, others }) => (leads ? leading : others).includes(id)),
  )
}

/** Tests each node twice: as the leader, if it can lead, and as a node that doesn't lead. */
function combined(
  nodes: readonly PlanNode[],
  take: number | null,
  matches: (id: string, leads: boolean) => boolean,
): TargetPart {
  const voters = votersOf(nodes)
  return {
    take,
    leading: voters.filter((id) => matches(id, true)),
    others: nodes.map(({ id }) => id).filter((id) => matches(id, false)),
  }
}

/** Precedence from lowest to highest: `or` and commas, `and`, then `not` and `N of`. */
class Parser {
  problem: Wrong | null = null
  private readonly tokens: string[]
  /** what `all` selects: the members of a cluster, and the running replicas of other services */
  private readonly all: string[]
  private at = 0

  constructor(
    private readonly text: string,
    private readonly nodes: readonly PlanNode[],
    private readonly services: readonly PlanService[],
  ) {
    const independent = independentNodes({ services })
    const running = nodes.flatMap(({ id, spare }) => (!spare && independent.includes(id) ? id : []))
    this.all = [...new Set([...membersOf(nodes), ...running])]
    this.tokens = text.match(/[A-Za-z_]\w*|\d+|\S/g) ?? []
  }

  whole(): TargetPart[] {
    const terms = this.union()
    if (this.at < this.tokens.length) this.fails(message.planValues.target.unexpected(this.text, this.tokens[this.at]!))
    return terms
  }

  private union(): TargetPart[] {
    const terms = this.intersection()
    while (this.takes('or') || this.takes(',')) terms.push(...this.intersection())
    return terms
  }

  private intersection(): TargetPart[] {
    let terms = this.unary()
    while (this.takes('and')) {
      const [left, right] = [this.plain(terms), this.plain(this.unary())]
      terms = [this.where((id, leads) => is(left, id, leads) && is(right, id, leads))]
    }
    return terms
  }

  private unary(): TargetPart[] {
    const next = this.tokens[this.at] ?? ''
    if (this.takes('not')) {
      const inner = this.plain(this.unary())
      return [this.where((id, leads) => this.all.includes(id) && !is(inner, id, leads))]
    }
    if (!/^\d+$/.test(next)) return this.primary()
    this.at++
    if (!this.takes('of'))
      return this.fails(message.planValues.target.ofMissing(this.text, next), `${next} of followers`)
    return [{ ...this.plain(this.unary()), take: Number(next) }]
  }

  private primary(): TargetPart[] {
    if (this.takes('(')) {
      const inner = this.union()
      return this.takes(')') ? inner : this.fails(message.planValues.target.unclosed(this.text))
    }
    const word = this.tokens[this.at++]
    const [voters, learners] = [votersOf(this.nodes), learnersOf(this.nodes)]
    switch (word) {
      case undefined:
        return this.fails(message.planValues.target.incomplete(this.text))
      case 'leader':
        return [this.where((_id, leads) => leads)]
      case 'follower':
        return [{ ...this.where((id, leads) => !leads && voters.includes(id)), take: 1 }]
      case 'followers':
        return [this.where((id, leads) => !leads && voters.includes(id))]
      case 'voters':
        return [this.where((id) => voters.includes(id))]
      case 'learners':
        return [this.where((id) => learners.includes(id))]
      case 'any':
        return [{ ...this.where((id) => this.all.includes(id)), take: 1 }]
      case 'all':
        return [this.where((id) => this.all.includes(id))]
      case 'zone':
        return this.zone()
      default:
        return this.node(word)
    }
  }

  private zone(): TargetPart[] {
    const zones = [...new Set(this.nodes.flatMap(({ zone }) => zone ?? []))]
    const [open, name = '', close] = this.tokens.slice(this.at, this.at + 3)
    if (open !== '(' || close !== ')')
      return this.fails(message.planValues.target.zoneForm(this.text), zones[0] ? `zone(${zones[0]})` : null)
    this.at += 3
    if (!zones.includes(name)) {
      const near = nearestWord(name, zones)
      return this.fails(message.planValues.target.noZone(name, zones), near && `zone(${near})`)
    }
    return [this.where((id) => this.nodes.some((node) => node.id === id && node.zone === name))]
  }

  private node(word: string): TargetPart[] {
    const ids = this.nodes.map(({ id }) => id)
    if (ids.includes(word)) return [this.where((id) => id === word)]
    const service = this.services.find(({ name }) => name === word)
    if (service) return [this.where((id) => service.nodes.includes(id) && this.all.includes(id))]
    if (word === 'minority' || word === 'majority')
      return this.fails(message.planValues.target.alone(this.text, word), word)
    return this.fails(
      message.planValues.target.unknownNode(word, ids),
      nearestNode(word, [...this.services.map(({ name }) => name), ...ids, ...setWords]),
    )
  }

  private where(matches: (id: string, leads: boolean) => boolean): TargetPart {
    return combined(this.nodes, null, matches)
  }

  /** Operands of `and`, `not` and `of` can't contain an `N of`. */
  private plain(terms: readonly TargetPart[]): TargetPart {
    if (terms.some(({ take }) => take !== null)) this.fails(message.planValues.target.onlyOr(this.text))
    return merged(terms, this.nodes)
  }

  private takes(token: string): boolean {
    if (this.tokens[this.at] !== token) return false
    this.at++
    return true
  }

  /** Keeps the first problem and skips the rest of the text. */
  private fails(message: Message, suggestion: string | null = null): TargetPart[] {
    this.problem ??= { message, suggestion }
    this.at = this.tokens.length
    return []
  }
}

const is = ({ leading, others }: TargetPart, id: string, leads: boolean): boolean =>
  (leads ? leading : others).includes(id)
