/** The detectors. Their order means nothing: where two could claim a symptom, their own conditions exclude each other. */
import type { Detector } from '../cause'
import { crowdsOut, spreads } from './coupling'
import { died, noRestart, noStart } from './exits'
import { abortedTransaction, blocked, deadConnections, neverCallsAgain, neverConnects } from './lasting'
import { badReplicaUsed, noFailover, slowFailover } from './nodes'
import { lastingQueue, lastingRetries, reconnectStorm, stampede } from './overload'
import { dropsInDeployment, forgets, ignoresStop, lostJobs, noDrain, readyTooEarly } from './stops'
import { lostFeed, stuckWorker } from './workers'

export const DETECTORS: readonly Detector[] = [
  ...[noStart, noRestart, died],
  ...[forgets, lostJobs, ignoresStop, noDrain, readyTooEarly, dropsInDeployment],
  ...[stuckWorker, lostFeed],
  ...[abortedTransaction, deadConnections, neverConnects, neverCallsAgain, blocked],
  ...[stampede, lastingRetries, lastingQueue, reconnectStorm],
  ...[spreads, crowdsOut],
  ...[badReplicaUsed, slowFailover, noFailover],
]
