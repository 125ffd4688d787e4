/** The relay process: owns the addresses of links, in front of their proxies. Its second thread runs this too. */
import { isMainThread } from 'node:worker_threads'
import { platform } from '../../lab/platform'
import { Holder, holdPorts } from './holder'
import { forwarderProcess, type LinkOrder, type RelayConfig, type RelayReport } from './protocol'
import { RelayedPort } from './relayed-port'
import type { TapOrder } from '../messages'
import { Tap } from '../tap'

if (!isMainThread) await holdPorts()

const { config, report, onOrder, ready } = forwarderProcess<RelayConfig, RelayReport>()
const holder = platform.canHangConnections ? new Holder(new URL(import.meta.url)) : null
const lostPort = (port: number): void => report({ type: 'lost-port', port })
const ports = new Map(
  Object.entries(config.relayed).map(([proxy, pair]) => [proxy, new RelayedPort(pair, { holder, lostPort })]),
)
const tap = new Tap(holder, { report, lostPort })
onOrder<LinkOrder | TapOrder>((order) =>
  order.type === 'link' ? ports.get(order.proxy)!.set(order.state) : tap.carryOut(order),
)
await Promise.all([holder?.started, tap.configure(config.tap), ...[...ports.values()].map((port) => port.set('clear'))])
ready()
