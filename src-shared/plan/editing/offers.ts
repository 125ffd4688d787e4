/**
 * The faults that the planner offers for a system, with targets and parameters that are valid there. The checks of a
 * plan decide: each candidate is tried as the only fault of a plan on that system.
 */
import { descriptionFor, type Systems } from '../../descriptions/in-plan'
import { traitsOf } from '../../protocols/protocols'
import { namedServices } from '../../services/names'
import type { PlanService } from '../../services/service'
import { addItem, applyEdit, applyEdits, asYaml, valueAt } from '../../yaml/edit'
import { flowMap } from '../../yaml/field'
import type { Problem } from '../../yaml/source'
import { capabilitiesOf, has, lacking } from '../capabilities'
import { listDeployable } from '../deployable'
import { type Fault, faultOf } from '../faults'
import { defaultsOf, maySpeak, protocolsOf } from '../faults/call-hook'
import { catalogue } from '../faults/catalogue'
import { outlineOf, parsePlan } from '../parse'
import type { Plan } from '../plan'
import { fixesOf } from './fix'

/** The target and the parameters of an entry, as they are written in a plan. */
export type EntryValues = Readonly<Record<string, string>>

const ENTRY = 'timeline[0]'
const CORRECTIONS_MAX = 4

/** Returns the offer for the system of a plan. It is empty if the syntax, the system or the load has errors. */
export function offersFor(text: string, systems: Systems): Offers {
  const outline = outlineOf(text, systems)
  if (!outline?.root || outline.document.errors.length > 0) return new Offers('', systems)
  const { cluster, load, callByCall, timeouts } = outline.document.toJS() as Record<string, unknown>
  const parts = Object.entries({ faultline: 1, title: 'Offers', cluster, load, callByCall, timeouts })
  const bare = parts.map(([key, value]) => (value === undefined ? '' : `${key}: ${JSON.stringify(value)}\n`)).join('')
  if (latest?.bare !== bare || latest.systems !== systems) latest = new Offers(bare, systems)
  return latest
}

/** Most edits leave the system as it is. */
let latest: Offers | null = null

export class Offers {
  private readonly plan: Plan | null
  private readonly tried = new Map<string, EntryValues | null>()

  /** @param bare a plan with nothing but the system and its load */
  constructor(
    readonly bare: string,
    readonly systems: Systems,
  ) {
    const { plan } = parsePlan(bare, systems)
    this.plan = plan && has(plan, 'load') ? plan : null
  }

  /** Whether the system can have this fault; with `place`, at that target. */
  has(fault: string, place?: EntryValues): boolean {
    return !this.entries(fault, place).next().done
  }

  /**
   * Yields valid values for a fault, the usual ones first.
   * @param place the target, and `path` if the fault is on the links of clients; absent = all simple targets in turn
   */
  *entries(kind: string, place?: EntryValues): Generator<EntryValues> {
    const [fault, { plan }] = [faultOf(kind), this]
    if (!plan || lacking(capabilitiesOf(plan), fault.needs) !== null) return
    for (const candidate of candidatesFor(fault, plan, this.systems, place)) {
      const key = JSON.stringify([kind, candidate])
      if (!this.tried.has(key)) this.tried.set(key, this.tryAlone(fault, candidate))
      const values = this.tried.get(key)
      if (values) yield values
    }
  }

  private tryAlone({ kind, parameters }: Fault, candidate: EntryValues): EntryValues | null {
    const item = entryText({ id: 'tried', at: '0s', for: '5s', fault: kind, ...candidate })
    const text = applyEdits(this.bare, [(now) => addItem(now, 'timeline', item)])
    const valid = corrected(text, ENTRY, this.systems, { mayWiden: true })
    return 'text' in valid ? valuesAt(valid.text, ENTRY, ['target', ...Object.keys(parameters)]) : null
  }
}

export const entryText = (values: EntryValues): string =>
  `{ ${Object.entries(values)
    .map((pair) => pair.join(': '))
    .join(', ')} }`

/** Returns those keys of an entry that the text has. */
export const valuesAt = (text: string, entry: string, keys: readonly string[]): EntryValues =>
  Object.fromEntries(
    keys.flatMap((key) => {
      const value = valueAt(text, `${entry}.${key}`)
      return value === null ? [] : [[key, value]]
    }),
  )

export interface Allowance {
  /** The blast radius may grow. */
  mayWiden?: boolean
  /** errors that the plan had before; they may stay, unless they are in the entry */
  former?: readonly Problem[]
}

