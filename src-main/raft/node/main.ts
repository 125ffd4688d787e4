/** Entry point of a node process. It reads its configuration from the environment and reports over the IPC channel. */
import { Failpoints, holdBallast, stallLoop } from './failpoints'
import { NODE_CONFIG_ENV, NODE_EXIT, type NodeCommand } from './protocol'
import { clocksOf } from './clocks'
import { parseNodeConfig } from './config'
import { describe, Reports } from './reports'
import { realHost } from './host'
import { NodeLog, writeOut, writeOutNow } from './log'
import { Node } from './node'

/** After this time the process exits even if some answers are not sent. */
const STOP_MS = 1_500
/** How long to wait for the engine to read a fatal report. */
const FAREWELL_MS = 200

const reports = new Reports()
let isEnding = false
let node: Node | null = null
let failpoints: Failpoints | null = null
let log: NodeLog | null = null

function fail(code: number, message: string): void {
  if (isEnding) return
  isEnding = true
  node?.halt()
  log?.line('error', 'fatal', { code, message })
  log?.flushNow()
  if (log === null) process.stderr.write(`${message}\n`)
  setTimeout(() => process.exit(code), FAREWELL_MS)
  reports.send({ type: 'fatal', atNs: node?.nowNs() ?? 0, message }, () => process.exit(code))
}

function stop(): void {
  if (isEnding) return
  isEnding = true
  setTimeout(() => process.exit(NODE_EXIT.stopped), STOP_MS)
  void (node?.stop() ?? Promise.resolve())
    .catch((error: unknown) => process.stderr.write(`error while stopping: ${String(error)}\n`))
    .finally(() => {
      log?.line('info', 'stopped')
      log?.flushNow()
      process.exit(NODE_EXIT.stopped)
    })
}

process.on('uncaughtException', (error) => fail(NODE_EXIT.bug, `node process: ${describe(error)}`))
process.on('unhandledRejection', (error) => fail(NODE_EXIT.bug, `node process: ${describe(error)}`))
process.on('SIGTERM', stop)
process.on('SIGINT', stop)
process.on('disconnect', stop)
process.on('message', (command: NodeCommand) => {
  if (command?.type === 'stop') return stop()
  if (command?.type === 'failpoint') {
    const failure =
      failpoints === null ? 'the node is not configured yet' : failpoints.set(command.id, command.failpoint)
    return reports.send({ type: 'failpoint-answer', order: command.order, failure })
  }
  const text = `ignored an unknown command: ${JSON.stringify(command)}`
  reports.send({ type: 'event', event: { atNs: node?.nowNs() ?? 0, kind: 'note', level: 'warning', text } })
})

const config = parseNodeConfig(process.env[NODE_CONFIG_ENV])
if (typeof config === 'string') {
  fail(NODE_EXIT.config, config)
} else {
  delete process.env[NODE_CONFIG_ENV] // it contains the token
  const host = realHost(BigInt(config.originNs))
  failpoints = new Failpoints(config.failpoints, host)
  stallLoop(failpoints)
  holdBallast(failpoints)
  const clocks = clocksOf(host.clock, failpoints)
  log = new NodeLog({
    node: config.id,
    nowNs: clocks.truth.nowNs,
    wallMs: clocks.wallMs,
    write: writeOut,
    writeNow: writeOutNow,
  })
  node = new Node(config, failpoints, reports, log, clocks, host, fail)
  await node.start()
}
