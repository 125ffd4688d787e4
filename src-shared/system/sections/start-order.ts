/** Decides what each service and step waits for before it starts: what it calls, its `after`, and the steps. */
import { message } from '../../languages/message'
import { described } from '../../plan/reading/field'
import type { PlanMap } from '../../plan/reading/map'
import { nearestWord } from '../../plan/reading/nearest'
import { writtenText } from '../../plan/reading/source'
import { reachedFrom } from '../../plan/topology/services'
import { isApplication, type Service } from '../description'
import { oneOrMore } from '../named/expected'

const say = message.workers.description

/**
 * Fills in `after` of all services and steps. A written `after` that closes a cycle is an error. The defaults give way
 * instead: first the written order of the steps applies, and then a step goes before the user's own services.
 *
 * @param maps by name, also of the services that could not be read
 */
export function orderStart(services: readonly Service[], maps: ReadonlyMap<string, PlanMap>): void {
  waitForCalled(services)
  const addUnlessCycle = (waiting: Service, awaited: string): void => {
    if (!waitingPath(services, awaited, waiting.name) && !waiting.after.includes(awaited)) waiting.after.push(awaited)
  }
  const namedByServices = new Set<string>()
  for (const service of services) {
    const map = maps.get(service.name)!
    const others = [...maps.keys()].filter((name) => name !== service.name)
    for (const { path, node } of oneOrMore(map, 'after')) {
      const name = writtenText(node) ?? ''
      const cycle = waitingPath(services, name, service.name)
      if (!others.includes(name))
        map.source.error(path, say.unknownAfter(described(node), others), nearestWord(name, others), node)
      else if (cycle) map.source.error(path, say.cycle(service.name, cycle), null, node)
      else addUnlessCycle(service, name)
      if (service.kind !== 'step') namedByServices.add(name)
    }
  }
  const steps = services.filter(({ kind }) => kind === 'step')
  for (const [index, step] of steps.entries()) for (const { name } of steps.slice(0, index)) addUnlessCycle(step, name)
  const own = services.filter((service) => isApplication(service) && service.kind !== 'step' && service.at === null)
  for (const { name } of steps.filter((step) => !namedByServices.has(step.name)))
    for (const service of own) addUnlessCycle(service, name)
}

/** A service waits for all that its calls lead to. Services that call each other in a cycle start together. */
function waitForCalled(all: readonly Service[]): void {
  const services = all.map(({ name, calls }) => ({ name, calls: calls.map(({ to }) => to) }))
  const reached = new Map(
    services.map((one) => [one.name, [...reachedFrom({ services }, [one])].map(({ name }) => name)]),
  )
  for (const service of all)
    service.after = reached.get(service.name)!.filter((other) => !reached.get(other)!.includes(service.name))
}

/** Returns the shortest chain in which each waits for the next, with both ends; undefined if there is none. */
function waitingPath(services: readonly Service[], from: string, to: string): string[] | undefined {
  const paths = new Map([[from, [from]]])
  // A map is iterated in the order of insertion, including what is added on the way.
  for (const [name, path] of paths)
    for (const next of services.find((service) => service.name === name)?.after ?? [])
      if (!paths.has(next)) paths.set(next, [...path, next])
  return paths.get(to)
}
