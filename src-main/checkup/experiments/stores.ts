/** The experiments in which a database, a cache or a broker is back at once, but may have lost what it held. */
import { message } from '@shared/languages/message'
import { traitsOf } from '@shared/protocols/protocols'
import type { PlanService } from '@shared/services/service'
import { needsOf, promisesOf } from '../base-plan'
import { isBystander } from '../facts/uses'
import { isOwn } from './dependencies'
import { inUse, isKnownToLast } from './earlier'
import { always, atMost, shortOutages, withoutMeasured } from './expectations'
import { type EarlierResults, type Experiment, type Family, single, type Subject } from './experiment'
import { breaksDown, failsWithout, isMeasured } from './measured'
import { startMsOf, wholeSeconds } from './lengths'

const say = message.lifeCycle.experiments

const RESTART_MS = 300

/**
 * A cache returns empty, and all requests miss it at once. After a longer outage, that would hide in the time that a
 * system gets to recover. An SQL database may take long to replay its log, so only its recovery and its data are judged.
 */
export const bounce: Family = (subject, seen) => {
  const { service, inbound } = subject
  const { name, speaks } = service
  if (inbound.length === 0 || !mayBeStore(service)) return []
  const isSql = traitsOf(speaks).dataIn === 'tables'
  // Callers that break down at a reset do the same here, but only a crash shows whether the store keeps writes.
  const isKnown = inUse(inbound, seen).every((link) => breaksDown(link, 'reset', seen)) && !mayHoldWrites(subject, seen)
  const experiment: Experiment = {
    ...briefly(subject, 'restarts', 'crash'),
    name: say.bounces(name),
    kind: 'bounce',
    // A service that speaks gRPC is deployed, and crashes with the others. Without facts, `db-down` runs.
    onlyIfNamed: isKnown || (isSql && !isMeasured(subject, seen)) || (isOwn(subject) && isMeasured(subject, seen)),
    expect: (trial) => {
      const { outageMs } = promisesOf(trial.description)
      const is = atMost(outageMs + wholeSeconds(RESTART_MS + startMsOf(name, trial.control)))
      const mayFail = (op: string): boolean =>
        isSql || needsOf(op, trial.description).includes(name) || inbound.some((link) => failsWithout(op, link, trial))
      const kept = shortOutages(trial).filter(({ op = '' }) => !mayFail(op))
      return [...withoutMeasured(always(trial), null, trial), ...kept.map((one) => ({ ...one, is }))]
    },
  }
  return [experiment]
}

/** A crash keeps what the kernel has not written yet. So a store whose checked writes have survived one also loses power. */
export const powerCut: Family = (subject, seen) => {
  const { name, isContainer } = subject.service
  if (subject.inbound.length === 0 || !mayBeStore(subject.service) || isContainer) return []
  if (checkedWrites(subject).length === 0) return []
  const crashes = ['restarts', 'down'].flatMap((crash) => seen.runs.get(`${name}-${crash}`) ?? [])
  const hasLost = crashes.some(({ expectations }) => expectations.some((one) => one.check && one.held === false))
  const experiment: Experiment = {
    ...briefly(subject, 'power-cut', 'power-cut'),
    name: say.losesPower(name),
    kind: 'store-power-cut',
    onlyIfNamed: hasLost || isKnownToLast(name, ['restarts'], seen) || !mayHoldWrites(subject, seen),
    expect: (trial) => withoutMeasured(always(trial), null, trial),
  }
  return [experiment]
}

const checkedWrites = ({ plan }: Subject): string[] =>
  (plan.workload.checks ?? []).flatMap(({ kind, each }) => (kind === 'effect' ? each! : []))

/** Whether a request with a check may write to a store. One that works without a cache keeps nothing there. */
function mayHoldWrites(subject: Subject, seen: EarlierResults): boolean {
  const { service, inbound } = subject
  const { timeouts } = seen
  const writesTo = (request: string): boolean =>
    traitsOf(service.speaks).dataIn === 'keys'
      ? inbound.some((link) => failsWithout(request, link, seen))
      : !isBystander(timeouts!, request, service.name)
  return inUse(inbound, seen).length > 0 && checkedWrites(subject).some((one) => timeouts === null || writesTo(one))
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
