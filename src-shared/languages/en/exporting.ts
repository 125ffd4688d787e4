/** Experiments for other chaos tools: what an export loses or changes, and its `target.yaml`. */
import { listed } from './grammar'

export const exporting = {
  lost: (what: string, why: string) => `not exported: ${what}: ${why}`,
  changed: (what: string, why: string) => `differs: ${what}: ${why}`,
  unused: (engine: string) => `${engine} sends no load and judges nothing`,
  conditional: (when: string) => `it waits for a condition (${when})`,
  settingsNotApplied: (engine: string, settings: readonly string[]) =>
    `${engine} doesn't apply them, so start the services with ${listed(settings)}`,
  chaosMesh: {
    noSuchFault: 'Chaos Mesh has no such fault',
    noSelector: 'no selector describes its target',
    noShape: (shape: string) => `no selector describes the shape ${shape}`,
    noEmptyDisk: "Chaos Mesh can't empty a volume",
    noData: 'target.yaml has no data',
    oneWay: 'the drawn pod is affected in one direction only: name a node, or give leader a command in target.yaml',
    sigterm:
      'all containers of the pod get SIGTERM, not SIGKILL: a leader such as etcd’s hands over, so no election is measured',
    downtime: 'the controller of the pod decides how long it is down',
    sharedLimit: 'the limit applies to all connections together',
    newVersion: 'partitionBehavior needs a Chaos Mesh from late 2026',
    retransmitted: 'TCP sends lost packets again when the partition ends, as with mode: stall',
    packetsLost: 'packets are lost, not messages, and TCP sends them again',
    packetsDuplicated: 'packets are duplicated, not messages, and TCP drops the copies',
    constantDelay: 'the delay does not grow',
    onlyAmd64: 'IOChaos works only on amd64',
    allTraffic: 'it acts on everything that the pods send, not only to clients',
    alsoCalls: (service: string, called: readonly string[]) =>
      `it also acts on the calls from ${service} to ${listed(called)}`,
    noRequests: 'Chaos Mesh acts only on what the pods send, so it has no stream: up',
    answersInstead: 'it acts on the answers, not on the requests as stream: up does',
    onlyAnswers: 'it acts only on the answers, not on the requests, so clients get a delay once instead of twice',
    rounded: (exported: string, planned: string) =>
      `it lasts up to ${exported} instead of ${planned}, and may overlap the next fault: Chaos Mesh counts whole seconds`,
    exampleImage:
      'its image in target.yaml is only an example: write one that has kubectl and the programs of the command',
    waitsForFinder: 'a fault on a role waits for a pod that finds the leader, so it may overlap the next fault',
    sigtermOfReplica:
      'all containers of the pod get SIGTERM, not SIGKILL, so the service can finish its calls and close its connections',
    noPods: (service: string) => `${service} has no labels in target.yaml, and Chaos Mesh acts only in pods`,
    drawsPods: (service: string) =>
      `Chaos Mesh picks the pods of ${service} anew for each fault: to choose them, name its pods in target.yaml`,
    namePods: (service: string) =>
      `Chaos Mesh may pick a different pod of ${service} for each link or fault: name its pods in target.yaml`,
    nameMember:
      'Chaos Mesh may pick a different member for each link: name a node, or give leader a command in target.yaml',
    leavesOut: (link: string, why: string) => `it leaves out the direction ${link}: ${why}`,
    delaysHandshake: 'packets are delayed, so opening a connection also takes longer',
    stallDrops: 'packets are dropped, not held back: TCP sends them again after growing pauses',
    cutsBothWays: 'TCP needs both directions, so no new connection opens while one of them is cut',
    missesService: (service: string) =>
      `calls to ${service} are affected only if they are addressed to its pods, not to a Service with a cluster IP`,
    noShare: 'HTTPChaos hits every matching call, so share must be 100%',
    noCounting: 'HTTPChaos hits every matching call, and has nothing like first or nth',
    noOtherBody: 'only the status of an answer is exported, so 200 would change nothing: use "as: 504"',
    noSilence: 'HTTPChaos can only delay a message, and passes it on in the end: use "as: reset"',
    noOperations: 'HTTPChaos can’t choose calls by their operation of GraphQL or JSON-RPC',
    onlyHttp: 'HTTPChaos acts only on HTTP calls, not on the statements of a database',
    aborts: 'HTTPChaos aborts the connection, which the caller may see as a close instead of a reset',
    keepsBody: 'only the status of the answer is replaced: its headers and body still arrive',
    noPort: (service: string) => `${service} has no port in target.yaml`,
    callArrives: 'the call arrives and the service does its work; only the status of its answer is replaced',
    newConnections: 'HTTPChaos misses calls on connections that were already open, and calls over TLS',
    hitsProbes:
      'HTTP probes of Kubernetes on this port fail too, which can restart the pod: a narrower route avoids that',
    widerPath: (path: string) => `in the path ${path}, a * also matches several segments`,
    exactPath: (path: string) => `the path must be exactly ${path}: a slash at the end makes a difference`,
    otherCallers: (service: string, callers: readonly string[]) =>
      `HTTPChaos can't select the caller, so all calls from ${listed(callers)} to ${service} get the error too`,
    hitsUsers: (service: string) =>
      `HTTPChaos can't select the caller, so users' requests to ${service} get the error too`,
    ownCalls: (service: string, called: readonly string[], port: number) =>
      `HTTPChaos selects calls by the port ${port}, so those from ${service} to ${listed(called)} may get the error too`,
  },
  toolkit: {
    roleInZone: 'its target is a role among some of the nodes',
    delaysOverlap: 'on a link that has another delay, the two do not add up',
    dependent: 'its target depends on an earlier fault',
    tooManySteps: (most: number) => `it has more than ${most} steps`,
    insideNodes: "it acts inside Faultline's own nodes",
    noCommand: (name: string) => `target.yaml has no command ${name}`,
    changesLoad: 'it changes the load, which the Chaos Toolkit doesn’t send',
  },
  target: {
    what: 'the target of an export',
    address: 'an address, e.g. http://127.0.0.1:8474',
    addressLike: 'an address that begins with http://',
    command: 'a shell command',
    nameLike: 'a name in Kubernetes, such as etcd-0',
    data: 'where the volume with the data is mounted, e.g. /var/lib/etcd',
    pathLike: 'an absolute path',
    leaderCommand: "a shell command that prints the name of the leader's pod",
    image: 'an image with kubectl and the programs of the command',
    imageLike: 'the name of an image, such as registry.example/tools:1',
    podOfNode: 'the pod that stands for this node',
    namespace: 'the namespace of the cluster',
    pod: 'a pod',
    container: 'a container',
    service: 'where this service runs',
    host: 'what the callers of the service connect to',
    hostLike: 'a Service of Kubernetes, a DNS name or an IPv4 address, without a port',
    port: 'the port on which the pods take HTTP calls',
    labels: 'labels that select the pods',
    podTaken: (pod: string, node: string) => `${pod} already stands for ${node}`,
    badLabel: (text: string) =>
      `${text} is not valid in a label: use up to 63 letters and digits, with - _ . between them`,
    oneValue: (label: string) => `the label ${label} needs exactly one value`,
    commonLabels: 'all pods have these labels: name one that only the leader has',
  },
  oneProcess: 'it acts on one process of a node',
}
