/**
 * Keeps the containers of the lab's copy from reaching anything outside but the allowed hosts, and finds what it has stopped.
 * The engine's internal networks do the stopping, so nothing gets out if the resolver or a relay fails.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { composeAllowing } from '@shared/descriptions/compose/choice'
import { openNetworksOf, planRelays, withEgress } from '@shared/descriptions/compose/egress'
import {
  ALL_HOSTS,
  allowedHosts,
  isAllowed,
  type OutsideHost,
  outsideHostsOf,
  ownNamesOf,
} from '@shared/descriptions/compose/outside-hosts'
import type { ResolvedProject } from '@shared/descriptions/compose/resolved'
import { type Description, servicesAndSteps } from '@shared/descriptions/description'
import { type Host, hostText, isAddress } from '@shared/descriptions/texts/hosts'
import { visible } from '@shared/visible'
import type { Engine } from '../../../lab/containers/engine'
import { isAtLeast } from '../../../setup/environment.mjs'
import { withoutSecrets } from '../../../lab/processes/logs'
import type { ProxyFinding } from '../../third-parties/findings'
import type { UserProject } from '../user-project'
import { Helper, type HelperSetting } from './helper'

const say = message.egress

const FINDINGS_MAX = 20
/** With this option, Docker gives this computer no address on the network. Podman needs that address for its DNS. */
const NO_GATEWAY = { 'com.docker.network.bridge.inhibit_ipv4': 'true' }

export interface EgressListener {
  /** gets each pair of a service and a host once */
  stopped(finding: ProxyFinding): void
  broken(what: Message): void
}

interface EgressSetting {
  engine: Engine
  description: Description
  user: Pick<UserProject, 'project' | 'keys'>
  /** the name of the lab's project */
  name: string
  labels: Record<string, string>
  /** Returns the key of the service whose container has this address; null = none has. Never rejects. */
  keyAt(address: string): Promise<string | null>
}

interface Stop {
  service: string
  host: string
  what: Message
}

const keyOf = ({ service, host }: Omit<Stop, 'what'>): string => `${service} ${host}`

export class Egress {
  readonly findings: ProxyFinding[] = []
  /** null = all */
  private readonly allowed: Host[] | null
  private readonly helpers: Helper[] = []
  /** by service and host */
  private readonly stopped = new Map<string, Stop>()
  /** the services that have tried an address outside */
  private readonly triedBy = new Set<string>()
  private isClosed = false

  constructor(
    private readonly setting: EgressSetting,
    private readonly listener?: EgressListener,
  ) {
    this.allowed = allowedHosts(setting.description.compose!.allow)
  }

  /** What each network of the lab's project needs, in the form of the engine's API. */
  get network(): { isInternal: boolean; options: Record<string, string> } {
    const isInternal = this.allowed !== null
    return { isInternal, options: isInternal && this.setting.engine.name === 'Docker' ? NO_GATEWAY : {} }
  }

  /**
   * Starts the relays and the resolver. Returns the user's project with their addresses.
   * @param created the names of the lab's networks, by their keys in the user's project
   */
  async open(created: Record<string, string>): Promise<ResolvedProject> {
    const { engine, user, name, labels } = this.setting
    const { project, keys } = user
    if (this.allowed === null) return project
    const open = keys.flatMap((key) => openNetworksOf(project, key))
    const networks = Object.fromEntries(open.map((key) => [key, created[key]!]))
    if (open.length === 0) return project
    const plans = planRelays(project, keys, this.allowed)
    const NetworkMode = `0-${name}-outside`
    if (plans.length > 0) await engine.call('POST', '/networks/create', { body: { Name: NetworkMode, Labels: labels } })
    const starts = plans.map(async ({ name: host, ports, lookup }) => {
      const hostConfig = { NetworkMode, ...lookup }
      return [host, (await this.start({ role: 'relay', host, ports }, { networks, hostConfig })).addresses] as const
    })
    await Promise.allSettled(starts) // none may be created after the cleanup
    const relays = Object.fromEntries(await Promise.all(starts))
    const resolver = this.seesLookups ? (await this.startResolver(networks, relays)).addresses : null
    for (const host of this.unseen.filter(({ isBare }) => !isBare)) this.found(this.writtenStop(host))
    return withEgress(project, { resolver, relays })
  }

  /** Resolves when the resolver and the relays serve. @throws FaultlineError */
  async ready(): Promise<void> {
    await Promise.all(this.helpers.map((helper) => helper.ready()))
  }

  /** Returns all that was stopped so far and how to allow it, for the error of a start; null = nothing was. */
  summary(): Message | null {
    // A container that has exited can't show whether it has tried an address.
    const written = this.unseen.filter(({ name }) => isAddress(name)).map((host) => this.writtenStop(host))
    const all = [...new Map([...written.map((one) => [keyOf(one), one] as const), ...this.stopped]).values()]
    if (all.length === 0) return null
    const remedy = this.remedyFor(all.map(({ host }) => host))
    return message.grammar.sentences([...all.map(({ what }) => what), remedy])
  }

