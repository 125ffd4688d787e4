/** Finds the pods that stand for the members of a cluster and the links among them, as selectors of Chaos Mesh. */
import { isDeepStrictEqual } from 'node:util'
import type { PlanNode, Target } from '@shared/plan/plan'
import { membersOf, votersOf } from '@shared/plan/targets/outage'
import { isRole, followerNumber } from '@shared/plan/targets/roles'
import { type DeployedCluster, LEADER_LABEL } from './target'

/** The part of a Chaos Mesh object that says on which pods it acts. */
export interface PodSelector {
  mode: 'one' | 'all' | 'fixed'
  value?: string
  selector: {
    namespaces?: string[]
    labelSelectors?: Record<string, string>
    expressionSelectors?: { key: string; operator: 'NotIn'; values: string[] }[]
    pods?: Record<string, string[]>
  }
}

export interface LinkSelector extends PodSelector {
  direction: 'to' | 'both'
  target: PodSelector
}

/** What a run would draw for one fault. */
export interface Draw {
  /** ids, or `follower#2` */
  nodes: readonly string[]
  /** the label that the task before the fault gives the drawn followers */
  label: string
}

export const DRAWN = 'drawn'

export const byLabels = (namespace: string, labelSelectors: Record<string, string>): PodSelector => ({
  mode: 'all',
  selector: { namespaces: [namespace], labelSelectors },
})

export const byNames = (namespace: string, pods: string[]): PodSelector => ({
  mode: 'all',
  selector: { pods: { [namespace]: pods } },
})

/** Lets Chaos Mesh draw some of the pods. */
export const someOf = (pods: PodSelector, count: number): PodSelector => ({
  ...pods,
  mode: 'fixed',
  value: String(count),
})

/** The members that one fault acts on. */
export class MemberPods {
  constructor(
    private readonly target: DeployedCluster,
    private readonly nodes: readonly PlanNode[],
    private readonly draw: Draw,
  ) {}

  /** @returns null for a target that no selector describes */
  of(target: Target): PodSelector | null {
    switch (target.kind) {
      case 'leader':
        return this.leader
      case 'follower':
        return { ...this.followers, mode: 'one' }
      case 'any':
        return this.named(this.draw.nodes)
      case 'all':
        return this.all
      case 'node':
        return this.named([target.node])
      case 'set':
        return target.parts.length === 1 ? this.ofPart(target.parts[0]!) : null
      default:
        return null
    }
  }

  /** @param names ids, or roles such as `follower#2` */
  ofNodes(names: readonly string[]): PodSelector | null {
    if (!names.some(isRole)) return this.named(names)
    if (!names.every(isRole)) return null
    const voters = votersOf(this.nodes).length
    if (names.includes('leader')) return names.length === voters ? this.all : names.length === 1 ? this.leader : null
    if (names.length === voters - 1) return this.followers
    const isLabelled = 'command' in this.target.leader && isDeepStrictEqual(names, this.draw.nodes)
    return isLabelled ? this.drawnFollowers : someOf(this.followers, names.length)
  }

  /** The links between a target and the nodes outside it, or those that it names. */
  linksOf(target: Target): LinkSelector | null {
    if (target.kind === 'link') {
      if (followerNumber(target.from) >= 0 || followerNumber(target.to) >= 0) return null
      const [from, to] = [this.end(target.from, target.to), this.end(target.to, target.from)]
      return { ...from, direction: target.both ? 'both' : 'to', target: to }
    }
    if (target.kind === 'links') return this.betweenGroups(target.links)
    const pods = this.of(target)
    if (pods === null) return null
    // A pod on both sides of a link keeps the rules of only one side. So the others must exclude a drawn follower.
    if (pods.mode !== 'all' && pods.selector.expressionSelectors && 'command' in this.target.leader) {
      const { selector } = this.all
      const others = [{ key: this.draw.label, operator: 'NotIn' as const, values: [DRAWN] }]
      return {
        ...this.drawnFollowers,
        direction: 'both',
        target: { mode: 'all', selector: { ...selector, expressionSelectors: others } },
      }
    }
    return { ...pods, direction: 'both', target: this.outside(target) }
  }

