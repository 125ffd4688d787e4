/**
 * Goodput and its cost (handbook, `clients.md`): good requests per second and attempts per operation, for the whole
 * run, in the baseline, during each fault, and after it until the next one takes effect.
 *
 * Pool advice: cores × (1 + wait/service), from the baseline. Service is the CPU time of all nodes per answered
 * request, wait is the rest of a request's time. It needs at least 100 requests.
 *
 * Degraded reads: no leader answered them, but a node returned its own state.
 */
import { isGood, latency, quantile, response } from './requests.mjs'
import { intendedWithin } from './window.mjs'

export function goodput(run, asked, window, faults) {
  const stretch = (part, fault, span) => {
    const operations = intendedWithin(asked, span)
    return {
      part,
      fault,
      from_ms: span.fromMs,
      to_ms: span.toMs,
      ...effort(run, operations, span),
      latency_ms: latency(operations),
      response_ms: response(operations),
    }
  }
  const shown = faults
    .filter(({ effective_ms }) => effective_ms !== null)
    .sort((a, b) => a.effective_ms - b.effective_ms)
  const nextAfter = (undoneMs) =>
    Math.min(window.toMs, ...shown.map((fault) => fault.effective_ms).filter((ms) => ms > undoneMs))
  return {
    ...effort(run, intendedWithin(asked, window), window),
    attempts: attemptsOf(asked),
    stretches: [
      stretch('before', null, run.plan.phases.baseline),
      ...shown.flatMap((fault) => {
        const undoneMs = Math.min(fault.undone_ms ?? Infinity, window.toMs)
        const during = stretch('during', fault.id, { fromMs: fault.effective_ms, toMs: undoneMs })
        return undoneMs < window.toMs
          ? [during, stretch('after', fault.id, { fromMs: undoneMs, toMs: nextAfter(undoneMs) })]
          : [during]
      }),
    ],
  }
}

/** @param operations those that were due in the span */
export function effort({ plan }, operations, { fromMs, toMs }) {
  const seconds = (toMs - fromMs) / 1000
  return {
    asked_per_s: operations.length / seconds,
    good_per_s: operations.filter((operation) => isGood(operation, plan.slos[0])).length / seconds,
    attempts_per_operation: operations.length === 0 ? null : attemptsOf(operations) / operations.length,
  }
}

function attemptsOf(operations) {
  return operations.reduce((sum, { attempts }) => sum + attempts, 0)
}

export function poolAdvice({ plan, cores, operations, nodeSamples }) {
  const { fromMs, toMs } = plan.phases.baseline
  const answered = intendedWithin(operations, { fromMs, toMs }).filter(({ outcome }) => outcome === 'ok')
  if (answered.length < 100) return undefined
  const samples = nodeSamples.filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
  const busyMs = Object.values(Object.groupBy(samples, ({ node }) => node)).reduce((sum, own) => {
    const sharePerMs = (own.at(-1).cpuMs - own[0].cpuMs) / (own.at(-1).atMs - own[0].atMs)
    return sum + sharePerMs * (toMs - fromMs)
  }, 0)
  const service_ms = busyMs / answered.length
  const spentMs = answered.reduce((sum, { settledMs, start_ns }) => sum + settledMs - start_ns / 1e6, 0)
  const wait_ms = Math.max(0, spentMs / answered.length - service_ms)
  return {
    connections: Math.round(cores * (1 + wait_ms / service_ms)),
    cores,
    service_ms,
    wait_ms,
    busy_mean: spentMs / (toMs - fromMs),
    requests: answered.length,
  }
}

/** Returns an empty object without degraded reads. */
export function degradedReads(asked) {
  const reads = asked.flatMap(({ degraded }) => degraded ?? [])
  if (reads.length === 0) return undefined
  const ages = reads.flatMap(({ staleness_ms }) => staleness_ms ?? []).sort((a, b) => a - b)
  return {
    reads: reads.length,
    share: reads.length / asked.length,
    staleness_ms: { p50: quantile(ages, 0.5), max: quantile(ages, 1) },
  }
}
