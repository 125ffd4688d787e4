/** Decides what each service and step waits for before it starts: what it calls, its `after`, and the steps. */
import { message } from '../../languages/message'
import { describeValue } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { reachedFrom } from '../../services/service'
import { isApplication, isContainer, type Service } from '../description'
import { oneOrMore } from '../named/expected'

const say = message.workers.description

/**
 * Completes `after`, which has the `depends_on` of a compose project so far. A written `after` that closes a cycle is an error. The defaults give way
 * instead: first the written order of the steps applies, and then a step goes before the user's own services.
 *
 * @param maps by name, also of the services that could not be read
 */
export function orderStart(services: readonly Service[], maps: ReadonlyMap<string, PlanMap>): void {
  const addUnlessCycle = (waiting: Service, awaited: string): void => {
    if (!waitingPath(services, awaited, waiting.name) && !waiting.after.includes(awaited)) waiting.after.push(awaited)
  }
  for (const [service, called] of awaitedCallees(services)) for (const name of called) addUnlessCycle(service, name)
  const namedByServices = new Set<string>()
  for (const service of services) {
    const map = maps.get(service.name)!
    const others = [...maps.keys()].filter((name) => name !== service.name)
    for (const { path, node } of oneOrMore(map, 'after')) {
      const name = writtenText(node) ?? ''
      const cycle = waitingPath(services, name, service.name)
      if (!others.includes(name))
        map.source.error(path, say.unknownAfter(describeValue(node), others), nearestWord(name, others), node)
      else if (cycle) map.source.error(path, say.cycle(service.name, cycle), null, node)
      else addUnlessCycle(service, name)
      if (service.kind !== 'step') namedByServices.add(name)
    }
  }
  const steps = services.filter(({ kind, composed }) => kind === 'step' && !composed?.key) // a project has its own order
  for (const [index, step] of steps.entries()) for (const { name } of steps.slice(0, index)) addUnlessCycle(step, name)
  const own = services.filter((service) => isApplication(service) && service.kind !== 'step' && service.at === null)
  for (const { name } of steps.filter((step) => !namedByServices.has(step.name)))
    for (const service of own) addUnlessCycle(service, name)
  // A container may have the name of a part or of canned answers in its code.
  for (const { name } of services.filter(({ part, canned }) => part ?? canned))
    for (const container of services.filter(isContainer)) addUnlessCycle(container, name)
}

/** A service waits for all that its calls lead to. Services that call each other in a cycle start together. */
function awaitedCallees(all: readonly Service[]): [Service, string[]][] {
  const services = all.map(({ name, calls }) => ({ name, calls: calls.map(({ to }) => to) }))
  const reached = new Map(
    services.map((one) => [one.name, [...reachedFrom({ services }, [one])].map(({ name }) => name)]),
  )
  return all.map((service) => [
    service,
    reached.get(service.name)!.filter((other) => !reached.get(other)!.includes(service.name)),
  ])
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
