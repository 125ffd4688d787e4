/** The list of faults as plain data: for the command line, the window and the handbook. */
import type { Message } from '../../languages/text'
import { traitsOf } from '../../protocols/protocols'
import { faultFamilies, type FaultFamily } from '../../vocabulary/runs'
import type { Capability } from '../capabilities'
import type { Field } from '../../yaml/field'
import { defaultsOf, protocolsOf } from './call-hook'
import { type Fault, faultKinds } from './index'

export interface CatalogueParameter {
  name: string
  kind: Field<unknown>['kind']
  help: Message
  /** the default in the notation of plans; '' = optional, without a default; null = required */
  initial: string | null
  /** smallest and largest value in the notation of plans; null = no limit */
  least: string | null
  most: string | null
  /** the accepted words of a choice; empty for other kinds */
  options: readonly string[]
}

export interface CatalogueFault {
  fault: string
  family: FaultFamily
  help: Message
  everyday: readonly Message[]
  caution: Message | null
  targets: Fault['targets']
  parameters: CatalogueParameter[]
  /** a valid entry of a timeline */
  example: string
}

/** Returns all faults by family, and within a family in the order of the list. */
export function catalogue(): CatalogueFault[] {
  return faultFamilies.flatMap((family) => faultKinds.filter((fault) => fault.family === family).map(describe))
}

function describe(fault: Fault): CatalogueFault {
  const { kind, family, help, everyday, caution, targets } = fault
  const parameters = Object.entries(fault.parameters).map(([name, field]) => describeParameter(name, field))
  return { fault: kind, family, help, everyday, caution, targets, parameters, example: exampleOf(fault, parameters) }
}

export function describeParameter(name: string, field: Field<unknown>): CatalogueParameter {
  const limit = (value: number | undefined): string | null =>
    value === undefined || !Number.isFinite(value) ? null : field.format(value)
  return {
    name,
    kind: field.kind,
    help: field.help,
    initial: field.initial === undefined ? null : field.initial === null ? '' : field.format(field.initial),
    least: limit(field.min),
    most: limit(field.max),
    options: field.options ?? [],
  }
}

const EXAMPLE_TARGET: Record<Fault['targets'], string> = {
  nodes: ', target: leader',
  'nodes or links': ', target: leader',
  groups: '',
  none: '',
}

const SERVICE_TARGET: Partial<Record<Capability, string>> = {
  services: ', target: web->payments',
  'http-links': ', target: web->payments',
  'container-links': ', target: payments',
}

/** Returns an entry with the required parameters only. */
function exampleOf(fault: Fault, parameters: readonly CatalogueParameter[]): string {
  const { kind, targets } = fault
  const required = parameters
    .filter(({ initial }) => initial === null)
    .map((parameter) => `, ${parameter.name}: ${valueFor(parameter)}`)
  const change = fault.membersChange({}, ['n6'])
  const target = change?.kind === 'change' && change.joins.includes('n6') ? ', target: n6' : EXAMPLE_TARGET[targets]
  const ofServices = storeTarget(fault) ?? fault.needs.map((need) => SERVICE_TARGET[need]).find(Boolean)
  return `{ id: ${kind}-1, at: 2s, for: 5s, fault: ${kind}${ofServices ?? target}${required.join('')} }`
}

/** Returns the target of a fault that acts only on the calls to a database, or only on those to a broker. */
function storeTarget(fault: Fault): string | undefined {
  if (fault.hook === null) return undefined
  const traits = protocolsOf(fault.hook, defaultsOf(fault)).map(traitsOf)
  if (traits.some(({ callsApplication }) => callsApplication)) return undefined
  return `, target: web->${traits.every(({ dataIn }) => dataIn === 'queues') ? 'broker' : 'db'}`
}

/** Returns the value after `e.g.` in the help text, else the first accepted word, else the smallest value. */
function valueFor({ name, help, options, least }: CatalogueParameter): string {
  const named = new RegExp(String.raw`e\.g\. (?:${name}: )?(\{.*\}|[^\s,;]+)`).exec(String(help))?.[1]
  return named ?? options[0] ?? least ?? 'n1'
}
