/**
 * All rules, in order of cause. Each considers only what the rules before it leave unexplained: a crash explains a
 * silent link, a narrow link explains a delay.
 */
import type { Rule } from '../rule'
import { bandwidth, jitter, latency } from './delay'
import { errorAnswers, multipliedCalls, noAnswer, slowAnswers } from './dependency'
import { metastable, overload, retryStorm, stuckClients } from './load'
import { flapping, partition } from './partition'
import { cpu, crash, machine, membership, pause } from './process'
import { diskError, diskFull, slowDisk } from './storage'

export const rules: readonly Rule[] = [
  diskFull,
  diskError,
  crash,
  pause,
  cpu,
  machine,
  slowDisk,
  bandwidth,
  flapping,
  partition,
  jitter,
  latency,
  errorAnswers,
  slowAnswers,
  noAnswer,
  multipliedCalls,
  membership,
  stuckClients,
  retryStorm,
  metastable,
  overload,
]
