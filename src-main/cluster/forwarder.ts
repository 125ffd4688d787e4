/** Starts and ends a process of the lab that carries connections of the cluster, and passes on what it reports. */
import type { ChildProcess } from 'node:child_process'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { logTail } from '../lab/processes/logs'
import { exited, firstMessage, order } from '../lab/processes/processes'
import { FORWARDER_CONFIG_ENV, type ForwarderReport, type LinkOrder } from '../tap/relay/protocol'
import type { ClusterContext } from './system'

const READY_WITHIN_MS = 30_000
const GONE_WITHIN_MS = 3_000
const { names, process: say } = message.lab

export class Forwarder<Report extends { type: string } = never> {
  /** null = not started */
  child: ChildProcess | null = null
  private isClosing = false

  /** @param entry the script of the process */
  constructor(
    protected readonly cluster: ClusterContext,
    private readonly entry: 'links' | 'router' | 'relay' | 'bridge' | 'https',
  ) {}

  /** @throws FaultlineError if the process does not start */
  async launch(config: object, onReport?: (report: Report) => void): Promise<void> {
    const { lab } = this.cluster
    const [name, logFile] = [names[this.entry], lab.logFile(this.entry)]
    const child = lab.launch(this.entry, this.entry, { [FORWARDER_CONFIG_ENV]: config })
    this.child = child.setMaxListeners(0) // each order listens for its answer
    child.on('message', (received) => {
      const report = received as ForwarderReport
      if (report.type === 'stall') this.cluster.stalled(this.entry, report.ms)
      else if (report.type !== 'ready' && report.type !== 'done') onReport?.(report)
    })
    child.on('exit', (code, signal) => {
      if (!this.isClosing)
        this.cluster.broken(message.grammar.labelled(say.exited(name, code, signal), logTail(logFile)))
    })
    const ready = await firstMessage<ForwarderReport>(child, ({ type }) => type === 'ready', READY_WITHIN_MS)
    if (ready === null)
      throw new FaultlineError('missing', message.grammar.labelled(say.notStarted(name), logTail(logFile)))
  }

  /** Resolves when the process has carried out an order. @throws FaultlineError `instrument` */
  async order<Order extends object = LinkOrder>(what: Order): Promise<void> {
    if (this.child && !this.isClosing) await order(this.child, what, names[this.entry])
  }

  /** Returns the pid by name. */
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