  /** Whether Chaos Mesh draws pods that are also at the other end of the links. */
  isAmongTargets({ mode, target }: LinkSelector): boolean {
    return mode !== 'all' && isDeepStrictEqual(target, this.all)
  }

  private get all(): PodSelector {
    return byLabels(this.target.namespace, this.target.labels)
  }

  private get drawnFollowers(): PodSelector {
    return byLabels(this.target.namespace, { ...this.target.labels, [this.draw.label]: DRAWN })
  }

  private get leaderLabels(): Record<string, string> {
    const { leader } = this.target
    return 'labels' in leader ? leader.labels : { [LEADER_LABEL.key]: LEADER_LABEL.value }
  }

  private get leader(): PodSelector {
    const { labels, namespace } = this.target
    return { mode: 'one', selector: { namespaces: [namespace], labelSelectors: { ...labels, ...this.leaderLabels } } }
  }

  private get followers(): PodSelector {
    const others = Object.entries(this.leaderLabels)
    return {
      mode: 'all',
      selector: {
        ...this.all.selector,
        expressionSelectors: others.map(([key, value]) => ({ key, operator: 'NotIn', values: [value] })),
      },
    }
  }

  private named(ids: readonly string[]): PodSelector {
    return byNames(
      this.target.namespace,
      ids.map((id) => this.target.pods[id]!),
    )
  }

  private ofPart({ take, leading, others }: Extract<Target, { kind: 'set' }>['parts'][number]): PodSelector | null {
    const voters = votersOf(this.nodes)
    const isStatic =
      leading.length === others.filter((id) => voters.includes(id)).length && leading.every((id) => others.includes(id))
    const isFollowers =
      leading.length === 0 && others.length === voters.length && voters.every((id) => others.includes(id))
    if (isStatic && take === null) return this.named(others)
    if (isStatic && !this.draw.nodes.some(isRole)) return this.named(this.draw.nodes)
    const found = isStatic
      ? this.named(others)
      : isFollowers
        ? this.followers
        : others.length === 0
          ? this.leader
          : null
    return found && take !== null ? someOf(found, take) : found
  }

  /** The pods that a target's links lead to. A pod that Chaos Mesh draws has no complement, so all pods stand for it. */
  private outside(target: Target): PodSelector {
    const { mode, selector } = this.of(target)!
    if (selector.expressionSelectors) return mode === 'all' ? this.leader : this.all
    const named = selector.pods?.[this.target.namespace]
    if (named === undefined) return mode === 'all' ? this.all : this.followers
    if (mode !== 'all') return this.all
    return this.named(membersOf(this.nodes).filter((id) => !named.includes(this.target.pods[id]!)))
  }

  private end(name: string, other: string): PodSelector {
    if (name === 'leader') return this.leader
    if (name !== '*') return this.named([name])
    return other === 'leader' ? this.followers : this.named(membersOf(this.nodes).filter((id) => id !== other))
  }

  /** Several links fit into one object if they connect each node of one group with each of another. */
  private betweenGroups(links: readonly { from: string; to: string }[]): LinkSelector | null {
    if (links.length === 0) return null
    const has = (from: string, to: string): boolean => links.some((link) => link.from === from && link.to === to)
    const start = links[0]!.from
    const sinks = this.nodes.map(({ id }) => id).filter((id) => has(start, id))
    const sources = this.nodes.map(({ id }) => id).filter((id) => has(id, sinks[0]!))
    const isComplete = sources.every((from) => sinks.every((to) => has(from, to)))
    const back = links.filter(({ from, to }) => sinks.includes(from) && sources.includes(to)).length
    const pairs = sources.length * sinks.length
    if (!isComplete || (links.length !== pairs && (links.length !== 2 * pairs || back !== pairs))) return null
    return { ...this.named(sources), direction: links.length === pairs ? 'to' : 'both', target: this.named(sinks) }
  }
}
