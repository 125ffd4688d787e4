/** The texts about causes: their names, and the remedies for those that the diagnosis can find. */
import { type Affected, type Cause, type DrillCause, ROUND_TRIPS_MIN } from '../../vocabulary/diagnosis'
import { listed } from './grammar'

export const causeNames: Record<DrillCause, string> = {
  'disk-full': 'Disk full',
  'disk-error': 'Disk error',
  crash: 'Crash',
  pause: 'Stopped process',
  cpu: 'Busy CPU',
  machine: 'Slow machine',
  'slow-disk': 'Slow disk',
  flapping: 'Flapping link',
  partition: 'Partition',
  bandwidth: 'Narrow link',
  jitter: 'Jitter',
  latency: 'Latency',
  'error-answers': 'Failing dependency',
  'no-answer': 'Unresponsive dependency',
  membership: 'Membership change',
  'stuck-clients': 'Clients on a former leader',
  'retry-storm': 'Retry storm',
  overload: 'Overload',
  metastable: 'Metastable overload',
  'bad-change': 'Bad change',
  'exhausted-pool': 'Exhausted pool',
  'cold-cache': 'Cold cache',
  'stuck-worker': 'Stuck worker',
  duplicates: 'Duplicate work',
}

const linksText = (links: readonly string[]): string =>
  links.length > 2 ? 'these links' : listed(links.map((link) => link.replace('->', '→')))

type Place = Affected & { detail: string | null }

/**
 * Chooses advice by what a majority needs: whether some nodes can lead without anything affected, or none. Without this
 * knowledge, the advice has to name the condition itself.
 */
function byQuorum(
  { leaders }: Place,
  advice: { some: (leaders: string) => string; none: string; unknown: string },
): string {
  if (leaders === undefined) return advice.unknown
  return leaders.length === 0 ? advice.none : advice.some(listed(leaders, 'or'))
}

/** Whether both ends of each affected link reach a majority without it, so that the leadership doesn't matter. */
const canStay = ({ links, leaders = [] }: Place): boolean =>
  links.flatMap((link) => link.split('->')).every((end) => end === 'client' || leaders.includes(end))

