/** What a trainee knows of how the services are deployed: recent changes, settings, and room for more replicas. */
import { z } from 'zod'
import type { Description } from '../../descriptions/description'
import { type SettingTexts, settingValue } from '../../descriptions/sections/settings'
import { servicesUsing } from '../../descriptions/setting-use'
import { listDeployable } from '../deployable'
import { faultOf } from '../faults'
import type { FaultSpec, Plan } from '../plan'
import { namedServices } from '../../services/names'
import { isSpare, serviceOf } from '../topology/services'

const change = z.object({
  /** `c1` is the oldest */
  id: z.string(),
  /** since load start; negative before it */
  atMs: z.number(),
  /** the service, or the replicas if they are not all */
  place: z.string(),
  /** null = its author is unknown, or has said nothing */
  by: z.string().nullable(),
  text: z.string().nullable(),
  /** the trainee made it */
  isOwn: z.boolean(),
  /** `from` names all values that the replicas had */
  settings: z.array(z.object({ name: z.string(), from: z.string(), to: z.string() })),
  /** what a rollback deploys, and where. No settings = only the code has changed */
  undo: z.array(z.object({ target: z.string(), settings: z.record(z.string(), z.string()) })),
})
export type Change = z.infer<typeof change>

export const controls = z.object({
  /** oldest first */
  changes: z.array(change),
  /** `value` names all that its replicas have. `options`: empty = it is typed. `isOn`: it is a flag that is true */
  settings: z.array(
    z.object({
      name: z.string(),
      value: z.string(),
      options: z.array(z.string()),
      isOn: z.boolean(),
      services: z.array(z.string()),
    }),
  ),
  scalable: z.array(z.object({ service: z.string(), most: z.number() })),
})
export type Controls = z.infer<typeof controls>

export const NO_CONTROLS: Controls = { changes: [], settings: [], scalable: [] }

/** A fault that has begun. */
export interface BegunFault {
  spec: Pick<FaultSpec, 'entry' | 'fault' | 'values'>
  nodes: readonly string[]
  atMs: number
  isUndone: boolean
  isOwn: boolean
}

/** @param faults oldest first. Only deployments show: people announce them, which they don't do with other faults */
export function controlsOf(plan: Plan, description: Description | null, faults: readonly BegunFault[]): Controls {
  if (!description) return NO_CONTROLS
  const planned = plan.cluster.described?.settings ?? {}
  const told = plan.drill?.changes ?? []
  const earlier = told.flatMap(({ agoMs, service, by, text, was }) => {
    if (agoMs === null || service === null) return []
    const settings = Object.entries(was).map(([name, from]) => ({ name, from, to: planned[name]! }))
    const undo = [{ target: service, settings: was }]
    return { atMs: -agoMs, place: service, by, text, isOwn: false, settings, undo }
  })
  const ofNodes = new Map<string, SettingTexts>()
  /** A deployment can also change a variable, which each service has its own value for. */
  const atStart = (node: string, name: string): string => {
    const service = serviceOf(plan.cluster, node)?.name
    const having = () => listDeployable(plan, description).filter((one) => one.name === name)
    return planned[name] ?? having().find((one) => service === undefined || one.service === service)?.value ?? ''
  }
  const deployed = faults.flatMap(({ spec, nodes, atMs, isUndone, isOwn }) => {
    if (!faultOf(spec.fault).deploys) return []
    const given = spec.values['settings'] as SettingTexts
    const before = (node: string): SettingTexts =>
      Object.fromEntries(Object.keys(given).map((name) => [name, ofNodes.get(node)?.[name] ?? atStart(node, name)]))
    // The form of a drill doesn't know which nodes a fault will hit.
    const groups = [...Map.groupBy(nodes, (node) => JSON.stringify(before(node))).values()]
    const undo =
      groups.length === 0
        ? [{ target: `same as ${spec.entry}`, settings: before('') }]
        : groups.map((alike) => ({ target: placesOf(alike, plan).join(' or '), settings: before(alike[0]!) }))
    const settings = Object.entries(given).map(([name, to]) => {
      const from = [...new Set(undo.map((one) => one.settings[name]))].join(' / ')
      return { name, from, to }
    })
    for (const node of isUndone ? [] : nodes) ofNodes.set(node, { ...ofNodes.get(node), ...given })
    const { by = null, text = null } = told.find(({ fault }) => fault === spec.entry) ?? {}
    return { atMs, place: placesOf(nodes, plan).join(', '), by, text, isOwn, settings, undo }
  })
  return {
    changes: [...earlier.toSorted((a, b) => a.atMs - b.atMs), ...deployed].map((one, i) => ({
      id: `c${i + 1}`,
      ...one,
    })),
    settings: Object.entries(description.settings).flatMap(([name, setting]) => {
      const services = servicesUsing(description, name)
      const nodes = plan.cluster.nodes.filter(
        ({ id, spare }) => !spare && services.includes(serviceOf(plan.cluster, id)!.name),
      )
      const values = [...new Set(nodes.map(({ id }) => ofNodes.get(id)?.[name] ?? planned[name] ?? setting.text))]
      const options = setting.kind === 'flag' ? ['true', 'false'] : setting.options
      const isOn = values.some((value) => settingValue(name, setting, value) === true)
      return services.length === 0 ? [] : { name, value: values.toSorted().join(' / '), options, isOn, services }
    }),
    scalable: namedServices(plan.cluster).flatMap(({ name, nodes }) =>
      nodes.some((id) => isSpare(plan.cluster, id)) ? { service: name, most: nodes.length } : [],
    ),
  }
}

/** Returns the service if these are all of its usual replicas, and otherwise the nodes. */
function placesOf(nodes: readonly string[], { cluster }: Plan): readonly string[] {
  const service = serviceOf(cluster, nodes[0] ?? '')
  const usual = cluster.nodes.filter(({ id, spare }) => service?.nodes.includes(id) && !spare)
  const isWhole =
    service?.name && usual.every(({ id }) => nodes.includes(id)) && nodes.every((id) => service.nodes.includes(id))
  return isWhole ? [service.name] : nodes
}
