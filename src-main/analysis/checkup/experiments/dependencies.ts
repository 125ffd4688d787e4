/** The experiments that break a service as a whole for those that call it. */
import { message } from '@shared/languages/message'
import { httpLinks } from '@shared/plan/capabilities'
import { endsOf } from '@shared/run/figures/impact'
import { promisesOf } from '../base-plan'
import type { Terms } from './demands'
import { always, atMost, leastGood, shortOutages, usualCalls, type Written } from './expectations'
import { type Experiment, type Family, single, type Trial } from './experiment'
import { shortestFaultMs, wholeSeconds } from './lengths'

const say = message.checkups.experiments

/** On the calls of a service. It stays below the common timeout of 1 s, so that calls pile up instead of failing. */
const SLOW_CALL_MS = 800
/** Three retries are common. More calls than that, relative to the run without a fault, are a retry storm. */
const CALLS_FACTOR_MAX = 5

export const asDependency: Family = ({ service: { name, control }, nodes, inbound, ofNodes, plan }) => {
  if (inbound.length === 0) return []
  const target = inbound.length === 1 ? inbound[0]! : `*->${name}`
  const speaksHttp = httpLinks(plan.cluster).some((link) => inbound.includes(link))
  const faults = {
    down: control === 'signals' ? { fault: 'crash', target: name } : { fault: 'partition', target, mode: 'refuse' },
    silent: { fault: 'partition', mode: 'drop', target },
    slow: { fault: 'latency', target, latency: `${SLOW_CALL_MS}ms` },
    failing: speaksHttp ? { fault: 'http-error', target, status: '503' } : { fault: 'reset', target },
  }
  return (Object.keys(faults) as (keyof typeof faults)[]).map((kind): Experiment => {
    const isCrash = faults[kind].fault === 'crash'
    return {
      ...single(`${name}-${kind}`, faults[kind]),
      name:
        kind === 'slow'
          ? say.ofDependency.delayed(name, SLOW_CALL_MS)
          : say.ofDependency[kind === 'failing' && !speaksHttp ? 'resetting' : kind](name),
      kind,
      service: name,
      ...without(name, kind === 'down' || kind === 'silent'),
      ...(isCrash ? ofNodes : { links: inbound }),
      ...(isCrash && nodes.length === 1 && { onlyReplica: name }),
    }
  })
}

/** Returns the terms for a system that has to do without a service. @param isCut no call reaches the service */
export const without = (service: string, isCut: boolean): Terms => ({
  demand: { kind: 'dependency', service, isCut },
  lengthMs: ({ description }) => {
    const promises = promisesOf(description)
    // Hanging requests end with the fault, so only its first third can show that users wait too long.
    return Math.max(shortestFaultMs(promises), wholeSeconds(1.5 * promises.waitsMs))
  },
  expect: (trial) => [...always(trial), ...ofDependency(service, isCut, trial)],
})

function ofDependency(service: string, isCut: boolean, trial: Trial): Written[] {
  const { fault, lengthMs } = trial
  const outages = shortOutages(trial)
  const { needs, waitsMs } = promisesOf(trial.description)
  const mayFail = ({ op = '' }: Written): boolean => Object.hasOwn(needs, op) && needs[op]!.includes(service)
  const during = { fault, during: 'fault' }
  const kept = outages.filter((one) => !mayFail(one))
  // Attempts on a link that is cut can't be counted, so a plan with a limit for them could never hold.
  const counted = usualCalls(trial).filter(([link]) => !isCut || endsOf(link)[1] !== service)
  return [
    ...kept,
    ...outages.map(({ op }): Written => ({ metric: 'response.p90', ...during, op, is: atMost(waitsMs) })),
    ...counted.map(([link, calls]): Written => {
      const most = Number((CALLS_FACTOR_MAX * calls).toPrecision(2))
      return { metric: 'calls', ...during, link, is: `<= ${most}` }
    }),
    ...kept.map(({ op }): Written => ({ metric: 'availability', ...during, op, is: leastGood(op!, lengthMs, trial) })),
  ]
}
