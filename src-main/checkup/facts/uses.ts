/** Which requests use which links and services, as single requests have shown it. */
import { calleeOf } from '@shared/call-by-call/settings'
import type { Timeouts } from '@shared/timeouts/timeouts'

/** Returns the names of the requests that cause calls on a link without a fault. */
export const usersOfLink = ({ requests }: Timeouts, link: string): string[] =>
  requests.filter(({ calls }) => calls.some((one) => one.link === link && !one.is_fallback)).map(({ name }) => name)

/** Whether a request was seen to cause no call to a service, and is not sent to it. */
export function isBystander({ requests }: Timeouts, request: string, service: string): boolean {
  const own = requests.find(({ name }) => name === request)
  return own !== undefined && own.to !== service && !own.calls.some(({ link }) => calleeOf(link) === service)
}
