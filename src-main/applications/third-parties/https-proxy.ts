/** The engine's side of the HTTPS proxy: starts its process, tells the callers about it, and keeps what it reports. */
import { join } from 'node:path'
import { originOf } from '@shared/descriptions/sections/origins'
import { addressText } from '@shared/descriptions/sections/addresses'
import type { Address, Description, Service } from '@shared/descriptions/description'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { addressName, contextOf } from '@shared/descriptions/texts/contexts'
import { Forwarder } from '../../cluster/forwarder'
import type { ClusterContext } from '../../cluster/system'
import type { CommandToRun } from '../nodes/commands'
import { type ProxyFinding, explainMiss, noteOf, unproxiedCallers } from './findings'
import type { ProxyConfig, ProxyReport } from './proxy-process'
import { rubyVariables } from './ruby'
import type { ConnectTarget } from './tunnels'
import { proxyVariables, trustVariables, withoutPlainProxy } from './variables'

export class HttpsProxy extends Forwarder<ProxyReport> {
  /** the calls that got to no link, or that can't get to one; each kind once */
  readonly findings: ProxyFinding[] = []
  private services: Service[] = []
  /** in PEM; null = no service stands in for a host */
  private authority: string | null = null

  constructor(cluster: ClusterContext) {
    super(cluster, 'https')
  }

  /** Starts no process if no service needs the proxy. @throws FaultlineError if the process does not start */
  async start(description: Description, contexts: readonly PlaceholderContext[]): Promise<void> {
    this.services = contexts.map(({ service }) => service!)
    for (const finding of unproxiedCallers(description)) this.found(finding)
    const callers = [...this.cluster.mesh.httpsProxies].map(([node, port]) => ({
      node,
      port,
      tunnels: this.tunnelsOf(node),
    }))
    if (callers.length === 0) return
    const config: ProxyConfig = { callers, standIns: this.services.flatMap(({ canned }) => canned?.host?.host ?? []) }
    await this.launch(config, (report) => {
      if (report.type === 'authority') this.authority = report.pem
      else this.found(explainMiss(report, contextOf(contexts, report.node).service!, this.services))
    })
  }

  /** Returns the variables that a command needs in addition to its own ones, or in their place. */
  variablesFor({ node, env, dir }: CommandToRun): Record<string, string> {
    const port = this.cluster.mesh.httpsProxies.get(node)
    if (port === undefined) return {}
    const own = { ...process.env, ...env }
    const hosts = this.services.flatMap((service) => originOf(service)?.host ?? [])
    const proxied = {
      ...withoutPlainProxy(process.env, env),
      ...proxyVariables(own, port, hosts),
      ...rubyVariables(own, join(this.cluster.lab.dir, 'ruby')),
    }
    if (this.authority === null) return proxied
    return {
      ...proxied,
      ...trustVariables({ ...own, ...proxied }, dir, this.authority, join(this.cluster.lab.dir, 'trust')),
    }
  }

  /** The addresses of the caller's links lead to themselves, for clients that send even those to the proxy. */
  private tunnelsOf(node: string): [string, ConnectTarget][] {
    const own = this.cluster.mesh.addresses.filter(({ from }) => from === node)
    const tunnel = (to: Pick<Address, 'host' | 'port'>, port: number, isStandIn = false): [string, ConnectTarget] => [
      addressText(to),
      { port, isStandIn },
    ]
    return [
      ...own.flatMap(({ port }) => ['127.0.0.1', 'localhost'].map((host) => tunnel({ host, port }, port))),
      ...this.services.flatMap((service) => {
        const [origin, link] = [originOf(service), own.find(({ name }) => name === addressName(node, service.name))]
        return origin && link ? [tunnel(origin, link.port, service.canned !== undefined)] : []
      }),
    ]
  }

  /** Replicas report the same. */
  private found(finding: ProxyFinding): void {
    if (this.findings.some(({ what }) => String(what) === String(finding.what))) return
    this.findings.push(finding)
    this.cluster.note('error', noteOf(finding))
  }
}
