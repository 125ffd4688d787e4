/**
 * The value of each expectation, whether it held, and the verdict. The verdict is NOT_HELD if an expectation was false.
 * Otherwise it is INCONCLUSIVE if one has no value, the run was stopped, the effect of a fault was not observed, or the
 * plan expects nothing. Otherwise HELD.
 */
import { effort } from './goodput.mjs'
import { electionsOf, leaderless } from './leadership.mjs'
import { lostWrites } from './lost-writes.mjs'
import { durationMs, ratio } from './plan.mjs'
import { failures, goodRatio, goodSlices, isGood, latency, ofGroup, response, unavailability } from './requests.mjs'
import { sloResults } from './slos.mjs'
import { userUptime } from './uptime.mjs'
import { intendedWithin } from './window.mjs'

const COMPARE = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
}

/** @param facts other recomputed figures: `faults`, `linearizable` */
export function expectationsOf(run, window, facts) {
  return run.plan.expect.map(({ is, ...asked }) => {
    const [, sign, limit] = /^(?:(<=|>=|==|!=|<|>) *)?(.*)$/.exec(is)
    const compare = COMPARE[sign ?? '==']
    const signed = observe(run, window, facts, asked)
    const isEarly = asked.metric === 'recovery.from_heal' && signed < 0
    const observed = isEarly ? 0 : signed
    const asksForEarly = numberOf(limit) < 0 || (sign === '<' && numberOf(limit) === 0)
    const leastMs = observed === null && asked.metric.startsWith('recovery') ? atLeastMs(facts.faults, asked) : null
    const isPast = leastMs !== null && !compare(leastMs, numberOf(limit))
    const held =
      observed === null || observed === 'unknown'
        ? isPast
          ? false
          : null
        : compare(asksForEarly ? signed : observed, numberOf(limit))
    return {
      ...asked,
      expected: is,
      observed,
      held,
      ...(isEarly && { early_ms: -signed }),
      ...coverageOf(run, window, facts, asked),
    }
  })
}

/** For a latency or a response time: how many requests failed. For a latency also whether it is that of a failure. */
function coverageOf(run, window, facts, { metric, ...asked }) {
  const [group, part] = metric.split('.')
  const span = group === 'latency' || group === 'response' ? spanOf(run, window, facts, asked) : null
  if (span === null) return {}
  const operations = askedFor(run, span, asked, metric, facts)
  const failed = failures(operations)
  const share = failed.length === 0 ? {} : { failed_share: failed.length / operations.length }
  if (group === 'response') return share
  const all = latency(operations)
  const isOnFailure = failed.some(({ latencyMs }) => latencyMs === all[part])
  return { unanswered: all.unanswered, failed: all.failed, ...share, ...(isOnFailure && { on_failure: true }) }
}

export function verdictOf({ isStoppedEarly }, expectations, faults) {
  if (expectations.some(({ held }) => held === false)) return 'NOT_HELD'
  const isOpen = expectations.length === 0 || expectations.some(({ held }) => held === null)
  return isOpen || isStoppedEarly || faults.some(({ effective_ms, size }) => effective_ms === null || size?.isWeaker)
    ? 'INCONCLUSIVE'
    : 'HELD'
}

function observe(run, window, facts, { metric, slo: objective, ...asked }) {
  if (asked.fault !== undefined && facts.faults.some((fault) => isAsked(fault, asked.fault) && fault.size?.isWeaker))
    return null
  const span = spanOf(run, window, facts, asked)
  if (span === null) return null
  const operations = askedFor(run, span, asked, metric, facts)
  const [slo] = run.plan.slos
  const [group, part] = metric.split('.')
  switch (group) {
    case 'availability':
      if (part === 'uptime') return userUptime(run, operations)
      return part === 'slices' ? goodSlices(operations, slo, span.fromMs) : goodRatio(operations, slo)
    case 'slo': {
      const { met } = sloResults(run, operations, span).find(({ name }) => name === objective)
      return met === null ? null : met ? 'met' : 'missed'
    }
    case 'latency':
      return latency(operations)[part]
    case 'response':
      return response(operations).all[part]
    case 'goodput':
      return effort(run, operations, span).good_per_s
    case 'attempts':
      return effort(run, operations, span).attempts_per_operation
    case 'recovery':
      return worst(facts.faults, asked.fault, (of) => recoveryMs(of, part))
    case 'caught_up':
      return worst(facts.faults, asked.fault, (of) => caughtUpMs(run, of))
    case 'unavailability':
      return unavailability(operations, slo, span)[part]
    case 'leaderless':
      return leaderless(run, span)[part]
    case 'elections':
      return electionsOf(run).filter(({ atMs }) => atMs >= span.fromMs && atMs < span.toMs).length
    case 'lost_writes':
      return lostWrites(run.operations)
    case 'linearizable':
      return facts.linearizable.verdict
    default:
      throw new Error(`no definition of ${metric} yet`)
  }
}

/**
 * Returns the measured time, one phase, the time of a fault, or the time until the next one; null if the fault never
 * took effect.
 */
