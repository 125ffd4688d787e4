/**
 * Repeats requests that the service did not answer. A write keeps its client id and sequence number, so a node that has
 * already executed it returns the stored answer, and the write happens only once. If one attempt leaves a write
 * unknown, it stays unknown until an attempt succeeds: a later refusal says nothing about the earlier attempt.
 *
 * A system without such numbers would execute a repeated write twice, so a write that is unknown there is not repeated,
 * unless it is idempotent.
 */
import { DelegateBackoff, handleWhenResult, retry } from 'cockatiel'
import { backoffMs } from '@shared/plan/load/client'
import { RETRIES_MAX, RETRY_DEFAULTS } from '@shared/plan/load/retries'
import type { Settled } from '../outcome'
import { isServiceFailure, type Policy, type Send } from './policy'

/** `last` alone decides whether another attempt makes sense. */
interface RetryState {
  all: Settled
  last: Settled
  retries: number
  isRepeatable: boolean
}

export const retryPolicy: Policy = ({ retry: planned }, { random, hasSessions, changedRetries }) => {
  const settings = planned ?? RETRY_DEFAULTS
  const { jitter, budget: share } = settings
  const times = (): number => changedRetries() ?? planned?.times ?? 0
  const budget = share === null ? null : new RetryBudget(share)
  const wants = (tried: unknown): boolean => {
    const { last, retries, isRepeatable } = tried as RetryState
    return (
      isServiceFailure(last) &&
      (isRepeatable || last.outcome !== 'unknown') &&
      retries < times() &&
      (budget?.spend() ?? true)
    )
  }
  const backoff = new DelegateBackoff<{ attempt: number }>(
    ({ attempt }) => backoffMs(settings, attempt) * (jitter === 'full' ? random() : 1),
  )
  const policy = retry(handleWhenResult(wants), { maxAttempts: RETRIES_MAX, backoff })

  async function withRetries(next: Send, ...[request, options]: Parameters<Send>): Promise<Settled> {
    budget?.onOperation()
    const isRepeatable = hasSessions || request.isIdempotent === true
    let before: Settled | null = null
    const { all } = await policy.execute(async ({ attempt }): Promise<RetryState> => {
      const last = await next(request, options)
      before = before === null ? last : mergeAttempts(before, last)
      return { all: before, last, retries: attempt, isRepeatable }
    })
    return all
  }

  return (next) => (request, options) => (times() === 0 ? next(request, options) : withRetries(next, request, options))
}

/** Merges the attempts into one operation, from the first byte of the first attempt to the end of the last. */
export function mergeAttempts(before: Settled, last: Settled): Settled {
  const isOpen = before.outcome === 'unknown' && last.outcome !== 'ok'
  return {
    ...last,
    outcome: isOpen ? 'unknown' : last.outcome,
    begunNs: before.begunNs,
    startNs: before.attempts > 0 ? before.startNs : last.startNs,
    node: last.node ?? before.node,
    attempts: before.attempts + last.attempts,
  }
}

/**
 * Limits the retries of a client group to a share of its operations. A healthy service needs hardly any. If everything
 * fails, the load grows by that share and not by the number of attempts (Google SRE book, ch. 21).
 */

/** Retries that can be saved up for a short disturbance. */
const SAVED_RETRIES_MAX = 10

export class RetryBudget {
  private saved = SAVED_RETRIES_MAX

  /** @param share retries per operation; may exceed 1 */
  constructor(private readonly share: number) {
    if (share === 0) this.saved = 0
  }

  onOperation(): void {
    this.saved = Math.min(SAVED_RETRIES_MAX, this.saved + this.share)
  }

  /** Uses one retry. @returns whether there was one left */
  spend(): boolean {
    if (this.saved < 1) return false
    this.saved--
    return true
  }
}
