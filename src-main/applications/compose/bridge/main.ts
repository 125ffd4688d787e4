/** The bridge: the process on the host that connects the ambassadors in the container engine with the lab's links. */
import { Engine } from '../../../lab/containers/engine'
import type { GateState } from '../../../tap/relay/gate'
import { forwarderProcess } from '../../../tap/relay/protocol'
import { stateUnder } from '../../../tap/messages'
import { AddressBook, addressesOf } from './addresses'
import type { BridgeConfig, BridgeOrder, BridgeReport } from './messages'
import { ConnectionCounts } from './seen'
import { BridgedService } from './service'

const { config, report, onOrder, ready } = forwarderProcess<BridgeConfig, BridgeReport>()
const engine = await Engine.at(config.engine)
const addresses = new AddressBook(({ id }) => addressesOf(engine, id), config.containers)
const routes = new Map<string, GateState>()
const traffic = { addresses, routes, seen: new ConnectionCounts(report) }
const services = config.services.map((service) => new BridgedService(service, traffic, report))
const named = (name: string): BridgedService | undefined => services.find((service) => service.config.name === name)

onOrder(carryOut)
await Promise.all(services.map((service) => service.connect(engine, config.token)))
ready(() => Math.max(0, ...services.map((service) => service.takeStallMs())))

function carryOut(order: BridgeOrder): Promise<unknown> {
  switch (order.type) {
    case 'effects':
      routes.set(order.proxy, stateUnder(order.effects))
      return Promise.all(services.map((service) => service.update()))
    case 'node':
      return Promise.all(services.map((service) => service.processChanged(order.node, order.isStarted)))
    case 'container':
      return containerChanged(order.node, order.isRunning)
    case 'port':
      return named(order.service)!.addPort(order.port)
    case 'look-up':
      return named(order.service)!.lookUp(order)
    case 'absence':
      return named(order.service)!.setAbsence(order.absence)
  }
}

async function containerChanged(node: string, isRunning: boolean): Promise<void> {
  const container = config.containers.find((one) => one.node === node)!
  const service = named(container.service)
  if (!isRunning) {
    addresses.exited(container)
    return service?.containerExited(node)
  }
  const address = await addresses.started(container)
  if (address !== undefined) await service?.containerStarted(node, address)
}
