/** Which settings reach the processes of a service, and so can be changed by a restart. */
import type { Description, Service } from './description'
import { namesIn } from './texts/names'

/** Returns the settings of the whole description that a service's commands, variables, files or answers contain. */
export function settingsUsedBy(service: Service, whole: Description): string[] {
  const { description, part, canned } = service
  const { run, env, files, setup } = description
  const answers = canned?.answers ?? []
  const own = [
    ...namesReachedFrom([run, env, files, setup, answers], description),
    ...answers.flatMap(({ delay }) => (typeof delay === 'number' ? [] : delay.setting)),
  ]
  const used = part
    ? [
        ...namesReachedFrom(
          own.map((name) => part.settings[name]),
          whole,
        ),
      ]
    : own
  return Object.keys(whole.settings).filter((name) => used.includes(name))
}

/** Returns the service whose number of replicas a setting is; undefined = there is none. */
export const serviceScaledBy = ({ services }: Description, setting: string): Service | undefined =>
  services.find(({ replicasFrom }) => replicasFrom === setting)

/** Returns the names of the services to which the fault `deploy` can give another value of a setting. */
export function servicesUsing(description: Description, setting: string): string[] {
  if (serviceScaledBy(description, setting)) return []
  return description.services
    .filter((service) => service.at === null)
    .filter((service) => settingsUsedBy(service, description).includes(setting))
    .map(({ name }) => name)
}

/** Returns the placeholders in all texts of `data`, and in the values that these name, without node and unit. */
function namesReachedFrom(data: unknown, description: Description, found = new Set<string>()): Set<string> {
  const { nodes, values } = description
  if (typeof data === 'object' && data !== null)
    for (const inner of Object.values(data)) namesReachedFrom(inner, description, found)
  for (const placeholder of typeof data === 'string' ? namesIn(data) : []) {
    const [first = '', second = first] = placeholder.split('.')
    const name = nodes.includes(first) ? second : first
    if (found.has(name)) continue
    found.add(name)
    if (Object.hasOwn(values, name)) namesReachedFrom(values[name], description, found)
  }
  return found
}
