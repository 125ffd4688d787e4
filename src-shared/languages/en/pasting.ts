/** The notes beside settings for other systems. */

export const pasting = {
  etcd: {
    timeouts: (least: number, most: number, leastMs: number, mostMs: number) =>
      `Timeouts are ${least} to ${most} heartbeats, that is ${leastMs} to ${mostMs} ms.`,
    differs: (shortestMs: number, longestMs: number) =>
      `This differs from the measured ${shortestMs} to ${longestMs} ms.`,
    tooLong: 'etcd accepts no election timeout above 50 s.',
    allMembers: 'Use the same values on all members.',
  },
  /** @param bound the measured timeout lies beyond this end of the multiplier's range */
  multiplier: (seconds: number, bound: 'least' | 'most' | null) =>
    `A node campaigns ${seconds} to ${3 * seconds} s after the last contact with its leader.${bound === null ? '' : ` ${bound === 'least' ? 'Less' : 'More'} is not possible.`}`,
  consul: 'If the file already has a performance block, add only the inner line.',
  vault: { name: 'Vault (integrated storage)', place: 'Add this line to the existing storage "raft" block.' },
  cockroach: (ticks: number, isDefault: boolean) =>
    `Set this environment variable on each node. Timeouts are ${ticks / 2} to ${ticks} s.${isDefault ? ' This is the default, and less leaves no time for a late heartbeat.' : ''} Do not set it before version 23.1, whose ticks are shorter. It has no effect with leader leases, where store liveness (3 s) detects failures.`,
  hashicorp: (leastMs: number, mostMs: number) =>
    `A node campaigns ${leastMs} to ${mostMs} ms after the last contact with its leader.`,
  kafka: (waitMs: number) =>
    `For all controllers. The fetch timeout detects a failed leader, and includes ${waitMs} ms for which a fetch may wait.`,
  mongo: 'Run this in the shell of the primary. Two heartbeats, 2 s apart, have to fit into the timeout.',
  sentinel:
    'Run it for every Sentinel, with its port and the name from its `sentinel monitor` line. It takes effect at once, and Sentinel saves it to its config file. Votes and the promotion of a replica add to this time.',

  tikv: {
    step: (number: number) => `TiKV, step ${number} of 2`,
    allStores: 'Use the same value on all stores.',
    first:
      'Restart every store with it before step 2. Otherwise old leaders serve stale reads while others are elected.',
    second: 'When all stores run with step 1, replace its lines, and restart every store again.',
    place: 'If the file already has a [raftstore] section, add only the lines below its name.',
    timeouts: (leastS: number, mostS: number) => `Timeouts are ${leastS} to ${mostS} s.`,
  },
}
