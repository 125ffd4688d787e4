/**
 * Tells a part who calls it. A server that names its own address to its clients, as Kafka does, has to name each caller's
 * own link. It tells the callers apart by the port at which they arrive.
 */
import type { PlanService } from '../../services/service'
import { type Description, type Service, servicesAndSteps } from '../description'
import { namesIn } from './names'

/** What the text of a value with `callers` can name, for one caller after the other. */
export const CALLER_NAMES = ['caller.id', 'caller.number', 'caller.port', 'caller.link', 'caller.link.port']

/** A node that calls a part. */
export interface Caller {
  id: string
  /** the port of its link on 127.0.0.1 */
  linkPort: number
}

/** Returns the nodes and steps that call a service. @param shape a service that it doesn't list has the nodes of its description */
export const callersOf = (
  { name }: Service,
  whole: Description,
  shape: readonly Pick<PlanService, 'name' | 'nodes'>[],
): string[] =>
  servicesAndSteps(whole)
    .filter(({ calls }) => calls.some(({ to }) => to === name))
    .flatMap((caller) => shape.find((one) => one.name === caller.name)?.nodes ?? caller.description.nodes)

/** Returns the name of the port to which a caller's link leads; null = all callers share the port for clients. */
export const portFor = (caller: string, { values }: Description): string | null =>
  Object.values(values).some((value) => value.kind === 'callers' && namesIn(value.each).includes('caller.port'))
    ? `for:${caller}`
    : null

/** Returns the description with the ports that it opens for these callers. */
export function withPortsFor(callers: readonly string[], description: Description): Description {
  const more = callers.flatMap((caller) => portFor(caller, description) ?? [])
  return more.length === 0 ? description : { ...description, ports: [...description.ports, ...more] }
}

/** Returns the values of `CALLER_NAMES`. @param port the part's port for this caller */
export const callerValues = ({ id, linkPort }: Caller, index: number, port: number): Record<string, string> => ({
  'caller.id': id,
  'caller.number': String(index + 1),
  'caller.port': String(port),
  'caller.link': `127.0.0.1:${linkPort}`,
  'caller.link.port': String(linkPort),
})
