/** Sorts the nodes and links of a fault by service, and finds the pods of each. */
import { message } from '@shared/languages/message'
import { isText, type Text } from '@shared/languages/text'
import type { Link } from '@shared/plan/faults/shapes'
import type { PlanNode, Target } from '@shared/plan/plan'
import { isRole } from '@shared/plan/targets/roles'
import { settled } from '@shared/plan/targets/same'
import { serviceOf } from '@shared/plan/topology/services'
import { byLabels, byNames, type Draw, MemberPods, type PodSelector, someOf } from './pods'
import { type DeployedService, isDeployedCluster, type KubernetesTarget } from './target'

const say = message.exporting.chaosMesh

/** Some or all replicas of one service. */
export interface Replicas {
  service: DeployedService
  /** ids or roles, sorted */
  nodes: string[]
  /** the fault is meant for the whole service, however many pods it has */
  isAll: boolean
  /** a text says why no selector describes them */
  selected: PodSelector | Text
  /** how the selected pods may differ from the nodes */
  changed: Text[]
}

/** One direction of the data between two services. */
export interface ServiceLink {
  from: Replicas
  to: Replicas
  /** true if the fault connects each of `from` with each of `to` */
  isComplete: boolean
}

/** The pods of one fault. */
export class FaultPods {
  readonly services: readonly DeployedService[]
  /** null = no service is a cluster */
  readonly members: MemberPods | null

  constructor(
    { services }: KubernetesTarget,
    private readonly nodes: readonly PlanNode[],
    private readonly target: Target,
    private readonly draw: Draw,
  ) {
    const cluster = services.find(isDeployedCluster)
    this.services = services
    this.members = cluster
      ? new MemberPods(
          cluster,
          nodes.filter(({ id }) => cluster.nodes.includes(id)),
          draw,
        )
      : null
  }

  /** Whether all of these nodes are in the cluster. Its pods are then selected by the target as it is written. */
  areMembers(names: readonly string[]): boolean {
    return this.members !== null && names.every((name) => isDeployedCluster(this.deployed(name)))
  }

  /** @param names the nodes that were drawn for the target */
  ofTarget(names: readonly string[]): Pick<Replicas, 'service' | 'selected' | 'changed'>[] {
    if (!this.areMembers(names)) return this.byService(names)
    const selected = this.members!.of(this.target) ?? say.noSelector
    return [{ service: this.services.find(isDeployedCluster)!, selected, changed: [] }]
  }

  byService(names: readonly string[]): Replicas[] {
    return [...Map.groupBy(names, (name) => this.deployed(name)).values()].map((own) => this.replicas(own))
  }

  /** Groups the links that lead from one service to another, and leaves out those within a service. */
  serviceLinks(links: readonly Link[]): ServiceLink[] {
    const outer = links.filter((link) => !this.isInner(link))
    const groups = Map.groupBy(outer, ({ from, to }) => `${this.deployed(from).name}->${this.deployed(to).name}`)
    return [...groups.values()].map((own) => {
      const [from, to] = [this.replicas(own.map((link) => link.from)), this.replicas(own.map((link) => link.to))]
      return { from, to, isComplete: own.length === from.nodes.length * to.nodes.length }
    })
  }

  isInner({ from, to }: Link): boolean {
    return this.deployed(from) === this.deployed(to)
  }

  /** @param names of one service */
  private replicas(names: readonly string[]): Replicas {
    const nodes = [...new Set(names)].sort()
    const service = this.deployed(nodes[0]!)
    const running = this.nodes.filter(({ id, spare }) => !spare && service.nodes.includes(id))
    const hasAll = nodes.every(isRole) ? nodes.length === running.length : running.every(({ id }) => nodes.includes(id))
    const isAll = hasAll && !nodes.some((node) => this.isHitByChance(node))
    const selected = this.selectorOf(service, nodes, isAll)
    return {
      service,
      nodes,
      isAll,
      selected,
      changed: isPickedByMesh({ selected }) ? [say.drawsPods(service.name)] : [],
    }
  }

  /** Whether a target like `any` or `1 of all` has drawn a node. It stands for one pod, even as the only replica. */
  private isHitByChance(node: string): boolean {
    const target = settled(this.target)
    if (!this.draw.nodes.includes(node)) return false
    if (target.kind !== 'set') return target.kind === 'any'
    return target.parts.some(({ take, others }) => take !== null && others.includes(node))
  }

  private selectorOf(service: DeployedService, nodes: readonly string[], isAll: boolean): PodSelector | Text {
    const { name, namespace, labels, pods } = service
    if (labels === null) return say.noPods(name)
    const all = byLabels(namespace, labels)
    if (isAll) return all
    if (nodes.some((node) => !service.nodes.includes(node) && !isRole(node))) return say.noSelector
    if (isDeployedCluster(service)) return this.members!.ofNodes(nodes) ?? say.noSelector
    if (pods !== null)
      return byNames(
        namespace,
        nodes.map((id) => pods[id]!),
      )
    // Chaos Mesh would draw other pods than for the earlier fault.
    return this.target.kind === 'same' ? say.namePods(name) : someOf(all, nodes.length)
  }

  /** A name that only a run can resolve, such as `same#1`, belongs to the cluster. */
  private deployed(name: string): DeployedService {
    return serviceOf(this, name) ?? this.services.find(({ hasPeers }) => hasPeers)!
  }
}

/** Whether Chaos Mesh picks the pods, so that two objects may act on different ones. */
export const isPickedByMesh = ({ selected }: Pick<Replicas, 'selected'>): boolean =>
  !isText(selected) && selected.mode === 'fixed'
