/** The causes in their order. Each sees only the symptoms that those before it have left unexplained. */
import type { WeaknessRule } from '../cause'
import { crowdsOut, fallbackGap, hardDependency, newDependency, spreads } from './coupling'
import { DEPLOYMENT, died, forgets, lostFeed, lostJobs, noRestart, noStart, stuckWorker } from './exits'
import {
  abortedTransaction,
  blocked,
  deadConnections,
  lastingOverload,
  neverCallsAgain,
  neverConnects,
  stampede,
} from './lasting'
import { badReplicaUsed, noFailover, slowFailover } from './nodes'
import { reconnectStorm, retryAfterIgnored, retryStorm } from './retries'
import { SYMPTOMS } from './symptoms'
import { headOnlyTimeout, innerTimeout, longWait, unprotectedFallback } from './waits'

export const WEAKNESS_RULES: readonly WeaknessRule[] = [
  noStart,
  noRestart,
  died,
  forgets,
  stuckWorker,
  lostFeed,
  lostJobs,
  ...DEPLOYMENT,
  abortedTransaction,
  deadConnections,
  neverConnects,
  neverCallsAgain,
  blocked,
  stampede,
  lastingOverload,
  reconnectStorm,
  retryAfterIgnored,
  retryStorm,
  spreads,
  crowdsOut,
  headOnlyTimeout,
  unprotectedFallback,
  longWait,
  innerTimeout,
  fallbackGap,
  hardDependency,
  newDependency,
  badReplicaUsed,
  slowFailover,
  noFailover,
  ...SYMPTOMS,
]
