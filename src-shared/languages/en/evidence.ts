/** The evidence for a diagnosis: the names of measured values, and the shapes of partitions. */

export const evidence = {
  badRequests: 'bad requests',
  medianResponse: 'median response time',
  slowestTrip: (link: string) => `slowest round trip ${link}`,
  medianTrip: (link: string) => `median round trip ${link}`,
  trip: (link: string) => `round trip ${link}`,
  overClientPath: (node: string) => `response time of ${node} over the clients’ path`,
  overDirect: (node: string) => `response time of ${node} over a direct connection`,
  slowestLogTrip: (link: string) => `slowest round trip ${link}, which carries the log`,
  slowestOtherTrip: (node: string) => `slowest round trip of ${node} on links without the log`,
  writesToFormerLeader: (node: string, leader: string) => `writes sent to ${node} while ${leader} leads`,
  attempts: 'attempts per request',
  due: 'requests due',
  good: 'good answers',
  waiting: 'requests without an answer yet',
  silence: (to: string, from: string) => `time since ${to} last heard from ${from}`,
  onlyDirect: (node: string) =>
    `${node} doesn’t respond over the clients’ path. Response time over a direct connection`,
  interruptions: (from: string, to: string) => `interruptions from ${from} to ${to} in the last 30 s`,
  accepting: (node: string) => `response time of ${node}, which accepts connections`,
  cpu: (node: string) => `CPU use of ${node}`,
  resumed: (node: string) => `gap after which the same process of ${node} resumed`,
  loopLag: (node: string) => `event loop delay of ${node}`,
  newProcess: (node: string) => `${node} runs as a new process`,
  refuses: (node: string) => `${node} refuses connections, even direct ones`,
  voters: (needed: number, all: number) => `running voters (${needed} of ${all} are needed)`,
  slowestFsync: (node: string) => `slowest fsync of ${node}`,
  lastWords: (node: string, line: string) => `the log of ${node} ends with ${line}`,

  cut: {
    clients: 'clients can’t connect, other nodes can',
    hub: (node: string) => `only ${node} reaches all nodes`,
    indirect: 'all nodes are still connected through others',
    deaf: (node: string) => `${node} can send but not receive`,
    mute: (node: string) => `${node} can receive but not send`,
    otherDirection: 'the other direction works',
    oneWay: (shape: string) => `one-way: ${shape}`,
    separated: (groups: readonly (readonly string[])[], rest: readonly string[]) =>
      `${groups.map((group) => group.join(', ')).join(' | ')} separated from ${rest.join(', ')}`,
    isolated: (node: string) => `${node} is isolated`,
  },
}
