/** Derives from a description of services what the lab has to connect. */
import { linksBetween } from '@shared/plan/faults/shapes'
import { callLinks, memberLinks } from '@shared/plan/topology/services'
import {
  type Description,
  isContainer,
  namedRequestsOf,
  type Service,
  type ServiceCall,
  servicesOf,
} from '@shared/descriptions/description'
import { getsHttpsProxy } from '@shared/descriptions/sections/origins'
import { portFor } from '@shared/descriptions/texts/callers'
import { addressName } from '@shared/descriptions/texts/contexts'
import type { PlanService } from '@shared/services/service'
import type { WantedAddress, Wiring } from '../../cluster/mesh'

/** Names the address at which the router passes on a connection that a caller has opened to a member's public port. */
export const routedAddress = (from: string, member: string): string => addressName(from, member, '*')

export function wiringOf(description: Description, services: readonly PlanService[]): Wiring {
  const planned = (name: string): PlanService => services.find((service) => service.name === name)!
  const asked = new Set(namedRequestsOf(description).map(({ to }) => to))

  function addressesOf(caller: Service, from: string, { to, port, each }: ServiceCall): WantedAddress[] {
    const { nodes, isLed, speaks } = planned(to)
    const link = caller.kind === 'step' ? null : `${caller.name}->${to}`
    const common = { link, speaks, from, followsLeader: false, port: null }
    const { description: called, composed, part } = description.services.find(({ name }) => name === to)!
    const own = portFor(from, called)
    const leadingTo = (portName: string): string => (portName === called.client.port ? (own ?? portName) : portName)
    // Only the main port of a container or a part is known to speak its protocol.
    const toPort = (portName: string) => ({
      ...common,
      portName: leadingTo(portName),
      speaks: (composed?.isContainer || part) && portName !== called.client.port ? ('tcp' as const) : speaks,
    })
    const further = isContainer(caller)
      ? Object.keys(composed!.ports).filter((name) => name !== called.client.port)
      : []
    return [
      { ...common, name: addressName(from, to), nodes, followsLeader: isLed, port, ...(own && { portName: own }) },
      ...further.map((portName) => ({ ...toPort(portName), name: addressName(from, to, portName), nodes })),
      ...nodes.flatMap((node) => [
        ...each.map((portName) => ({ ...toPort(portName), name: addressName(from, node, portName), nodes: [node] })),
        ...(isLed ? [{ ...common, name: routedAddress(from, node), nodes: [node], speaks: 'routed' as const }] : []),
      ]),
    ]
  }

  return {
    members: memberLinks({ services }),
    calls: [
      ...callLinks({ services }),
      ...description.steps.flatMap(({ name, calls }) =>
        calls.flatMap(({ to }) => linksBetween([name], planned(to).nodes)),
      ),
    ],
    steps: description.steps.map(({ name }) => name),
    entries: services.flatMap(({ name, nodes }) => (asked.has(name) ? nodes : [])),
    addresses: servicesOf(description).flatMap((caller) =>
      (caller.kind === 'step' ? [caller.name] : planned(caller.name).nodes).flatMap((from) =>
        caller.calls.flatMap((call) => addressesOf(caller, from, call)),
      ),
    ),
    proxied: servicesOf(description)
      .filter((caller) => getsHttpsProxy(caller, description.services))
      .flatMap(({ name, kind }) => (kind === 'step' ? [name] : planned(name).nodes)),
    fixed: Object.fromEntries(
      description.services.flatMap(({ name, at, port }) => {
        const address = at ?? (port === null ? null : { host: '127.0.0.1', port })
        return address ? [[name, { host: address.host, port: address.port, isOutside: at !== null }]] : []
      }),
    ),
  }
}
