/** The weaknesses in which a process ends by itself: at its start, or when something else is broken. */
import { message } from '@shared/languages/message'
import { endsOf } from '@shared/vocabulary/links'
import type { Exit } from '@shared/run/figures/service-facts'
import { placeIn } from '../../experiments/experiment'
import { judgedFault } from '../../judged'
import { canReach, isWorker } from '../../paths'
import { calleesOf, only } from '../broken'
import { type Case, type Explanation, failures, onEachService, type Symptom, unrecovered, withMetric } from '../cause'
import { factsOf, getsByWithout, missingEffects, stillFailing, usesService } from '../evidence'
import { describeAftermath, newLineOf, plainly, situationOf, sufferingOf } from '../wording'

const { title, seen: say } = message.weaknesses

const exitsOf = (service: string, { report }: Case): Exit[] =>
  factsOf(report, 'exited').filter((exit) => exit.service === service)

const from = (service: string, links: readonly string[]): string[] =>
  links.filter((link) => endsOf(link)[0] === service)

/** Returns how a service has ended by itself; null = it hasn't, or it was the only one that the faults broke. */
function deathOf(service: string, one: Case): { kind: 'no-start' | 'no-restart' | 'died'; exit: Exit } | null {
  const { startsWithout, links, services, isOverload } = one.broken
  const exits = exitsOf(service, one)
  const own = exits.filter(({ by_lab }) => !by_lab)
  if (own.length === 0) return null
  if (from(service, startsWithout).length > 0) return { kind: 'no-start', exit: own[0]! }
  // A process that was ready again may have died of a fault on its dependency.
  const isStart = ({ node, at_ms: atMs }: Exit, stop: Exit): boolean =>
    stop.by_lab && stop.node === node && stop.at_ms < atMs && (stop.back_ms === null || !from(service, links).length)
  const again = own.find((exit) => exit.back_ms === null && exits.some((stop) => isStart(exit, stop)))
  if (again) return { kind: 'no-restart', exit: again }
  return only(services) === service && !isOverload ? null : { kind: 'died', exit: own[0]! }
}

const deathsIn = (one: Case): Exit[] =>
  one.basis.plan.cluster.services.flatMap(({ name }) => deathOf(name, one)?.exit ?? [])

const staysDown = ({ service }: Exit, one: Case): boolean =>
  exitsOf(service, one).some(({ by_lab, back_ms }) => !by_lab && back_ms === null)

/** Returns the services that have ended by themselves, and have stayed down. */
export const deadServices = (one: Case): string[] =>
  deathsIn(one).flatMap((exit) => (staysDown(exit, one) ? exit.service : []))

const mayMeet = ({ op }: Symptom, { service }: Exit, { basis }: Case): boolean =>
  op === undefined || canReach(op, service, basis.plan)

/** Returns the failures of the requests that can't have met a process which has ended by itself. */
export const failuresWithoutDeath = (one: Case): Symptom[] =>
  failures(one).filter((symptom) => !deathsIn(one).some((exit) => mayMeet(symptom, exit, one)))

/** Whether a worker is idle, or a feed has stopped, on a link at which a service has stayed down. */
export const touches = ({ places = [] }: Symptom, service: string): boolean =>
  places.some((link) => endsOf(link).includes(service))

/** Explains all that can follow from a process which has ended. */
function ofExit(exit: Exit, one: Case): Pick<Explanation, 'symptoms' | 'seen' | 'service' | 'victims'> {
  const { service, node, code, signal, at_ms: atMs } = exit
  const { report, basis } = one
  const isDown = staysDown(exit, one)
  const exits = withMetric(one, 'exits', 'exits.final').filter((it) => (it.service ?? service) === service)
  const failed = failures(one).filter((symptom) => mayMeet(symptom, exit, one))
  const lasting = isDown && !isWorker(service, basis.plan) ? unrecovered(one) : []
  const idle = isDown ? withMetric(one, 'workers.resumed', 'feeds.resumed').filter((it) => touches(it, service)) : []
  const jobs = idle.some(({ metric }) => metric === 'workers.resumed') ? missingEffects(one) : []
  const users = lasting.length > 0 ? stillFailing(report).filter(({ name }) => usesService(name, service, basis)) : []
  const victims = users.length > 0 ? users : undefined
  const afterMs = Math.round(Math.max(0, atMs - (judgedFault(report)?.requested_ms ?? 0)))
  const ended = exit.out_of_memory ? say.outOfMemory(node, afterMs) : say.exited(node, afterMs, code, signal)
  return {
    symptoms: [...exits, ...lasting, ...failed, ...idle, ...jobs],
    seen: [
      situationOf(one),
      exit.port_closed ? say.closedPort(node, afterMs) : ended,
      ...newLineOf(service, report),
      ...(lasting.length > 0 ? describeAftermath(lasting, one, victims) : sufferingOf([...failed, ...jobs], one)),
    ],
    service,
    ...(victims && { victims }),
  }
}

/** A service exits, or is not ready, when it starts while a dependency is down. */
export const noStart = onEachService('no-start', (service, one) => {
  const links = from(service, one.broken.startsWithout)
  if (links.length === 0) return null
  const slow = withMetric(one, 'startup.time').filter((it) => (it.service ?? service) === service)
  const exit = deathOf(service, one)?.exit
  const found = exit ? ofExit(exit, one) : { symptoms: [], seen: plainly(slow, one), service }
  const link = only(links)
  return {
    ...found,
    symptoms: [...found.symptoms, ...slow],
    ...{ place: link ?? `${service}->*`, otherPlaces: links, link, suspects: links },
    title: title.noStart(service, message.grammar.and(calleesOf(links))),
    isExpected: exit !== undefined && leavesItToSupervisor(exit, links, one),
  }
})

/**
 * To exit until a needed dependency is there is common practice, as long as the next start works. A process that exits
 * twice was started again by its own restart policy, which has then given up.
 */
function leavesItToSupervisor(exit: Exit, links: string[], one: Case): boolean {
  const { report, basis } = one
  const exits = exitsOf(exit.service, one).filter(({ node, by_lab }) => node === exit.node && !by_lab)
  const mayStartWithout =
    report.expectations.some(({ metric }) => metric === 'startup.time') ||
    links.every((link) => getsByWithout(link, basis))
  const worksAgain = exit.back_ms !== null && unrecovered(one).length === 0
  return worksAgain && exits.length === 1 && !exit.port_closed && !mayStartWithout
}

/** A process that the lab has ended exits again when it is started. */
export const noRestart = onEachService('no-restart', (service, one) => {
  const death = deathOf(service, one)
  if (death?.kind !== 'no-restart') return null
  return { ...ofExit(death.exit, one), place: service, title: title.noRestart(service) }
})

/** A process ends by itself when another service is broken, or under load. */
export const died = onEachService('died', (service, one) => {
  const death = deathOf(service, one)
  if (death?.kind !== 'died') return null
  const { links, suspects, services, isOverload } = one.broken
  const direct = calleesOf(from(service, links))
  const causes = isOverload ? [] : direct.length > 0 ? direct : services.filter((other) => other !== service)
  const places = causes.map((cause) => `${service}->${cause}`)
  return {
    ...ofExit(death.exit, one),
    place: only(places) ?? `${service}@${placeIn(one.experiment)}`,
    otherPlaces: places,
    title: title.died(service, causes.length > 0 ? message.grammar.or(causes) : null),
    link: isOverload ? undefined : only(from(service, links)),
    suspects: death.exit.out_of_memory ? [] : from(service, suspects),
  }
})
