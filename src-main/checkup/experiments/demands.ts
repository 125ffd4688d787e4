/** The usual demands on a system whose nodes fail, each with the length of its fault and its expectations. */
import { USUAL_PROMISES } from '@shared/descriptions/sections/promises'
import { promisesOf } from '../base-plan'
import { always, requestScopes, shortOutages } from './expectations'
import type { Written } from './metrics'
import type { Experiment, TimedExperiment } from './experiment'
import { shortestFaultMs, wholeSeconds } from './lengths'

export type Terms = Pick<Experiment, 'demand' | 'lengthMs' | 'expect'>

export const RETURN: Terms = {
  demand: { kind: 'return' },
  lengthMs: () => shortestFaultMs(USUAL_PROMISES),
  expect: always,
}

export const RESTART: Terms = { ...RETURN, demand: { kind: 'restart' } }

export const ROLLING: Terms = {
  demand: { kind: 'rolling' },
  lengthMs: ({ faultMs }) => 2 * faultMs,
  expect: (trial) => [...always(trial), ...shortOutages(trial)],
}

export const FAILOVER: Terms = {
  demand: { kind: 'failover' },
  lengthMs: ({ faultMs }) => faultMs,
  expect: (trial) => [...always(trial), ...shortOutages(trial), ...goodSeconds(trial)],
}

/** `recovery` would also count the good time between a failover and a hiccup when the node returns. */
function goodSeconds(trial: TimedExperiment): Written[] {
  const { fault, lengthMs, description } = trial
  const share = 1 - wholeSeconds(promisesOf(description).outageMs) / lengthMs
  const is = `>= ${Math.floor(share * 1_000) / 10}%`
  return requestScopes(trial).map((one) => ({ metric: 'availability.slices', fault, during: 'fault', ...one, is }))
}
