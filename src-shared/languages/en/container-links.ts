/** The links of containers: their stand-ins, and the fault `unresolvable`. */

export const containerLinks = {
  standInExited: (service: string, code: number) =>
    `Faultline’s stand-in for ${service}, the container that passes on its connections, exited with code ${code}`,
  standInLost: (service: string) =>
    `Faultline lost its connection to the stand-in for ${service}, the container that passes on its connections. Check that the container engine is still running`,
  unknownLink: (from: string, to: string, port: number) =>
    `${from} connected to ${to} on port ${port}. The plan doesn’t have that link, so no fault on links reached it. Faultline has added it to what it knows of the project: run the plan again.`,
  unresolvable: {
    help: 'makes the names of a service stop resolving and closes its connections, as the death of its container does',
    everyday: ['DNS outage', 'host not found', 'name does not resolve'],
    caution:
      'Only for a service that a container calls. It keeps running and calling others, but nothing reaches it, not even requests. The DNS behind the engine decides whether a lookup fails at once or after a wait',
    target: 'a service that a container calls',
    needsContainers: (fault: string) =>
      `${fault} acts on the names that containers look up, and no container calls a service in this plan`,
    noPort: (service: string) => `${service} listens on no port, so it has no name that could be taken away`,
    notResolved: (name: string) => `a lookup of ${name} from a container failed`,
    resolves: (name: string) => `${name} resolves again, to the same address`,
    moved: (name: string) =>
      `${name} resolves again, but to another address. A caller that resolves it only once, as nginx does, keeps the old one`,
    notInToxiproxy: 'Toxiproxy only passes bytes, and can’t take a name away',
    notInChaosMesh: 'write a DNSChaos with the action error for the callers, with the names that the service has there',
  },
}
