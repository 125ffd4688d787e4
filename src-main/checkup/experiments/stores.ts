/** The experiments in which a database, a cache or a broker is back at once, but may have lost what it held. */
import { message } from '@shared/languages/message'
import { traitsOf } from '@shared/protocols/protocols'
import type { Report } from '@shared/run/report'
import type { PlanService } from '@shared/services/service'
import { needsOf, promisesOf } from '../base-plan'
import { duringFault } from '../judged'
import { firstRuns, hasMissed } from './earlier'
import { always, atMost, shortOutages } from './expectations'
import { type Experiment, type Family, single, type Subject } from './experiment'
import { startMsOf, wholeSeconds } from './lengths'

const say = message.lifeCycle.experiments

const RESTART_MS = 300

/**
 * A cache returns empty, and all requests miss it at once. After a longer outage, that would hide in the time that a
 * system gets to recover.
 */
export const bounce: Family = (subject) => {
  const { name, speaks } = subject.service
  if (subject.inbound.length === 0 || !mayBeStore(subject.service) || traitsOf(speaks).dataIn === 'tables') return []
  const experiment: Experiment = {
    ...briefly(subject, 'restarts', 'crash'),
    name: say.bounces(name),
    kind: 'bounce',
    expect: (trial) => {
      const { outageMs } = promisesOf(trial.description)
      const is = atMost(outageMs + wholeSeconds(RESTART_MS + startMsOf(name, trial.control)))
      const kept = shortOutages(trial).filter(({ op = '' }) => !needsOf(op, trial.description).includes(name))
      return [...always(trial), ...kept.map((one) => ({ ...one, is }))]
    },
  }
  return [experiment]
}

/** A crash keeps what the kernel has not written yet. So a store whose checked writes have survived one also loses power. */
export const powerCut: Family = (subject, seen) => {
  const { name, isContainer } = subject.service
  const writes = (subject.plan.workload.checks ?? []).flatMap(({ kind, each }) => (kind === 'effect' ? each! : []))
  if (subject.inbound.length === 0 || !mayBeStore(subject.service) || isContainer || writes.length === 0) return []
  const hasKeptWrites = (down: Report): boolean =>
    !hasMissed([down], { metric: 'check' }) &&
    duringFault(down).some((one) => writes.includes(one.name) && 2 * one.good < one.total)
  const after = [`${name}-down`]
  if (firstRuns(after, seen)?.some(hasKeptWrites) === false) return []
  const cut = briefly(subject, 'power-cut', 'power-cut')
  return [{ ...cut, name: say.losesPower(name), kind: 'store-power-cut', after, expect: always }]
}

export function mayBeStore({ speaks, control, hasPeers, isWorker }: PlanService): boolean {
  const { callsApplication, isSpokenByStores } = traitsOf(speaks)
  return !isWorker && !hasPeers && control === 'signals' && (!callsApplication || isSpokenByStores)
}

const briefly = (
  { service: { name }, inbound }: Subject,
  what: string,
  fault: string,
): Omit<Experiment, 'name' | 'kind' | 'expect'> => ({
  ...single(`${name}-${what}`, { fault, target: name, restart: `${RESTART_MS}ms` }),
  service: name,
  links: inbound,
  demand: { kind: 'restart' },
  lengthMs: () => wholeSeconds(RESTART_MS),
})
