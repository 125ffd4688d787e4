/** Starts the process that gives each link between nodes its own proxy, and keeps what it reports about them. */
import type { ChildProcess } from 'node:child_process'
import { FaultlineError } from '@shared/failure'
import type { LinkSample } from '@shared/run/event'
import type { ClusterContext } from '../../cluster/system'
import { logTail } from '../../processes/logs'
import { exited, firstMessage } from '../../processes/processes'
import { type LinkedNode, LINKS_CONFIG_ENV, type LinksConfig, type LinksReport } from './protocol'

const READY_WITHIN_MS = 5_000
const GONE_WITHIN_MS = 3_000
const NAMES = { links: 'link process', router: 'router' }

export class LinkProcess {
  /** null = not started */
  child: ChildProcess | null = null
  private links: Record<string, LinkSample[]> = {}
  private isClosing = false

  /** @param entry the script of the process */
  constructor(
    private readonly cluster: ClusterContext,
    private readonly entry: keyof typeof NAMES,
  ) {}

  /**
   * @param onReport receives what is not about the state of the links.
   * @throws FaultlineError if the process does not start
   */
  async start(nodes: LinkedNode[], onReport: (report: LinksReport) => void): Promise<void> {
    const { lab, clock, mesh, settings } = this.cluster
    const config: LinksConfig = {
      token: lab.token,
      nodesDir: lab.nodesDir,
      originNs: clock.originNs,
      reportEveryMs: settings.reportEveryMs,
      nodes,
      dial: Object.fromEntries(mesh.proxyPorts),
    }
    const [name, logFile] = [NAMES[this.entry], lab.logFile(this.entry)]
    const child = lab.launch(this.entry, this.entry, { [LINKS_CONFIG_ENV]: config })
    this.child = child
    child.on('message', (message) => {
      const report = message as LinksReport
      if (report.type === 'links') this.links = report.links
      else onReport(report)
    })
    child.on('exit', (code, signal) => {
      if (!this.isClosing)
        this.cluster.broken(`the ${name} exited unexpectedly (code ${code}, signal ${signal}): ${logTail(logFile)}`)
    })
    const ready = await firstMessage<LinksReport>(child, ({ type }) => type === 'ready', READY_WITHIN_MS)
    if (ready === null) throw new FaultlineError('missing', `the ${name} did not start: ${logTail(logFile)}`)
  }

  /** Returns the last report about the links from a node. */
  linksOf(node: string): LinkSample[] {
    return this.links[node] ?? []
  }

  /** Returns the pid by name, as `System.processes` does. */
  processes(): Record<string, number | null> {
    return { [this.entry]: this.child?.pid ?? null }
  }

  /** Returns the name of the process if it is still running. */
  async close(): Promise<string[]> {
    this.isClosing = true
    if (!this.child) return []
    this.child.kill('SIGKILL')
    return (await exited(this.child, GONE_WITHIN_MS)) ? [] : [this.entry]
  }
}
