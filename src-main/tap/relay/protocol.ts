/** The protocol between the engine and the processes that carry connections: relay, link process and router. */
import { LoopLag } from '../../load/loop-lag'
import type { TapConfig, TapReport } from '../messages'

/** Environment variable that holds the configuration of such a process, as JSON. */
export const FORWARDER_CONFIG_ENV = 'FAULTLINE_LINKS'

/**
 * What happens to a new connection on a link or client path, from the mildest to the strictest. `affected`: it opens,
 * and meets a toxic. `dropping`: it gets no answer.
 */
export const LINK_STATES = ['clear', 'affected', 'refusing', 'dropping'] as const
export type LinkState = (typeof LINK_STATES)[number]

/** engine → process: a proxy has a new state */
export interface LinkOrder {
  type: 'link'
  proxy: string
  state: LinkState
}

export type ForwarderReport =
  | { type: 'ready' }
  /** the longest time since the last report for which the process held up a connection or its data */
  | { type: 'stall'; ms: number }
  | { type: 'done'; order: number; failure: null }

/** By the name of a proxy: the address of its link, and the port of the proxy itself. */
export type RelayedPorts = Record<string, { port: number; proxy: number }>

export interface RelayConfig {
  /** of a cluster */
  relayed: RelayedPorts
  /** of services */
  tap: TapConfig
}

/** `lost-port`: another program has taken the port of a link while it refused connections */
export type RelayReport = TapReport | { type: 'lost-port'; port: number }

export const STALLS_EVERY_MS = 200

/** The process's end of the protocol. Reads the configuration, and makes the process exit when the engine does. */
export function forwarderProcess<Config, Report extends object = never>() {
  const config = JSON.parse(process.env[FORWARDER_CONFIG_ENV] ?? 'null') as Config | null
  if (config === null || !process.send) {
    process.stderr.write(`This process is started by the engine. It needs an IPC channel and ${FORWARDER_CONFIG_ENV}\n`)
    process.exit(2)
  }
  process.on('disconnect', () => process.exit(0))
  const report = (message: Report | ForwarderReport): void => {
    if (process.connected) process.send!(message, undefined, undefined, () => undefined) // a closed channel ends this process
  }

  /** Carries out the engine's orders, and confirms those that have a number. A failure ends this process. */
  function onOrder<Order = LinkOrder>(carryOut: (order: Order) => unknown): void {
    process.on('message', async (message: Order & { order?: number }) => {
      await carryOut(message)
      if (message.order !== undefined) report({ type: 'done', order: message.order, failure: null })
    })
  }

  /**
   * Tells the engine that all servers listen, and begins to report stalls.
   *
   * @param takeWaitMs returns the longest wait of a connection since the last call, if connections can wait
   */
  function ready(takeWaitMs: () => number = () => 0): void {
    const lag = new LoopLag()
    lag.start()
    setInterval(() => report({ type: 'stall', ms: Math.max(lag.takeMsMax(), takeWaitMs()) }), STALLS_EVERY_MS)
    report({ type: 'ready' })
  }
  return { config, report, onOrder, ready }
}
