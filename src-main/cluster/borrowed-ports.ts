/** The engine's connection to a process that holds fixed ports (`../tap/relay/held-ports.ts`), for the time of one run. */
import type { Socket } from 'node:net'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { PortHolder } from '../lab/janitor/port-holders'
import { dial } from '../lab/processes/sockets'
import { type HolderOrder, type HolderReport, lineOf, readLines } from '../tap/relay/held-ports'
import type { TapConfig, TapOrder, TapReport } from '../tap/messages'

const say = message.links.fixedPorts

const CONFIRMED_WITHIN_MS = 10_000

export interface BorrowerListener {
  report(report: TapReport): void
  stalled(ms: number): void
  broken(what: Text): void
}

export class BorrowedPorts {
  private readonly socket: Socket
  /** by order: is told whether it was confirmed */
  private readonly waiting = new Map<number, (isDone: boolean) => void>()
  private orders = 0
  private state: 'asking' | 'busy' | 'borrowed' | 'given-back' = 'asking'

  constructor(
    readonly holder: PortHolder,
    listener: BorrowerListener,
  ) {
    this.socket = dial(holder.control)
    readLines(this.socket, null, (line) => {
      const report = line as HolderReport | null
      if (report?.type === 'tapped') listener.report(report)
      else if (report?.type === 'stall') listener.stalled(report.ms)
      else if (report?.type === 'done') this.waiting.get(report.order)?.(true)
      else if (report?.type === 'busy') this.state = 'busy'
    })
    this.socket.on('close', () => {
      for (const settle of this.waiting.values()) settle(false)
      if (this.state === 'borrowed') listener.broken(say.holderEnded(holder.pid))
    })
  }

  /** @throws FaultlineError `missing` if the ports are not handed over */
  async borrow(config: TapConfig): Promise<void> {
    const { pid, token } = this.holder
    if (await this.isConfirmed({ type: 'borrow', order: 0, token, config })) this.state = 'borrowed'
    else if (this.state === 'busy') throw new FaultlineError('missing', say.inUseByRun(pid), say.waitForRun)
    else throw new FaultlineError('missing', say.notAnswering(pid), say.restartHolder)
  }

  /** Does nothing after the connection has closed, which ends all faults. @throws FaultlineError `instrument` */
  async order(order: TapOrder): Promise<void> {
    if (this.socket.destroyed || (await this.isConfirmed({ ...order, order: ++this.orders }))) return
    throw new FaultlineError('instrument', say.notAnswering(this.holder.pid))
  }

  giveBack(): void {
    this.state = 'given-back'
    this.socket.destroy()
  }

  private isConfirmed(order: HolderOrder): Promise<boolean> {
    return new Promise((resolve) => {
      const settle = (isDone: boolean): void => {
        clearTimeout(timer)
        this.waiting.delete(order.order)
        resolve(isDone)
      }
      const timer = setTimeout(settle, CONFIRMED_WITHIN_MS, false)
      this.waiting.set(order.order, settle)
      this.socket.write(lineOf(order))
    })
  }
}
