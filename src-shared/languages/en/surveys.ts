/** The trial of a compose project, which finds its ports, steps and links by watching it. */
import { listed, plural } from './grammar'

const ports = (numbers: readonly number[]): string =>
  `${numbers.length === 1 ? 'port' : 'ports'} ${listed(numbers.map(String))}`

export const surveys = {
  start: {
    waitingFor: (services: readonly string[]) => `Waiting for ${listed(services)}`,
    restarted: (times: number, how: string) =>
      `it exited ${times === 1 ? 'once' : `${times} times`} (${how}), and was started again`,
    startsLater: (service: string) => `Runs start ${service} after the services that it calls at its start.`,
    without: (service: string, compose: string) =>
      `If the project works without ${service}, leave it out: write ${compose} in a description.`,
    once: (service: string) =>
      `${service} exited with code 0, so it counts as a one-time step: runs wait for it before the load begins.`,
    allEnded:
      'All services exited with code 0, so nothing is left to test. If the servers are in a profile, name it under compose.profiles.',
    noLookout: (node: string, reason: string) => `Faultline can't see the sockets of ${node}: ${reason}`,
  },

  ports: {
    listens: (numbers: readonly number[]) => `it listens on ${ports(numbers)}`,
    worker: 'it listens on no port, so it counts as a worker',
    ifOnce: (service: string) =>
      `If ${service} is a one-time step that is still running, write services.${service}.once: true in a description. Runs then wait for it to exit.`,
    notOpened: (numbers: readonly number[], withinMs: number) =>
      `the compose file names ${ports(numbers)}, but nothing listened there within ${Math.round(withinMs / 1000)} s`,
    slowOrWorker: (service: string) =>
      `${service} counts as a worker. If it is one, write services.${service}.port: none in a description to skip this wait. If it needs more time, raise services.${service}.readyWithin.`,
    slowOrOther: (service: string, port: number) =>
      `If ${port} is its port, write services.${service}.port: ${port} in a description to skip this wait. If it needs more time, raise services.${service}.readyWithin.`,
    loopback: (numbers: readonly number[]) =>
      `it listens on ${ports(numbers)} only at 127.0.0.1, which nothing outside its container can reach`,
    namePort: (service: string, port: number) => `If that is its port, write services.${service}.port: ${port}.`,
    listenOnAll: (service: string) => `Make ${service} listen on 0.0.0.0.`,
    udp: (numbers: readonly number[]) => `it listens for UDP on ${ports(numbers)}`,
    udpIsLost: (service: string) =>
      `Links carry only TCP, so UDP that is sent to the name ${service} doesn't arrive. If the project needs it, make it use TCP.`,
  },

  pages: {
    noPage: (service: string) => `No request goes to ${service}, since none of its pages returned 2xx.`,
    behind: (service: string, caller: string) =>
      `This page is left out of the load, since ${caller} calls ${service}. If users also call it directly, record or write such a request.`,
    ofHelper: (service: string) =>
      `The pages of ${service} are left out of the load, since it is a known tool that users don't call.`,
    fails: (node: string, output: string) => `No request goes to ${node}. Its output ends: ${output}`,
    noRequests: 'the project has no requests, so no load can be sent to it',
    record: 'Record some, or write them under requests in a description.',
  },

  links: {
    used: (connections: number, numbers: readonly number[]) =>
      `${plural(connections, 'connection')} to ${ports(numbers)}`,
    onlyAtStart: 'it was used at the start, but not by a request, so a fault on it may have no effect',
    addRequest: 'Record or write a request that needs it.',
    seenEarlier: 'an earlier trial has found this link, but nothing has used it this time',
    notConnected: (from: string, to: string) => `${from} depends on ${to}, but has not connected to it`,
    ifItCalls: (from: string, to: string) =>
      `Plans have no fault on this link. If ${from} uses it, add a request that needs it, or write services.${from}.calls: [${to}].`,
    uncalled: (service: string) => `nothing has called ${service}, so a fault on it may have no effect`,
    requestOrWithout: (service: string, compose: string) =>
      `Add a request that needs ${service}, or leave it out: write ${compose} in a description.`,
    idle: (service: string) => `${service} has called no service, and no service can call it`,
  },

  direct: {
    tcp: (from: string, to: string, port: number) =>
      `${from} has connected to port ${port} of ${to} by its IP address, so no fault on a link reaches this traffic`,
    useName: (service: string) =>
      `Use the name ${service}. If it tells its callers an address, as Redis Cluster and Nacos do, make it advertise that name. Otherwise only faults on containers and load are valid.`,
    udp: (from: string, to: string, port: number) =>
      `${from} sends UDP to port ${port} of ${to}, which no fault on a link reaches`,
    getsUdp: (node: string, numbers: readonly number[]) =>
      `${node} receives UDP and listens for it on ${ports(numbers)}, which no fault on a link reaches`,
    avoidUdp: "Switch it off in the service's settings, or make it use TCP.",
    unix: (from: string, to: string, path: string) =>
      `${from} is connected to the Unix socket ${path} of ${to}, which no fault on a link reaches`,
    useTcp: (service: string) =>
      `Connect to ${service} by its name and a TCP port. Otherwise only faults on containers and load are valid.`,
  },
}
