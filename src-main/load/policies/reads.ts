/** Policies for reads: hedged reads and degraded reads. */
import { setTimeout as after } from 'node:timers/promises'
import { isRead, type Settled } from '../outcome'
import { isServiceFailure, type Policy, REFUSALS } from './policy'

/**
 * Hedged reads: a read without an answer after `afterMs` is also sent to the next node. The first successful answer
 * counts, and the other attempt is cancelled (Dean and Barroso, "The Tail at Scale"). The second attempt adds no time:
 * it ends readTimeout after the read began.
 * Writes are never hedged, since each client has one write at a time.
 */
export const hedgePolicy: Policy = ({ hedge: settings, readTimeoutMs }, { now }) => {
  if (!settings) return null
  const { afterMs } = settings
  return (next) => async (request, options) => {
    if (!isRead(request)) return next(request, options)
    const cancels = [new AbortController(), new AbortController()] as const
    const deadlineNs = Math.min(now() + readTimeoutMs * 1e6, options?.deadlineNs ?? Infinity)
    const first = next(request, { ...options, signal: cancels[0].signal })
    const timeout = new AbortController()
    const early = await Promise.race([first, after(afterMs, null, { signal: timeout.signal }).catch(() => null)])
    timeout.abort()
    if (early) return early
    if (now() >= deadlineNs) return first // it was sent late, because it had to wait for a connection

    const second = next(request, { ...options, skip: (options?.skip ?? 0) + 1, deadlineNs, signal: cancels[1].signal })
    const winner = await firstSuccess([first, second])
    for (const cancel of cancels) cancel.abort()
    const [one, two] = await Promise.all([first, second])
    return { ...winner, begunNs: one.begunNs, startNs: one.startNs, attempts: one.attempts + two.attempts }
  }
}

/** @returns the first successful result; if there is none, the last one */
async function firstSuccess(attempts: readonly Promise<Settled>[]): Promise<Settled> {
  const good = attempts.map(async (one) => {
    const settled = await one
    if (settled.outcome !== 'ok') throw settled
    return settled
  })
  return Promise.any(good).catch(async () =>
    (await Promise.all(attempts)).reduce((a, b) => (b.settledNs > a.settledNs ? b : a)),
  )
}

/**
 * Degraded reads: if no leader answers, any node may answer with its local value. The operation still counts as failed,
 * since it did not get the current value. The local value and its age are recorded beside it.
 */
export const fallbackPolicy: Policy = ({ fallback, connectTimeoutMs }, { nodes, send, now }) => {
  if (!fallback) return null
  return (next) => async (request, options) => {
    let settled = await next(request, options)
    const isUnanswered = isServiceFailure(settled) || settled.error === REFUSALS.breaker
    if (!isRead(request) || !isUnanswered) return settled
    for (let skip = 1; skip <= nodes; skip++) {
      const local = await send(request, {
        ...options,
        skip: skip % nodes,
        isLocal: true,
        deadlineNs: now() + connectTimeoutMs * 1e6,
      })
      settled = { ...settled, settledNs: local.settledNs, attempts: settled.attempts + local.attempts }
      if (local.outcome !== 'ok') continue
      const { result = null, index = 0, stalenessMs = null, node } = local
      return { ...settled, node, degraded: { value: result, index, staleness_ms: stalenessMs } }
    }
    return settled
  }
}
