/** What the faults of a run did to each named request, and to the calls between services. Ratios are 0…1. */
import type { UnreadFields } from '../../protocols/unread'
import { type ProtocolName, type ProtocolTraits, traitsOf } from '../../protocols/protocols'
import type { Times } from './response'

/** How many requests were bad for one reason: the `error` of their operation, or `LATE`. */
export interface ErrorCount {
  error: string
  /** of the answers, if there were any */
  status?: number
  requests: number
}

/** The reason of a request that succeeded, but took longer than the first objective allows. */
export const LATE = 'late'

/**
 * The time in which a fault was in force, or the baseline. It covers the requests that were due in it, but one that a
 * fault has hurt in flight counts for that fault. So does a call that failed, was given up or took long.
 */
export interface Period {
  /** null = the baseline, as far as no fault was in force */
  fault: string | null
  /** since load start */
  from_ms: number
  to_ms: number
}

export interface ImpactRow extends Period {
  /** other faults that were in force during a part of it; absent = none */
  with?: string[]
  /** one for each request of the load */
  requests: RequestImpact[]
}

/** The time in which requests still failed after a fault: until service was back, the next fault began, or the load ended. */
export interface Aftermath extends Period {
  fault: string
  requests: RequestImpact[]
  links: ({ link: string } & Omit<LinkPeriod, keyof Period>)[]
}

export interface RequestImpact {
  name: string
  total: number
  good: number
  /** null = no request was due */
  availability: number | null
  /** how long clients waited, whatever the outcome */
  response_ms: Pick<Times, 'p50' | 'p99' | 'max'>
  /** the commonest one; absent if all requests were good */
  error?: ErrorCount
  /** those that were never sent, because a login had failed. They count only as failures of that login; absent = none */
  unsent?: number
  /** of the few requests that waited beyond the read timeout; absent = none did. They count as timeouts above */
  real_ends?: RealEnd[]
}

/** Whether nearly all requests were bad. A few good ones, such as cached answers, don't make that a degradation. */
export const isNearlyAllBad = (availability: number | null): boolean => availability !== null && availability <= 0.1

/** Fewer bad requests are no outage. A rare request may be due only once or twice during a fault. */
export const OUTAGE_REQUESTS_MIN = 3

/** Whether nearly all requests were bad, and enough of them to tell. */
export const isOutage = (availability: number | null, badRequests: number): boolean =>
  isNearlyAllBad(availability) && badRequests >= OUTAGE_REQUESTS_MIN

/** Whether all requests of a name were sent, and were good. */
export const keptWorking = ({ availability, unsent }: RequestImpact): boolean => availability === 1 && !unsent

/** A request that timed out during a fault, and whose connection stayed open until it really ended. */
export interface LongWait {
  fault: string
  op: string
  /** since it was sent */
  tookMs: number
  /** `waiting`: it had no answer when the fault or the load ended */
  ending: 'ok' | 'failed' | 'waiting'
  error?: string
}

/** The requests that ended in one way. */
export interface RealEnd extends Pick<LongWait, 'ending' | 'error'> {
  requests: number
  /** the longest of their waits */
  ms: number
}

export interface LinkResult extends UnreadFields {
  /** such as `web->payments` */
  link: string
  /** `tcp` also for a database, and for HTTP that the lab can't read, as with TLS */
  speaks: 'http' | 'tcp'
  /** present if its calls are statements */
  protocol?: Exclude<ProtocolName, 'http'>
  /** the called service sends data on it without being asked, as on a subscription. Any request may depend on that */
  feed?: true
  /** it leads to a broker, but carried no publish that `broker-error` can refuse, as when the caller only consumes */
  unrefusable?: true
  /** the requests that caused its calls in the baseline; null = that is not known, so all requests count */
  used_by: string[] | null
  /** the routes that the caller calls on its own clock, such as `GET /health`; absent = none were found */
  background?: string[]
  periods: LinkPeriod[]
}

export interface LinkPeriod extends Period {
  /** users' requests that were due: those in `used_by`, or all */
  requests: number
  /**
   * Only if the link has calls (`hasCalls`): those for users that began, and those that the called service could not do
   * or has cut off. Logins count only among the latter.
   */
  calls?: number
  failed?: number
  /** null = there were no requests */
  calls_per_request?: number | null
  /** calls on the caller's own clock. They count in no other figure but connections and bytes */
  background_calls?: number
  /** how many statements and logins got each error code, such as `40P01`; absent = none did */
  errors?: Record<string, number>
  /** waits that the caller ended by closing the connection, for whatever reason */
  given_up: number
  connections: number
  sent_bytes: number
  received_bytes: number
  /** Attempts to connect hung or were refused. Those are not seen, so the numbers above are lower bounds. */
  unseen?: 'hanging' | 'refused'
  /** that was so only in a part of the period */
  unseen_in_part?: true
  /** absent unless the caller itself gave up after about the same time again and again */
  timeout?: SeenTimeout
  /** the longest call, if it took a second or more and no timeout was found */
  waited_ms?: number
  /** that call got no complete answer */
  unanswered?: true
}

export interface SeenTimeout {
  /** median time after which the caller gave up */
  ms: number
  /** the waits that show it */
  calls: number
  /** how often it gave up for one request of a user; absent = the records don't tell */
  times?: number
  /** the users' clients timed out before the caller answered, so it may have tried more often */
  at_least?: true
  /** whether it called again after it had given up once; absent = it gave up more often, or the records don't tell */
  retried?: boolean
}

/** A link in the timeline. The values cover the same sliding window as availability; null = no request was due. */
export interface LinkSeries extends Pick<LinkResult, 'link' | 'speaks' | 'protocol' | 'used_by'> {
  /** for each bin: calls for each request, or else bytes from the caller for each request */
  perRequest: (number | null)[]
}

type LinkProtocol = Pick<LinkResult, 'speaks' | 'protocol'>

/** Returns the two fields in which a result names the protocol of a link. @param protocol null = it was not read */
export const protocolFields = (protocol: ProtocolName | null): LinkProtocol =>
  protocol === 'http' ? { speaks: 'http' } : { speaks: 'tcp', ...(protocol && { protocol }) }

export const linkTraits = ({ speaks, protocol }: LinkProtocol): ProtocolTraits => traitsOf(protocol ?? speaks)

/** Whether the figures of a link count calls. Otherwise they count bytes. */
export const hasCalls = (link: LinkProtocol): boolean => linkTraits(link).namedBy !== null
