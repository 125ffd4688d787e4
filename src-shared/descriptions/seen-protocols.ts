/** Nothing in a command or an address says that a service is a gRPC server. Only the calls to it show that. */
import type { Speaks } from '../protocols/protocols'
import { type Description, namedRequestsOf, type Service } from './description'

/** A store needs no such step, since the tap recognizes its connections, and it is a store with `tcp` too. */
export const SEEN_PROTOCOL = 'grpc' satisfies Speaks

/** Returns the services whose `speaks` is only a guess. A part says it in its own file. */
export function servicesWithoutProtocol(description: Description): Service[] {
  const asked = namedRequestsOf(description).map(({ to }) => to)
  return description.services.filter(
    ({ name, kind, part, canned, hasWrittenSpeaks }) =>
      kind === 'server' && !part && !canned && !hasWrittenSpeaks && !asked.includes(name),
  )
}

/** Gives `SEEN_PROTOCOL` to the services for which it was seen. Returns the same description if none changes. */
export function withSeenProtocol(description: Description, wasSeen: (service: Service) => boolean): Description {
  const changed = servicesWithoutProtocol(description).filter((one) => one.speaks !== SEEN_PROTOCOL && wasSeen(one))
  if (changed.length === 0) return description
  const services = description.services.map((one): Service =>
    changed.includes(one) ? { ...one, speaks: SEEN_PROTOCOL } : one,
  )
  return { ...description, services }
}
