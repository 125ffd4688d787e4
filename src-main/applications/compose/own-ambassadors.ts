/**
 * Decides which callers get an ambassador of their own. A port refuses all callers or none, so a fault on one link needs an
 * address that no other caller uses. One caller of a service uses its shared ambassador. For each further one, a Docker
 * link makes the service's names resolve to another ambassador, in that container only.
 */
import { hostNamesOf, networkKeysOf } from '@shared/descriptions/compose/networks'
import type { ResolvedProject } from '@shared/descriptions/compose/resolved'
import type { Service } from '@shared/descriptions/description'
import type { LabNode, OwnAmbassador } from './generated-project'

/** Each is a container. Further callers share, and the result says where they have noticed that. */
const OWN_AMBASSADORS_MAX = 24

export function planOwnAmbassadors(
  project: ResolvedProject,
  services: readonly Service[],
  nodes: readonly LabNode[],
): OwnAmbassador[] {
  /** A service that only the description has is on all networks. */
  const namesFor = (callerKey: string, { name, composed }: Service): string[] => {
    const { key } = composed!
    if (key === null) return [name]
    const shared = networkKeysOf(project, callerKey).filter((one) => networkKeysOf(project, key).includes(one))
    return [...new Set(shared.flatMap((network) => hostNamesOf(project, key, network)))]
  }

  const planned = services.flatMap((called) => {
    if (Object.keys(called.composed!.ports).length === 0) return []
    const others = services.filter((other) => other !== called)
    const callers = others
      .filter(({ kind, calls }) => kind !== 'step' && calls.some(({ to }) => to === called.name))
      .flatMap(({ composed }) => nodes.filter(({ key }) => key === composed!.key))
      // A container in another one's namespace has that one's address and names.
      .filter(({ key }) => !project.services[key]!.network_mode)
    return callers.slice(1).flatMap(({ id: caller, key }) => {
      const taken = others.flatMap((other) => namesFor(key, other))
      const names = namesFor(key, called).filter((name) => !taken.includes(name))
      return names.length > 0 ? { service: called.name, caller, names } : []
    })
  })
  return planned.slice(0, OWN_AMBASSADORS_MAX).map((one, at) => ({ ...one, alias: `faultline-link-${at + 1}` }))
}
