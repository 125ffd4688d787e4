/** Starts the process that gives each link between nodes its own proxy, and keeps what it reports about them. */
import type { LinkSample } from '@shared/run/records/event'
import { Forwarder } from '../forwarder'
import type { LinkedNode, LinksConfig, LinksReport } from './protocol'

export class LinkProcess extends Forwarder<LinksReport> {
  private links: Record<string, LinkSample[]> = {}

  /**
   * @param onReport receives what is not about the state of the links.
   * @throws FaultlineError if the process does not start
   */
  start(
    nodes: LinkedNode[],
    onReport: (report: LinksReport) => void,
    callers: LinksConfig['callers'] = {},
  ): Promise<void> {
    const { lab, clock, mesh, settings } = this.cluster
    const config: LinksConfig = {
      token: lab.token,
      nodesDir: lab.nodesDir,
      originNs: clock.originNs,
      reportEveryMs: settings.reportEveryMs,
      nodes,
      dial: Object.fromEntries(mesh.proxyPorts),
      callers,
    }
    return this.launch(config, (report) => {
      if (report.type === 'links') this.links = report.links
      else onReport(report)
    })
  }

  /** Returns the last report about the links from a node. */
  linksOf(node: string): LinkSample[] {
    return this.links[node] ?? []
  }
}