/**
 * Applies the corrections that the checks suggest for the parameters of an entry and for the phases, until the plan is
 * valid. The fault, its target and its times stay.
 */
export function corrected(
  text: string,
  entry: string,
  systems: Systems,
  { mayWiden = false, former = [] }: Allowance = {},
): { text: string } | { error: Problem } {
  const keptIn = (now: string): string =>
    JSON.stringify([valuesAt(now, entry, ['fault', 'target', 'at', 'for']), mayWiden || valueAt(now, 'blastRadius')])
  const isOwn = ({ path }: Problem): boolean => path.startsWith(`${entry}.`)
  let now = text
  for (let turn = 0; ; turn++) {
    const error = errorsIn(now, systems).find((one) => isOwn(one) || !former.some(({ path }) => path === one.path))
    if (!error) return { text: now }
    const canCorrect = turn < CORRECTIONS_MAX && (isOwn(error) || error.path.startsWith('phases.'))
    const [fix] = canCorrect ? fixesOf(now, error) : []
    const next = fix && applyEdit(now, fix.edit)
    if (!next || keptIn(next) !== keptIn(now)) return { error }
    now = next
  }
}

export const errorsIn = (text: string, systems: Systems): Problem[] =>
  parsePlan(text, systems).problems.filter(({ severity }) => severity === 'error')

/** Returns the catalogue's example with each target, and with the parameters that depend on the system. */
function candidatesFor(fault: Fault, plan: Plan, systems: Systems, place?: EntryValues): EntryValues[] {
  const required = REQUIRED.get(fault.kind)
  const spares = plan.cluster.nodes.flatMap(({ id, spare }) => (spare ? id : []))
  const change = fault.membersChange({}, ['spare'])
  const joining = change?.kind === 'change' && change.joins.length > 0 ? change.named : null
  const places: EntryValues[] = joining === 'target' ? spares.map((target) => ({ target })) : usualPlaces(fault, plan)
  const withSpare = (values: EntryValues): EntryValues[] => spares.map((spare) => ({ ...values, with: spare }))
  const own = fault.deploys ? deployments(plan, systems) : joining === 'with' ? places.flatMap(withSpare) : places
  const placed = own.map((values) => {
    const { target, ...parameters } = { ...values, ...place } as EntryValues
    return { ...(target !== undefined && { target }), ...required, ...parameters }
  })
  return [...new Map(placed.map((values) => [JSON.stringify(values), values])).values()]
}

/** The parameters without a default, as the example of each fault has them. */
const REQUIRED = new Map(
  catalogue().map(({ fault, example }) => [
    fault,
    valuesAt(`entry: ${example}`, 'entry', Object.keys(faultOf(fault).parameters)),
  ]),
)

/** A new deployment keeps the value that the plan has, until a person changes it. */
function deployments(plan: Plan, systems: Systems): EntryValues[] {
  const description = descriptionFor(plan, systems)
  return (description ? listDeployable(plan, description) : []).map(({ service, name, value }) => ({
    target: asYaml(service || 'all'),
    settings: flowMap({ [name]: value }),
  }))
}

/** Dependencies come first, because they are what people want to break. */
function usualPlaces(fault: Fault, plan: Plan): EntryValues[] {
  const services = namedServices(plan.cluster).toReversed()
  const { hook, targets } = fault
  const isOnService = fault.wholeServices({ capabilities: capabilitiesOf(plan), services }) !== null
  if (!isOnService && (targets === 'groups' || targets === 'none')) return [{}]
  const reached = services.filter(({ speaks }) => !hook || maySpeak(speaks, protocolsOf(hook, defaultsOf(fault))))
  // A service whose protocol isn't declared only may speak the one that a fault on calls needs.
  const isGuess = ({ speaks }: PlanService): number => Number(hook !== null && traitsOf(speaks).namedBy === null)
  const links = reached
    .toSorted((a, b) => isGuess(a) - isGuess(b))
    .flatMap((called) =>
      services.flatMap(({ name, calls }) => (calls.includes(called.name) ? `${name}->${called.name}` : [])),
    )
  const roles = [
    ...(has(plan, 'leader') ? ['leader', 'follower'] : []),
    'any',
    ...plan.cluster.nodes.map(({ id }) => id),
  ]
  const names = [
    ...(targets === 'nodes or links' ? links : []),
    ...(services.length > 0 ? reached.map(({ name }) => name) : roles),
  ]
  const places = names.map((name) => ({ target: asYaml(name) }))
  // A single node has no links but those of its clients.
  return [...places, ...('path' in fault.parameters ? places.map((place) => ({ ...place, path: 'client' })) : [])]
}
