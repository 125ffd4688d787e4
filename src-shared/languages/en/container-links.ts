/** The links of containers: their ambassadors, and the fault `unresolvable`. */
import { listed } from './grammar'

export const containerLinks = {
  standInExited: (service: string, code: number) =>
    `Faultline’s ambassador for ${service}, the container that passes on its connections, exited with code ${code}`,
  standInLost: (service: string) =>
    `Faultline lost its connection to the ambassador for ${service}, the container that passes on its connections. Check that the container engine is still running`,
  unknownLink: (from: string, to: string, port: number) =>
    `${from} connected to ${to} on port ${port}. The plan doesn’t have that link, so no fault on links reached it.`,
  linkStored: 'Faultline has added it to what it knows of the project: run the plan again.',
  linkNotStored: (from: string, to: string) =>
    `Faultline could not store it for later plans. In a description, add ${to} to the calls of ${from}.`,
  betweenReplicas: (service: string, port: number) =>
    `A replica of ${service} connected to its own service on port ${port}. There are no links between the replicas of a container, so no fault on links reached that connection. To test it, make each replica a service of its own.`,
  stranger: (address: string, service: string, port: number) =>
    `${address} connected to ${service} on port ${port}, and Faultline found no container of the lab with that address. No fault on links reaches such connections: they pass unchanged to a container, and are reset for any other service.`,
  replicas: {
    oneAddress: (service: string) =>
      `Under Faultline, all names of ${service} have one address, which passes each new connection to a replica that works. Without Faultline, the caller gets an address for each replica and has to fail over itself. The name of a single replica leads to any of them, or to itself if a replica uses it.`,
    ownServices: 'To test the caller’s own failover, make each replica a service of its own.',
    failedOver: (faults: readonly string[], links: readonly string[]) =>
      `During ${listed(faults)}, Faultline sent new connections on ${listed(links)} only to replicas that accepted them, as a load balancer would. Without Faultline, a container gets an address for each replica, so this run doesn’t show that the callers fail over by themselves.`,
  },
  overhead: {
    tapOnly: (added: string) => `The tap adds ${added} to each call, and the way to and from containers adds more`,
    notMeasured: 'what stand-ins and the bridge add to each call from or to a container',
  },
  unresolvable: {
    help: 'makes the names of a service stop resolving and closes its connections, as the death of its container does',
    everyday: ['DNS outage', 'host not found', 'name does not resolve'],
    caution:
      'Only for a service that a container calls. It keeps running and calling others. Other containers lose it, and so does the load if it is a container. The DNS behind the engine decides whether a lookup fails at once or after a wait',
    target: 'a service that a container calls',
    needsContainers: (fault: string) =>
      `${fault} acts on the names that containers look up, and no container calls a service in this plan`,
    noPort: (service: string) => `${service} listens on no port, so it has no name that could be taken away`,
    resolvesOutside: (service: string, name: string) =>
      `${service} also has the name ${name}. Without that name in the project, its callers might reach the real host`,
    notResolved: (name: string) => `a lookup of ${name} from a container failed`,
    resolves: (name: string) => `${name} resolves again, to the same address`,
    moved: (name: string) =>
      `${name} resolves again, but to another address. A caller that resolves it only once, as nginx does, keeps the old one`,
    notInToxiproxy: 'Toxiproxy only passes bytes, and can’t take a name away',
    notInChaosMesh:
      'write a DNSChaos with the action error for the callers, and list the service’s Kubernetes host names in its patterns',
  },
}