  /** Takes the news that a container has tried some address outside. If its service names any, these are reported instead. */
  triedAddress(service: string): void {
    if (this.triedBy.has(service)) return
    this.triedBy.add(service)
    for (const host of this.unseen)
      if (isAddress(host.name) && this.serviceOf(host.key) === service) this.found(this.writtenStop(host))
    const isNamed = [...this.stopped.values()].some(
      (one) => one.service === service && isAddress(one.host.replace(/:\d+$/, '')),
    )
    const isKeptInside = this.keptInside.some((key) => this.serviceOf(key) === service)
    if (isKeptInside && !isNamed) this.found({ service, host: ALL_HOSTS, what: say.triedAddress(service) })
  }

  close(): void {
    this.isClosed = true
    for (const helper of this.helpers) helper.end()
  }

  /** the names of the project's services, and of those that only the description has */
  private get ownNames(): string[] {
    const { user, description } = this.setting
    return [...ownNamesOf(user.project), ...servicesAndSteps(description).map(({ name }) => name)]
  }

  /** the keys of the services that would reach outside without the lab */
  private get keptInside(): string[] {
    const { project, keys } = this.setting.user
    return this.allowed === null ? [] : keys.filter((key) => openNetworksOf(project, key).length > 0)
  }

  /** Podman's DNS passes no name on from an internal network. Neither did Docker's between moby/moby#47538 and #47821. */
  private get seesLookups(): boolean {
    const { name, version } = this.setting.engine
    return name === 'Docker' && (!isAtLeast(version, '25.0.4') || isAtLeast(version, '26.1.3'))
  }

  private startResolver(networks: Record<string, string>, relays: Record<string, object>): Promise<Helper> {
    const { user, keyAt } = this.setting
    const order = {
      role: 'resolver' as const,
      relays: Object.fromEntries(Object.entries(relays).map(([host, at]) => [host, Object.values(at)])),
      own: this.ownNames,
      searched: user.keys.flatMap((key) => (user.project.services[key]!['dns_search'] ?? []) as string[]),
    }
    const onStopped = async (name: string, from: string): Promise<void> => {
      const [service, host] = [this.serviceOf(await keyAt(from)), visible(withoutSecrets(name))]
      this.found({ service, host, what: say.stopped(service, host) })
    }
    return this.start(order, { networks, onStopped })
  }

  private async start(
    order: Parameters<typeof Helper.start>[0],
    own: Pick<HelperSetting, 'networks' | 'hostConfig' | 'onStopped'>,
  ): Promise<Helper> {
    const { engine, labels } = this.setting
    const onLost = (): void => void (this.isClosed || this.listener?.broken(say.helperEnded))
    const helper = await Helper.start(order, { engine, labels, onLost, ...own })
    this.helpers.push(helper)
    return helper
  }

  /**
   * The resolver doesn't see a call to an address, or to another port of an allowed host. These are the ones that the project
   * names. A bare address may be a version or a netmask, so it counts only if its container tries one.
   */
  private get unseen(): OutsideHost[] {
    return outsideHostsOf(this.setting.user.project, this.keptInside).filter((host) => {
      const hasRelay = isAllowed({ name: host.name, port: null }, this.allowed)
      const isUnseen = isAddress(host.name) || hasRelay || !this.seesLookups
      return isUnseen && !isAllowed(host, this.allowed) && !this.ownNames.includes(host.name)
    })
  }

  private writtenStop(host: OutsideHost): Stop {
    const [service, text] = [this.serviceOf(host.key), visible(withoutSecrets(hostText(host)))]
    return { service, host: text, what: say.unreachable(service, text, visible(host.place)) }
  }

  private serviceOf(key: string | null): string {
    const { description } = this.setting
    const service = servicesAndSteps(description).find(({ composed }) => key !== null && composed!.key === key)
    return service?.name ?? description.name
  }

  private found({ service, host, what }: Stop): void {
    const key = keyOf({ service, host })
    if (this.isClosed || this.stopped.has(key) || this.stopped.size >= FINDINGS_MAX) return
    this.stopped.set(key, { service, host, what })
    const finding = { service, what, remedy: this.remedyFor([host]) }
    this.findings.push(finding)
    this.listener?.stopped(finding)
  }

  /** A name that begins with `_` is that of an SRV record, which no relay serves. */
  private remedyFor(hosts: readonly string[]): Message {
    const { description } = this.setting
    const distinct = [...new Set(hosts)].filter((host) => host !== ALL_HOSTS)
    if (distinct.some((host) => host.startsWith('_')))
      return say.allow(distinct.length, composeAllowing(description, [ALL_HOSTS]))
    if (distinct.length === 0) return say.allowAddress(composeAllowing(description, [ALL_HOSTS]))
    return say.allow(distinct.length, composeAllowing(description, distinct))
  }
}
