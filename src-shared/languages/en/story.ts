/** What the terminal shows while a run is in progress. */
import { capital, plural } from './grammar'

/** A partition can have dozens of links. */
const few = (names: readonly string[]): string =>
  names.length > 5 ? `${names.slice(0, 4).join(', ')} and ${names.length - 4} more` : names.join(', ')

export const story = {
  start: (nodes: number, leader: string | null) =>
    `The load starts on ${plural(nodes, 'node')}.${leader === null ? '' : ` ${leader} is the leader.`}`,
  fault: (name: string, targets: readonly string[]) =>
    `${capital(name)} begins${targets.length === 0 ? '' : ` on ${few(targets)}`}.`,
  faultEnded: (name: string, targets: readonly string[]) =>
    `${capital(name)} ends${targets.length === 0 ? '' : ` on ${few(targets)}`}.`,
  clients: {
    failed: 'Clients see requests fail.',
    waiting: 'Clients have been waiting for more than a second.',
    missedObjective: 'Clients get responses that miss the SLO.',
  },
  newLeader: (node: string) => `${node} is the new leader.`,
  sameLeader: (node: string) => `${node} is elected leader again.`,
  moreLeaders: 'The leader keeps changing; --verbose shows every election.',
  nodeBack: (node: string) => `${node} is running again.`,
  nodeNew: (node: string) => `${node} has started.`,
  end: 'The load ends.',
  recovery: {
    restored: (name: string, time: string) => `The service recovered ${time} after ${name} began.`,
    noOutage: (name: string) => `No outage was measured for ${name}.`,
    notRestored: (name: string) => `The service was not seen to recover from ${name}.`,
    unconfirmed: (name: string, time: string) =>
      `The service may have recovered ${time} after ${name} began. The next fault or the end came too soon to confirm it.`,
    notMeasured: (name: string) => `The recovery from ${name} could not be measured.`,
    notConfirmed: (name: string) => `The effect of ${name} was not confirmed.`,
    badBefore: (name: string) => `The service was already failing before ${name}.`,
  },
  /** the parts of the status line */
  status: {
    leader: (node: string, term: number) => `leader ${node}, term ${term}`,
    noLeader: 'no leader',
    requests: (ok: number, failed: number, unknown: number) => `${ok} ok/s, ${failed} failed, ${unknown} unknown`,
    availability: (share: string) => `availability ${share}`,
    failedAfter: (time: string) => `failed after ${time}`,
  },
}
