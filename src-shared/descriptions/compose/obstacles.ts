/** Says why the lab can't run a service of a compose project as a container. `isolation.ts` decides which keys it refuses. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { isKnownKey, keysThatAre, MOUNT_TYPES, sharedServicesOf } from './isolation'
import type { ResolvedService } from './resolved'

const say = message.composed.obstacles

/** What the refusals need to know of a service. It has no secret. */
export interface Demands {
  /** its keys that the lab refuses; the value is empty unless it says what the service would join, or the type of a mount */
  refused: { key: string; value: string }[]
  /** keys of the services whose namespaces or volumes it shares */
  shares: string[]
}

export const demandsOf = (service: ResolvedService): Demands => ({
  refused: keysThatAre('refused', service).map(([key, value]) => ({
    key,
    value: (key === 'volumes' ? otherMountTypeOf(service) : isKnownKey(key) && [value].flat().find(isOutside)) || '',
  })),
  shares: sharedServicesOf(service),
})

const otherMountTypeOf = ({ volumes = [] }: ResolvedService): string | undefined =>
  volumes.find(({ type }) => !MOUNT_TYPES.includes(type))?.type

const isOutside = (value: unknown): value is string => typeof value === 'string' && !value.startsWith('service:')

/**
 * Returns a sentence for each reason why a service can't be a container of the lab, with its remedy.
 *
 * @param own its key in the compose file, and our name
 * @param containers keys of all services that run as containers
 */
export function obstaclesOf(
  own: { key: string; name: string },
  { refused, shares }: Demands,
  containers: readonly string[],
): Message[] {
  const reasons = [
    ...refused.map(({ key, value }) => reasonFor(own.key, key, value)),
    ...shares.filter((other) => !containers.includes(other)).map((other) => say.sharesAbsent(own.key, other)),
  ]
  return reasons.map((reason) => say.withRemedy(reason, own.key, own.name))
}

function reasonFor(service: string, key: string, value: string): Message {
  if (key === 'provider' || key === 'models' || key === 'pre_start' || key === 'use_api_socket')
    return say[key](service)
  if (!isKnownKey(key)) return say.unknownKey(service, key)
  if (key === 'volumes') return say.mountType(service, value)
  return value === 'host' ? say.hostNetwork(service) : say.outside(service, `${key}: ${value}`)
}
