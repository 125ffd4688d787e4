/** The processes of a node that a fault can name: those of `run`, and the programs in `children`. */
import { message } from '../../languages/message'
import { has } from '../capabilities'
import type { Plan, Target } from '../plan'
import { anyOf, nearestWord } from '../../yaml/nearest'
import type { EntryPaths, Source } from '../../yaml/source'
import { settled } from '../targets/same'
import { MONKEY } from '../time/unfold'
import { serviceOf } from '../topology/services'
import { type Description, groupsOf, textFor } from '../../descriptions/description'

export const processesOf = ({ run, children }: Description, node: string): string[] => [
  ...Object.keys(run).filter((name) => textFor(run[name]!, node) !== null),
  ...children,
]

/**
 * Checks the parameter `process` of all faults.
 *
 * @param description null = the system has none, or it isn't at hand
 */
export function checkProcesses(
  { cluster, timeline, monkey }: Plan,
  entryPaths: EntryPaths,
  source: Source,
  description: Description | null,
): void {
  const faults = [
    ...timeline.map((spec) => ({ ...spec, path: `${entryPaths.get(spec.id)!}.process` })),
    ...(monkey?.faults ?? []).map((spec) => ({ ...spec, path: MONKEY })),
  ]
  for (const { values, target, path } of faults) {
    const { process: name, disk } = values
    if (typeof name !== 'string') continue
    if (!has({ cluster }, 'commands')) source.error(path, message.descriptions.faults.oneProcess)
    else if (disk === 'empty') source.error(path, message.descriptions.faults.sharedFolder)
    const container = candidatesOf(target, cluster.nodes)
      .map((id) => serviceOf(cluster, id))
      .find((service) => service?.isContainer)
    if (container) source.error(path, message.composed.faults.process(container.name))
    if (container || !description) continue
    const groupOf = (id: string): Description =>
      description.services.find((service) => service.name === serviceOf(cluster, id)?.name)?.description ?? description
    const known = groupsOf(description).flatMap(({ run, children }) => [...Object.keys(run), ...children])
    const lacking = candidatesOf(target, cluster.nodes).filter((id) => !processesOf(groupOf(id), id).includes(name))
    if (!known.includes(name))
      source.error(
        path,
        message.descriptions.faults.unknownProcess(description.name, name, known),
        nearestWord(name, known) ?? anyOf(known),
      )
    else if (lacking.length > 0) source.error(path, message.descriptions.faults.notOnTarget(lacking, name))
  }
}

/** Returns the nodes that a target can select. */
export function candidatesOf(written: Target, nodes: Plan['cluster']['nodes']): string[] {
  const target = settled(written)
  if (target.kind === 'node') return [target.node]
  if (target.kind === 'set' && !target.isByRole) return target.parts.flatMap(({ others }) => others)
  return nodes.filter(({ support }) => !support).map(({ id }) => id)
}