/** What an operator should do about each cause, the most urgent first. */
export const remedies: Record<Cause, (place: Place) => string[]> = {
  'disk-full': () => [
    'Free space on that volume, then start the node again.',
    'Never delete its write-ahead log: it contains entries and votes that the cluster relies on.',
  ],
  'disk-error': (place) => [
    byQuorum(place, {
      some: () => 'Remove the node and replace its disk. The other nodes have its committed entries.',
      none: 'No majority is left, so members can’t be removed. Copy the node’s data to a healthy disk, and start it there.',
      unknown:
        'If a majority of the other nodes runs, remove the node and replace its disk. They have its committed entries.',
    }),
  ],
  crash: (place) => [
    `Start ${listed(place.nodes)} again, and read the end of ${place.nodes.length === 1 ? 'its log' : 'their logs'}.`,
    byQuorum(place, {
      some: () => 'A majority is left, so the service recovers by itself. Leave the other nodes running.',
      none: 'No majority is left, so there are no writes until one runs again.',
      unknown: 'If a majority is left, the service recovers by itself. Leave the other nodes running.',
    }),
  ],
  pause: ({ nodes }) => [
    `Find what stopped ${listed(nodes)}, such as a signal, a hypervisor or a debugger. Then resume or end the process.`,
    'A leader that resumes still believes that it leads for a moment. Use linearizable reads to avoid stale answers.',
  ],
  cpu: (place) => [
    byQuorum(place, {
      some: (leaders) =>
        `If ${listed(place.nodes, 'or')} leads, transfer leadership to ${leaders}. Then find what uses the CPU.`,
      none: `Find what uses the CPU of ${listed(place.nodes)}. Another leader doesn’t help, because every majority needs an affected node.`,
      unknown: `Move leadership away from ${listed(place.nodes)}, then find what uses the CPU there.`,
    }),
    'Raise the election timeout only if this load is normal.',
  ],
  machine: () => [
    'Check what else runs on this machine or on its host: all nodes are slow at the same time.',
    'Then run the plan again. Until then, delays say little about disks and links.',
  ],
  'slow-disk': (place) => [
    byQuorum(place, {
      some: (leaders) =>
        `If ${listed(place.nodes, 'or')} leads, transfer leadership to ${leaders}: a majority has fast disks, and no request waits for the others.`,
      none: 'Another leader doesn’t help: every majority needs an affected node, so writes wait for it.',
      unknown: `If ${listed(place.nodes, 'or')} leads, transfer leadership. This helps only if a majority has fast disks.`,
    }),
    place.nodes.length > 1
      ? 'Find what these disks share, such as a host, a volume or a backup at the same time.'
      : 'Then check what else writes to that disk. If nothing does, replace it.',
  ],
  flapping: (place) => [
    byQuorum(place, {
      some: () =>
        `Disable ${linksText(place.links)} until the cause is found. A link that stays down costs one election, a flapping link costs many.`,
      none: `Find the cause, and leave ${linksText(place.links)} enabled: no majority is connected without them.`,
      unknown: `Disable ${linksText(place.links)} until the cause is found, if a majority stays connected. A link that stays down costs one election, a flapping link costs many.`,
    }),
    'Enable PreVote, so that a node that returns doesn’t disturb the others.',
  ],
  partition: (place) => {
    const restore = `Restore the links${place.detail === null ? '' : ` (${place.detail})`}.`
    return [
      byQuorum(place, {
        some: (leaders) =>
          `${restore} Until then, ${canStay(place) ? 'every node still reaches a majority' : `move clients to the side with the majority, which ${leaders} can lead`}.`,
        none: `${restore} Until then, no side has a majority, so no writes are possible.`,
        unknown: `${restore} Until then, move clients to the side with the majority.`,
      }),
      'Enable PreVote and CheckQuorum. Then a leader without a majority steps down, and isolated nodes don’t disturb the others.',
    ]
  },
  bandwidth: ({ links }) => [
    `Find what uses the bandwidth of ${linksText(links)}, or increase it. Until then, avoid sending snapshots over it.`,
    'Keep enough of the log that a returning node needs no snapshot, and restart nodes one at a time.',
  ],
  jitter: ({ links }) => [
    `Find other traffic that shares the path of ${linksText(links)}. Bursts there occur at the same times.`,
    `With an election timeout of ${ROUND_TRIPS_MIN} times the slowest round trip, the jitter starts no elections.`,
  ],
  latency: (place) =>
    place.links.every((link) => link.startsWith('client->'))
      ? [
          'The delay is between the clients and the cluster. Check that path, and set the size of connection pools to rate × latency.',
        ]
      : [
          byQuorum(place, {
            some: (leaders) =>
              canStay(place)
                ? 'Whoever leads reaches a majority over other links, so writes don’t wait for these.'
                : `Let ${leaders} lead: a majority is connected by fast links then.`,
            none: 'Another leader doesn’t help: every majority needs a slow link. Find what delays these links.',
            unknown: 'Let a node lead that has fast links to a majority, if there is one.',
          }),
          `If the delay stays, raise the election timeout to ${ROUND_TRIPS_MIN} round trips.`,
        ],
  'error-answers': ({ links }) => [
    `Read the log of the service that is called over ${linksText(links)}, and check the proxies in front of it.`,
    'Retry only what is safe to repeat, and let a breaker stop the calls while they fail.',
  ],
  'no-answer': ({ links }) => [
    `Check whether ${linksText(links)} can be used: the network may be cut, or answers may take longer than the caller waits.`,
    'Give the caller a timeout shorter than that of its own clients, and a breaker or a fallback.',
  ],
  membership: ({ nodes }) => [
    `Start ${listed(nodes)}, or other voters until a majority runs. Without a majority, the members can’t be changed.`,
    'Next time, remove the dead member first, and add the new one as a learner until it has caught up.',
  ],
  'stuck-clients': ({ nodes }) => [
    `Restart ${listed(nodes)} or close its connections, so that clients look for the new primary. Writes that it acknowledged after the failover may be lost.`,
    'Make clients follow a failover, or make a node refuse writes when it has lost its replicas.',
  ],
  'retry-storm': () => [
    'Limit retries to a tenth of the requests, with exponential backoff and jitter.',
    'If the storm continues, shed load until it ends.',
  ],
  overload: () => [
    'Shed load or add capacity. If requests wait for a connection, set the pool size to rate × latency.',
  ],
  metastable: () => ['Shed load far below the normal level, wait until the queues are empty, then raise it slowly.'],
}

/** These replace the advice about majorities and elections for a described system, whose protocol is not known. */
export const remediesWithoutRaft: Partial<typeof remedies> = {
  crash: (place) => remedies.crash(place).slice(0, 1),
  pause: (place) => remedies.pause(place).slice(0, 1),
  cpu: ({ nodes }) => [`Find what uses the CPU of ${listed(nodes)}.`],
  flapping: ({ links }) => [`Find why ${linksText(links)} went down repeatedly.`],
  partition: ({ detail }) => [`Restore the links${detail === null ? '' : ` (${detail})`}.`],
  bandwidth: ({ links }) => [`Find what uses the bandwidth of ${linksText(links)}, or increase it.`],
  jitter: (place) => remedies.jitter(place).slice(0, 1),
  latency: (place) =>
    place.links.every((link) => link.startsWith('client->'))
      ? remedies.latency(place)
      : [
          `Find what delays ${linksText(place.links)}. If the delay stays, check that the system’s timeouts allow for it.`,
        ],
}

/** These replace the advice to start, resume or restore something that the records show to work again. */
export const remediesAfterwards: Partial<typeof remedies> = {
  'disk-full': (place) => ['Find what filled that volume.', ...remedies['disk-full'](place).slice(1)],
  crash: ({ nodes }) => [`Read what ${listed(nodes)} logged before the crash.`],
  pause: ({ nodes }) => [`Find what stopped ${listed(nodes)}, such as a signal, a hypervisor or a debugger.`],
  partition: ({ detail }) => [`Find why the links were cut${detail === null ? '' : ` (${detail})`}.`],
  membership: (place) => remedies.membership(place).slice(1),
}
