/** Systems of services: problems in their descriptions and plans, and what happens when they run. */
import { listed, plural } from './grammar'

const linksAre = (links: readonly string[]): string =>
  links.length === 0 ? 'No service calls another one' : `The links are ${listed(links)}`

export const services = {
  description: {
    help: {
      run: 'the command that starts the service; or use for a part that ships; or at for one that already runs',
      use: 'a part that ships with Faultline, or the path of one of your own',
      replicas: 'how many copies of the service run',
      port: 'the port on which the service always listens; none for a worker, which listens on no port',
      speaks: 'the protocol of the service; with tcp, it is recognized on each connection',
      cwd: 'the folder in which its commands run, relative to the description',
      stop: 'the command that stops the service',
      start: 'the command that starts the service again',
      fixedPort: 'the port on 127.0.0.1 at which the service was told to reach this one',
      account: 'the name that services use to connect',
      accountLike: 'a name of letters, digits, _ and -',
    },
    none: 'services has no service',
    tooMany: (most: number) => `a description can have at most ${most} services`,
    notName: (name: string) =>
      `"${name}" can't be the name of a service: use up to 30 letters, digits and _, because dashes and points have a meaning in targets and placeholders`,
    reserved: (name: string) => `"${name}" has a meaning in targets or placeholders, so no service can have this name`,
    takenBySetting: (name: string) => `"${name}" is already the name of a setting`,
    takenByReplica: (name: string, service: string) => `"${name}" is also the name of a replica of ${service}`,
    notService: (value: string) => `${value} is not a service: write a map with run, use, at or answers`,
    oneKind: (first: string, second: string) => `${first} and ${second} can't be used together`,
    notWith: (key: string, kind: string) => `a service with ${kind} can't have ${key}`,
    besideServices: (key: string) => `with services, ${key} can't stand at the top: each service has its own keys`,
    noCommand: (key: string) => `${key} has no command`,
    notProcess: (name: string) => `"${name}" is not a process of run`,
    notCount: (name: string, most: number) => `"${name}" is not a setting with a whole number from 1 to ${most}`,
    notAssignment: (value: string) => `${value} is not a variable with its value`,
    notAddress: 'at takes a host and a port, without a user or a path',
    replicasOnOnePort: (port: number) => `several replicas can't all listen on port ${port}`,
    replicasWithFixedPorts:
      'each replica needs its own address for a link, so replicas take placeholders instead of fixed ports',
    callsNeedPorts: (value: string) =>
      `${value} gives no ports. A placeholder such as \${db} in run, env or files creates a link; calls is for a service that was told a fixed port. Only a service with run can list HTTPS services there`,
    unknownService: (name: string, others: readonly string[]) =>
      `"${name}" is not another service${others.length === 0 ? '' : `; there ${others.length === 1 ? 'is' : 'are'} ${listed(others)}`}`,
    needsFixedPort: (caller: string, called: string) =>
      `${caller} already runs, so it needs a fixed port for its link to ${called}`,
    portTwice: (port: number, first: string, second: string) =>
      `${first} and ${second} both have port ${port}. A link needs a port of its own, on which Faultline listens`,
    oneCluster: (first: string) => `only one service can be a cluster, and ${first} is one already`,
    notOfPart: (key: string, part: string) => `${part} has no ${key}`,
    partNotHere: (part: string) => `the part ${part} is not available here`,
  },

  plan: {
    scaled: 'the service that gets more replicas',
    wrongOutline: 'Faultline writes outline into the plan of a run, and this one is damaged: remove it',
    nodesOfServices: 'the description of the services gives the nodes: change replicas there, or through a setting',
    replicas: (service: string, most: number) => `${service} can have 1 to ${most} replicas`,
    nodeTwice: (id: string) => `${id} is the name of a service and of a replica of another one`,
    noLeader: (target: string) => `"${target}" needs a cluster, but none of the services has a leader`,
    unknownService: (name: string, names: readonly string[]) =>
      `there is no service or replica "${name}", only ${listed(names)}`,
    unknownEnd: (name: string, links: readonly string[]) =>
      `there is no service or replica "${name}". ${linksAre(links)}`,
    noLink: (target: string, links: readonly string[]) => `there is no link for "${target}". ${linksAre(links)}`,
    clientIsNoService: 'the clients are not a service: a fault reaches their connections with path: client',
    noClientPath: (target: string) => `no request goes to ${target}, so it has no client path`,
    noShape: (shape: string) => `the shape ${shape} needs a cluster. Between services, name the links`,
    answersNotRefused: (target: string) =>
      `${target} is the direction of the answers, but only connections can be refused`,
    notOurs: (service: string, fault: string) =>
      `Faultline didn't start ${service}, so it sends it no signal. For ${fault}, give ${service} the commands stop and start in the description, or cut its links instead`,
    cannotPause: (service: string) =>
      `Faultline didn't start ${service}, so it can't pause it. To its callers, stalled links look the same`,
    notOurDisk: (service: string) => `Faultline didn't start ${service}, so it doesn't erase its data`,
    cannotScale: (service: string) => `${service} is a part or has fixed ports, so it can't get more replicas`,
  },

  disclosure: {
    part: 'a part that ships with Faultline',
    runsIn: (folder: string) => `runs in ${folder}`,
    connects: 'Faultline connects to this address',
    listens: 'Faultline listens at this address',
  },

  trial: {
    start: (name: string, services: number) => `${name}: ${plural(services, 'service')}`,
    exited: (node: string, how: string, output: string) => `${node} exited (${how}). Its output ends: ${output}`,
    notReady: (node: string, output: string) =>
      `Correct ready, or allow more time with readyWithin. The output of ${node} ends: ${output}`,
    usualPort: (from: string, to: string, port: number) =>
      `The output of ${from} names port ${port}, the usual one of ${to}. If ${from} always uses it, add calls: { ${to}: ${port} }.`,
    demandsTls: (from: string, to: string) =>
      `The output of ${from} says that it demands TLS, which ${to} doesn't offer. Add settings: { tls: true } to services.${to}, or turn TLS off in ${from}. The lab can read calls only without it.`,
    listensElsewhere: (ports: string, port: number) => `it listens on port ${ports}, not on ${port}`,
    passPort: (port: number) =>
      `Let it take its port from PORT, or pass \${port} in its command. If it can only use this one, write port: ${port}.`,
    otherHost: (port: number) => `it listens on port ${port}, but not at 127.0.0.1`,
    listenOnLoopback: 'Let it listen at 127.0.0.1. On some computers, localhost means only ::1.',
    seeOwnLog: '(it runs outside the lab: see its own log)',
    notSentAfter: (request: string) => `It was not sent, because ${request} has not succeeded.`,
    notSent: (value: string) => `It was not sent, because no request has kept \${${value}}.`,
    serviceFails: (node: string, output: string) =>
      `Find out why ${node} has failed. If it can't reach another service, check the address that it gets. Its output ends: ${output}`,
    needsCredentials: (name: string) =>
      `Give requests.${name} its credentials, for example headers: { Authorization: "Bearer \${env.TOKEN}" }.`,
    refused: (name: string, node: string, output: string) =>
      `${node} did not accept what requests.${name} sent. A service also answers so when it can't look up an account. Its output ends: ${output}`,
    wrongPath: (name: string) => `Check the method and the path of requests.${name}, and the service that it goes to.`,
    notExpected: (name: string, error: string) =>
      `The answer is not a good one (${error}). Correct requests.${name}, or what it expects: ok, okErrors, contains, has, lacks and keep.`,
    used: (calls: number, connections: number, bytes: number) =>
      [
        ...(calls > 0 ? [plural(calls, 'call')] : []),
        ...(connections > 0 ? [plural(connections, 'connection')] : []),
        plural(bytes, 'byte'),
      ].join(', '),
    speaksGrpc: (service: string) => `${service} speaks gRPC`,
    writeSpeaks: (service: string) =>
      `Faultline remembers that on this computer. For others, add speaks: grpc to services.${service}.`,
    unused: 'no request has used this link, so a fault on it may reach nothing',
    onlyChecks: 'only health checks have used this link, so a fault on it may reach no request',
    unreached: (service: string) =>
      `no request goes to ${service} and no service calls it, so a fault on it reaches nobody`,
    linkOrRemove: (service: string) =>
      `Pass \${${service}} to the service that uses it, or remove it. A service with at needs calls: { ${service}: PORT } instead.`,
    afterFailure: (remedy: string) => `Correct the failed steps first. If the link then stays unused: ${remedy}`,
    ifItShould: (remedy: string) => `Add a request that needs it. If there is one: ${remedy}`,
    bypass: (from: string, to: string, port: number) =>
      `The service ${from} is connected to ${to} directly, on port ${port}, so no fault on a link reaches this connection`,
    advertises: (to: string, option: string) =>
      `If ${to} is a replica set, add ${option} to its URL. Otherwise the client moves on to the address that the server advertises.`,
    useFixedPort: (from: string, to: string, port: number) =>
      `Set the address of ${to} in the configuration of ${from} to 127.0.0.1:${port}, and restart ${from}.`,
    addFixedPort: (from: string, to: string) =>
      `Give ${from} a link with calls: { ${to}: PORT }, and let it connect to 127.0.0.1:PORT.`,
    usePlaceholder: (from: string, to: string) =>
      `Pass \${${to}} to ${from} in the variable or argument that it reads, and remove any other address of ${to} from its configuration.`,
  },

  firstPlan: {
    help: 'write a plan for this description or compose file, with faults on each dependency',
    alone: "--system can't be used together with --from, --run or --ci.",
    hypothesis: (system: string) => `${system} keeps answering under each of these faults, and recovers within 3 s.`,
    slos: 'later answers count as failures',
    timeline: 'one fault at a time',
    unusedLinks: (links: readonly string[]) =>
      `No request used ${listed(links)} in the last trial, so this plan has no fault there.`,
    untried: (system: string) =>
      `The plan has faults on all links that requests could use. After “faultline system try ${system}”, a new one leaves out those that no request uses.`,
    expect: 'delete the lines of requests that may fail, such as writes without their database',
  },

  run: {
    finding: (what: string, remedy: string) => `${what} ${remedy}`,
    linkUnused: (link: string) => `Nothing has passed the link ${link} so far, so a fault on it may reach nothing.`,
    noNodesOption: 'The description of the services gives the nodes, so --nodes has no effect on them.',
    noClient: (name: string) => `${name} has neither client nor requests, so no load can be sent to it.`,
    noFolder: (service: string, folder: string) => `${service} should run in ${folder}, which is not a folder.`,
    needsProxies: "Without proxies, a called service can't have replicas or named ports, and no service can use at.",
    portTaken: (service: string, port: number) => `${service} listens on port ${port}, but another program uses it.`,
    useAt: (port: number) =>
      `End that program, or let the service take its port from PORT. If it is the service itself, write at: 127.0.0.1:${port} instead of run.`,
    nothingAt: (address: string) => `nothing listens at ${address}`,
    notRunning: (service: string, address: string) =>
      `${service} should already run, but nothing listens at ${address}.`,
    startIt: (service: string) => `Start ${service}, or correct its address in the description.`,
    notOurs: (service: string) => `Faultline didn't start ${service}, so it sends it no signal.`,
    awaited: (service: string) => `Waiting for ${service}, which runs outside the lab.`,
    stoppedByCommand: (service: string) => `${service} was stopped by its stop command.`,
    stoppedService: (service: string) => `stop of ${service}`,
    stillListens: (service: string, address: string) =>
      `The stop command of ${service} has run, but ${address} still accepts connections.`,
    commandFailed: (key: string, service: string, how: string, output: string) =>
      `The ${key} command of ${service} failed (${how}). Its output ends: ${output}`,
  },
}
