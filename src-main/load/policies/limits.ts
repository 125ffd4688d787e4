/** Policies that limit the load: the bulkhead, the circuit breaker and the rate limit. */
import { setTimeout as after } from 'node:timers/promises'
import { circuitBreaker, CircuitState, CountBreaker, handleWhenResult, isBrokenCircuitError } from 'cockatiel'
import type { RateLimitSettings } from '@shared/plan/load/client'
import type { Settled } from '../outcome'
import { ConnectionPool } from '../pool'
import { isServiceFailure, type Policy, REFUSALS, refused } from './policy'

/**
 * Limits the simultaneous attempts of a client group over all nodes. It does not use cockatiel's bulkhead, whose queue
 * keeps requests that have already timed out.
 */
export const bulkheadPolicy: Policy = ({ bulkhead: settings, connectTimeoutMs }, { now }) => {
  if (!settings) return null
  const { size, queue } = settings
  const slots = new ConnectionPool(size)
  return (next) => async (request, options) => {
    const begunNs = now()
    const isFree = slots.tryAcquire()
    const mayWait = slots.waiting < queue
    if (!isFree && !(mayWait && (await slots.acquire(connectTimeoutMs)))) {
      return { ...refused(REFUSALS.bulkhead, begunNs, now()), isTimedOut: mayWait }
    }
    try {
      const settled = await next(request, options)
      return isFree ? settled : { ...settled, begunNs }
    } finally {
      slots.release()
    }
  }
}

/**
 * Refuses all attempts while most of them fail, to relieve a struggling service. From time to time one attempt checks
 * whether it has recovered.
 */
export const breakerPolicy: Policy = ({ breaker: settings }, { now }) => {
  if (!settings) return null
  const { failures, of, openMs } = settings
  const breaker = circuitBreaker(
    handleWhenResult((settled) => isServiceFailure(settled as Settled)),
    { halfOpenAfter: openMs, breaker: new CountBreaker({ threshold: failures, size: of }) },
  )
  return (next) => async (request, options) => {
    const begunNs = now()
    const waits = breaker.state === CircuitState.HalfOpen // for the result of the one trial attempt
    try {
      const settled = await breaker.execute(() => next(request, options))
      return waits ? { ...settled, begunNs } : settled
    } catch (error) {
      if (isBrokenCircuitError(error)) return refused(REFUSALS.breaker, begunNs, now())
      throw error
    }
  }
}

/** Limits the attempts per second. An attempt that would have to wait too long is refused. */
export const rateLimitPolicy: Policy = ({ rateLimit: settings }, { now }) => {
  if (!settings) return null
  const limiter = new RateLimiter(settings)
  return (next) => async (request, options) => {
    const begunNs = now()
    const waitMs = limiter.reserve(begunNs / 1e6)
    if (waitMs === null) return refused(REFUSALS.rateLimit, begunNs, begunNs)
    if (waitMs === 0) return next(request, options)
    await after(waitMs)
    return { ...(await next(request, options)), begunNs }
  }
}

/** The generic cell rate algorithm (ITU-T I.371). Its only state is the time at which the next attempt is due. */
export class RateLimiter {
  private dueMs = -Infinity

  constructor(private readonly settings: RateLimitSettings) {}

  /**
   * Reserves the next free time.
   * @returns how long to wait for it, ms; null if that is too long, and nothing is reserved
   */
  reserve(nowMs: number): number | null {
    const { ratePerS, burst, waitMs } = this.settings
    const gapMs = 1000 / ratePerS
    const dueMs = Math.max(this.dueMs, nowMs)
    const leftMs = Math.max(0, dueMs - (burst - 1) * gapMs - nowMs)
    if (leftMs > waitMs) return null
    this.dueMs = dueMs + gapMs
    return leftMs
  }
}
