/** The relay process: owns the addresses of links on which new connections can hang. Its second thread runs this too. */
import { isMainThread } from 'node:worker_threads'
import { Holder, holdPorts } from './holder'
import { forwarderProcess, type RelayConfig } from './protocol'
import { RelayedPort } from './relayed-port'

if (!isMainThread) await holdPorts()

const { config, onOrder, ready } = forwarderProcess<RelayConfig>()
const holder = new Holder(new URL(import.meta.url))
const ports = new Map(Object.entries(config).map(([proxy, pair]) => [proxy, new RelayedPort(pair, holder)]))
onOrder(({ proxy, state }) => ports.get(proxy)!.set(state))
await Promise.all([holder.started, ...[...ports.values()].map((port) => port.set('clear'))])
ready()