function spanOf({ plan }, window, { faults }, { phase, fault, during }) {
  const { fromMs, toMs } = phase === undefined ? window : plan.phases[phase]
  const cause = faults.find(({ id }) => id === fault)
  if (cause === undefined) return { fromMs, toMs: Math.min(toMs, window.toMs) }
  if (during === 'fault' && cause.effective_ms !== null)
    return { fromMs: cause.effective_ms, toMs: Math.min(cause.undone_ms ?? Infinity, window.toMs) }
  return cause.scope ?? null
}

function askedFor(run, span, { op, group, fault }, metric, { faults }) {
  const { plan, operations } = run
  const ofGroupOnly = group === undefined ? operations : ofGroup(operations, group, plan)
  const isByTime = fault === undefined || /^(availability\.|unavailability)/.test(metric)
  const within = isByTime ? intendedWithin(ofGroupOnly, span) : countedWithin(ofGroupOnly, span, run, faults)
  return within.filter((operation) => op === undefined || (operation.op === 'get') === (op === 'read'))
}

/**
 * An operation that a fault hurt in flight counts at the fault's effect: its wait was normal when the fault was
 * requested, and it was bad or went on for longer than normal. Normal is twice the longest good one of the 5 s before.
 */
function countedWithin(asked, { fromMs, toMs }, { plan, operations }, faults) {
  const [slo] = plan.slos
  const starts = faults
    .filter(({ effective_ms }) => effective_ms !== null)
    .toSorted((a, b) => a.effective_ms - b.effective_ms)
    .map(({ requested_ms, effective_ms }) => {
      const before = operations.filter(
        (one) => one.settledMs < requested_ms && one.settledMs >= requested_ms - 5_000 && isGood(one, slo),
      )
      const normalMs = 2 * Math.max(0, ...before.map(({ intendedMs, settledMs }) => settledMs - intendedMs))
      return { requested_ms, effective_ms, normalMs }
    })
  return asked.filter((operation) => {
    const { intendedMs, settledMs } = operation
    const next = starts.find(({ effective_ms }) => effective_ms > intendedMs)
    const wasInFlight = next && settledMs >= next.requested_ms && next.requested_ms - intendedMs <= next.normalMs
    const isHurt = wasInFlight && (!isGood(operation, slo) || settledMs - next.effective_ms > next.normalMs)
    const atMs = isHurt ? next.effective_ms : intendedMs
    return atMs >= fromMs && atMs < toMs
  })
}

/** Counts from the injection, or from the heal. Without an onset, recovery takes no time. */
function recoveryMs({ effective_ms, undone_ms, onset_ms, restored_ms, censored_at_ms }, from) {
  if (effective_ms === null) return null
  if (onset_ms === null) return censored_at_ms === null ? 0 : null
  return restored_ms === null ? null : restored_ms - (from === 'from_heal' ? undone_ms : effective_ms)
}

/**
 * Returns how long the nodes of a fault needed to have what was committed by their return: the start of their process,
 * else the end of the fault. The indexes are those that the nodes reported.
 */
function caughtUpMs({ events, nodeSamples }, { targets, requested_ms, undone_ms }) {
  const each = targets.map((node) => {
    const lives = events.filter(
      (event) =>
        event.node === node &&
        /^node-(started|exited)$/.test(event.kind) &&
        event.atMs >= requested_ms &&
        event.atMs <= undone_ms,
    )
    const backMs = lives.at(-1)?.atMs ?? undone_ms
    const committed = Math.max(...nodeSamples.filter(({ atMs }) => atMs <= backMs).map(({ commit }) => commit))
    return (
      (nodeSamples.find((sample) => sample.node === node && sample.atMs > backMs && sample.applied >= committed)
        ?.atMs ?? NaN) - backMs
    )
  })
  return Math.max(...each)
}

function worst(faults, id, value) {
  const values = faults.filter((fault) => isAsked(fault, id)).map(value)
  return values.includes(null) ? null : Math.max(...values)
}

/** An expectation without a fault covers all faults. One for a repeating fault covers each repetition. */
function isAsked({ id }, asked) {
  return asked === undefined || id === asked || id.startsWith(`${asked}.`)
}

/**
 * Returns a lower bound for a recovery that was not observed completely. If it exceeds the limit, the expectation is
 * false.
 */
function atLeastMs(faults, { metric, fault }) {
  const open = faults.filter((one) => isAsked(one, fault) && one.onset_ms !== null && one.restored_ms === null)
  if (open.length === 0) return null
  return Math.max(
    ...open.map((of) => of.earliestMs - (metric === 'recovery.from_heal' ? of.undone_ms : of.effective_ms)),
  )
}

function numberOf(text) {
  if (text.endsWith('%')) return ratio(text)
  if (text.endsWith('/s')) return Number(text.slice(0, -2))
  if (/^-?[\d.]+$/.test(text)) return Number(text)
  return /^-?[\d.]/.test(text) ? durationMs(text) : text
}
