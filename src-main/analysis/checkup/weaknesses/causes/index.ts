/** The causes in their order. Each sees only the symptoms that those before it have left unexplained. */
import type { Cause } from '../cause'
import { longWait, retryStorm } from './calls'
import { crowdsOut, fallbackGap, hardDependency, newDependency, spreads } from './coupling'
import { blocked, deadConnections, died, forgets, lastingOverload, neverCallsAgain, noRestart } from './lasting'
import { badReplicaUsed, noFailover, slowFailover } from './nodes'
import { SYMPTOMS } from './symptoms'

export const CAUSES: readonly Cause[] = [
  noRestart,
  died,
  forgets,
  deadConnections,
  neverCallsAgain,
  blocked,
  lastingOverload,
  retryStorm,
  spreads,
  crowdsOut,
  longWait,
  fallbackGap,
  hardDependency,
  newDependency,
  badReplicaUsed,
  slowFailover,
  noFailover,
  ...SYMPTOMS,
]
