/** Reads the values of a plan that affect its figures, with their defaults. */
import { parse } from 'yaml'

const MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 }

/** "500ms", "2s", "1m", "1h" → ms */
export function durationMs(text) {
  const [, number, unit] = /^(-?[\d.]+)(ms|s|m|h)$/.exec(text) ?? fail(text)
  return Number(number) * MS[unit]
}

/** "99%" → 0.99 */
export const ratio = (text) => Number(text.replace('%', '')) / 100

/** "40/s" and "up to 40/s" → 40 */
const ratePerS = (text) => Number(/^(?:up to )?([\d.]+)\/s$/.exec(text)?.[1] ?? fail(text))

function fail(text) {
  throw new Error(`not understood: ${text}`)
}

const DEFAULT_LIMITS = { 'until steady': '60s', 'until recovered': '30s' }

/** Returns the longest that a phase lasts: "5s" → 5000, "until recovered or 20s" → 20000. */
const limitMsOf = (text) => durationMs(DEFAULT_LIMITS[text] ?? text.replace(/^until \w+ or /, ''))

/** Returns how long service has to work to count as restored. */
export const holdOf = (plan) => Math.max(plan.holdMs ?? 5000, 3 * plan.electionTimeoutMs[1])

/**
 * @param warmUp what the run recorded of a warm-up `until steady`. The later phases begin at its end, and the clients
 *   keep its rates
 */
export function planOf(text, warmUp) {
  const plan = parse(text)
  const { warmup, baseline, faults, recovery, hold } = plan.phases
  const phases = {}
  let atMs = 0
  for (const [name, length] of Object.entries({ warmup, baseline, faults, recovery })) {
    const lengthMs = name === 'warmup' && warmUp ? warmUp.ms : limitMsOf(length)
    phases[name] = { fromMs: atMs, toMs: atMs + lengthMs }
    atMs = phases[name].toMs
  }
  const groups = Array.isArray(plan.load) ? plan.load : [plan.load]
  return {
    title: plan.title,
    phases,
    /** undefined = the warm-up was fixed */
    warmUp: warmUp && { ...warmUp, limit_ms: limitMsOf(warmup) },
    /** null = the default */
    holdMs: hold === undefined ? null : durationMs(hold),
    groups: groups.map(({ name = 'client' }) => name),
    /** of each group, for an answer */
    timeLimitsMs: groups.map(({ client }) => durationMs(client?.readTimeout ?? '3s')),
    /** λ: requests per second of all client groups together */
    ratePerS: groups.reduce((sum, { name = 'client', rate }) => sum + (warmUp?.rates[name] ?? ratePerS(rate)), 0),
    electionTimeoutMs: (plan.cluster.raft?.electionTimeout ?? ['150ms', '300ms']).map(durationMs),
    slos: (plan.slos ?? []).map(({ name, objective, good, alerts = plan.alerts ?? USUAL_ALERTS }) => ({
      name,
      objective: ratio(objective),
      withinMs: good.within === undefined ? Infinity : durationMs(good.within),
      isValueChecked: good.check === 'value',
      alerts: alerts.map(alertRule),
    })),
    timeline: (plan.timeline ?? []).flatMap((entry) => faultsOfEntry(entry, phases)),
    expect: plan.expect ?? [],
  }
}

/**
 * The windows and burn rates of the default alert rules: Google's, with the budget period scaled from 30 days to one
 * hour.
 */
const USUAL_ALERTS = [
  { burn: '14.4x', long: '5s', short: '400ms' },
  { burn: '6x', long: '30s', short: '2500ms' },
  { burn: '3x', long: '2m', short: '10s', severity: 'ticket' },
  { burn: '1x', long: '6m', short: '30s', severity: 'ticket' },
]

function alertRule({ burn, long, short, severity = 'page' }) {
  return {
    name: `${burn} over ${long}`,
    burn: Number(burn.replace('x', '')),
    longMs: durationMs(long),
    shortMs: durationMs(short),
    severity,
  }
}

/** Expands a repeating entry: `repeat: 3, every: 10s` gives the faults crash.1, crash.2 and crash.3. */
function faultsOfEntry({ id, fault, at, phase = 'faults', repeat, every }, phases) {
  const plannedMs = phases[phase].fromMs + durationMs(at)
  if (repeat === undefined) return [{ id, fault, plannedMs }]
  return Array.from({ length: repeat }, (_, time) => ({
    id: `${id}.${time + 1}`,
    fault,
    plannedMs: plannedMs + time * durationMs(every),
  }))
}
