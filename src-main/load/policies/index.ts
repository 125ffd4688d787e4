/**
 * Combines the client policies, outermost first. Each retry therefore passes the breaker again and needs a free slot
 * like any other attempt.
 */
import type { ClientSettings } from '@shared/plan/load/client'
import { breakerPolicy, bulkheadPolicy, rateLimitPolicy } from './limits'
import type { Send, Policy, PolicyContext } from './policy'
import { fallbackPolicy, hedgePolicy } from './reads'
import { retryPolicy } from './retry'

const policies: readonly Policy[] = [
  fallbackPolicy,
  retryPolicy,
  breakerPolicy,
  rateLimitPolicy,
  bulkheadPolicy,
  hedgePolicy,
]

/** @returns a function that sends a request through all policies of the plan */
export function withPolicies(settings: ClientSettings, around: PolicyContext): Send {
  return policies.reduceRight((next, policy) => policy(settings, around)?.(next) ?? next, around.send)
}
