/**
 * Validates the configuration that the engine passed in the environment. A node with a wrong configuration must not
 * vote.
 */
import { CHAIN_MAX_MOST } from '@shared/raft'
import { failpoint } from '@shared/plan/faults/failpoint'
import { NODE_CONFIG_ENV, type NodeConfig } from './protocol'

/** @returns the configuration, or what is wrong with it */
export function parseNodeConfig(text: string | undefined): NodeConfig | string {
  if (text === undefined)
    return `${NODE_CONFIG_ENV} is not set. Node processes are started by the engine, which passes the configuration as JSON`
  let config: NodeConfig
  try {
    config = JSON.parse(text) as NodeConfig
  } catch (error) {
    return `${NODE_CONFIG_ENV} is not valid JSON: ${(error as Error).message}`
  }
  const wrong = CHECKS.find(([, holds]) => !isTrue(() => holds(config)))
  return wrong === undefined ? config : `${NODE_CONFIG_ENV} is invalid. Required: ${wrong[0]}`
}

type Check = [what: string, holds: (config: NodeConfig) => boolean]

const CHECKS: readonly Check[] = [
  ['id is a non-empty string', ({ id }) => isName(id)],
  ['dir is a non-empty string', ({ dir }) => isName(dir)],
  ['token is a non-empty string', ({ token }) => isName(token)],
  [
    'originNs is a decimal number as a string',
    ({ originNs }) => typeof originNs === 'string' && /^\d+$/.test(originNs),
  ],
  [
    'httpPort and peerPort are two different ports',
    ({ httpPort, peerPort }) => isPort(httpPort) && isPort(peerPort) && httpPort !== peerPort,
  ],
  [
    'voters and learners are non-empty strings, with at least one voter',
    ({ voters, learners }) => voters.length > 0 && [...voters, ...learners].every(isName),
  ],
  [
    'each voter and learner is listed once',
    ({ voters, learners }) => new Set([...voters, ...learners]).size === voters.length + learners.length,
  ],
  [
    'peers are other nodes, each with a port, and include all other voters and learners',
    ({ id, peers, voters, learners }) =>
      peers.every((peer) => isName(peer.id) && peer.id !== id && isPort(peer.port)) &&
      new Set(peers.map((peer) => peer.id)).size === peers.length &&
      [...voters, ...learners].every((member) => member === id || peers.some((peer) => peer.id === member)),
  ],
  [
    'forced voters are this node or its peers',
    ({ id, peers, forced }) =>
      forced === undefined ||
      (isName(forced.id) &&
        forced.voters.length > 0 &&
        forced.voters.every((voter) => voter === id || peers.some((peer) => peer.id === voter))),
  ],
  ['heartbeatMs and requestTimeoutMs are positive', ({ raft }) => raft.heartbeatMs > 0 && raft.requestTimeoutMs > 0],
  [
    'electionTimeoutMs is [minimum, maximum], above heartbeatMs',
    ({ raft: { electionTimeoutMs: range, heartbeatMs } }) =>
      range.length === 2 && range[0] > heartbeatMs && range[0] <= range[1],
  ],
  [
    'preVote and checkQuorum are true or false',
    ({ raft }) => [raft.preVote, raft.checkQuorum].every((value) => typeof value === 'boolean'),
  ],
  ['reads is linearizable, lease or local', ({ raft }) => ['linearizable', 'lease', 'local'].includes(raft.reads)],
  ['checkQuorum is true if reads is lease', ({ raft }) => raft.reads !== 'lease' || raft.checkQuorum],
  [
    `snapshot has entries and ageMs above 0 or null, keptEntries from 0, chainMax from 1 to ${CHAIN_MAX_MOST}`,
    ({ raft: { snapshot = {} } }) =>
      [snapshot.entries, snapshot.ageMs].every((value) => value === undefined || value === null || value > 0) &&
      isWithin(snapshot.keptEntries ?? 0, 0, Infinity) &&
      isWithin(snapshot.chainMax ?? 1, 1, CHAIN_MAX_MOST),
  ],
  ['sampleEveryMs is above 0', ({ sampleEveryMs = 1 }) => sampleEveryMs > 0],
  ['limitsMs are positive', ({ limitsMs = [] }) => limitsMs.every((limit) => limit > 0)],
  [
    'failpoints are valid',
    ({ failpoints = {} }) => Object.values(failpoints).every((one) => failpoint.safeParse(one).success),
  ],
]

/** A check that throws because a part is missing counts as failed. */
function isTrue(check: () => boolean): boolean {
  try {
    return check()
  } catch {
    return false
  }
}

function isName(value: unknown): boolean {
  return typeof value === 'string' && value !== ''
}

function isWithin(value: number, least: number, most: number): boolean {
  return value >= least && value <= most
}

function isPort(value: unknown): boolean {
  return Number.isInteger(value) && (value as number) > 0 && (value as number) < 65_536
}
