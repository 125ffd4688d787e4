/** Processes that the lab has killed, connections that it has closed, and the fault `dead-connections`. */
import { capital, listed, plural } from './grammar'
import { duration } from './numbers'

type Killed = (fault: string, nodes: readonly string[], afterMs: number, signal: string) => string

const killed: Record<'grace' | 'run-end' | 'suspended', Killed> = {
  grace: (fault, nodes, afterMs) =>
    `During ${fault}, Faultline killed ${listed(nodes)} with SIGKILL, because the grace period of ${duration(afterMs)} after SIGTERM had passed.`,
  'run-end': (fault, nodes, afterMs, signal) =>
    `The run ended during ${fault}, so Faultline killed ${listed(nodes)} with SIGKILL, ${duration(afterMs)} after ${signal}. A longer run or a shorter grace avoids that.`,
  suspended: (fault, nodes) =>
    `During ${fault}, Faultline killed ${listed(nodes)} with SIGKILL, because a suspended process can't shut down.`,
}

export const interventions = {
  killed,
  skipped: (fault: string, nodes: readonly string[]) =>
    `${capital(fault)} ended before it had stopped ${listed(nodes)}.`,
  closed: {
    drop: (connections: number, links: readonly string[]) =>
      `When the drop ended, Faultline closed ${plural(connections, 'connection')} on ${listed(links)}. After a real failover, no close or reset may tell the caller to reconnect. To test that, use the fault dead-connections.`,
    leader: (connections: number, links: readonly string[]) =>
      `When the leader changed, Faultline closed ${plural(connections, 'connection')} on ${listed(links)} to the former leader, as a proxy would. To test a failover without this signal, add the fault dead-connections before it.`,
    fault: (connections: number, links: readonly string[]) =>
      `During a fault, Faultline closed or reset ${plural(connections, 'connection')} on ${listed(links)}.`,
    silence: (connections: number, links: readonly string[]) =>
      `When attempts ended, Faultline reset ${plural(connections, 'silent connection')} on ${listed(links)} that callers still had open. A real silence would not have reset them.`,
    'not-refused': (connections: number, links: readonly string[]) =>
      `On ${listed(links)}, Faultline accepted and then reset ${plural(connections, 'connection')} that a network would have refused, so callers saw ECONNRESET instead of ECONNREFUSED. That happens at the moment when a port closes, and where containers have to share an address, as with Podman.`,
    'not-dropped': (connections: number, links: readonly string[]) =>
      `On ${listed(links)}, Faultline accepted ${plural(connections, 'connection')} during a drop and stayed silent, so callers waited for an answer instead of a connection. That happens at the moment when a drop begins, and where containers have to share an address, as with Podman.`,
  },
  closingDrops: (faults: readonly string[]) =>
    `At the end of ${listed(faults)}, Faultline closed the connections that had lost data. A real network might have delivered that data late instead, as mode: stall does.`,
  partitionCaution:
    'Faultline closes open connections when refuse begins. On a link to a service, the data arrives when drop ends; in a cluster, Faultline then closes the connections',
  lostPort: (port: number) =>
    `Another program took port ${port} while Faultline was not listening on it, so the port could not be opened in time`,
  grace: {
    help: 'time from SIGTERM to SIGKILL; default: 30s for services, 5s for members of a cluster, stop_grace_period for containers',
    notOurs: (service: string) =>
      `Faultline didn’t start ${service}, so it never kills it. Put the grace period into its stop command.`,
    notExported: 'the command STOP decides how long a node may take, so grace can’t be set',
  },
  dead: {
    help: 'makes the open connections silent in both directions, while new ones work',
    everyday: ['stale connection', 'silent failover', 'firewall forgot the connection'],
    caution:
      'These connections stay silent after the fault has ended too, until the caller closes them. TCP keepalives are still answered. Only for links to services',
    needsServices: (fault: string) => `${fault} acts on connections to services, and this plan runs a cluster`,
    noConnections: (target: string, known: readonly string[]) =>
      `${target} names no connections to a service. Name the caller first; the links are ${listed(known)}`,
    notExported: 'only Faultline can silence the open connections while new ones work',
    fellSilent: (link: string, connections: number) => `${link}: ${plural(connections, 'open connection')} fell silent`,
    closedSoFar: (link: string, closed: number, connections: number) =>
      `${link}: the caller has closed ${closed} of ${plural(connections, 'dead connection')}`,
    noneOpen: (names: readonly string[]) =>
      `Not exercised: no working connection was open on ${listed(names)} when the fault began`,
    noneUsed: (names: readonly string[]) =>
      `Not exercised: no data was sent on the dead connections of ${listed(names)} while the fault was in force`,
  },
}
