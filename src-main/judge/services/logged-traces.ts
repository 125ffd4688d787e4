/** Chooses the stack trace that belongs to a fault: under load, in a question of the timeouts, or in an attempt. */
import type { Effects } from '@shared/call-by-call/effects'
import { callerOf } from '@shared/call-by-call/settings'
import type { LoggedError } from '@shared/logged-error'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import { isIn } from '@shared/run/figures/fault-spans'
import type { Attempt } from '@shared/run/records/attempt'
import { patternOf, type ProcessLine } from '@shared/run/records/logs'
import type { Round } from '@shared/run/records/round'
import type { CallTimeouts, Reaction, Timeouts } from '@shared/timeouts/timeouts'
import { type Interval, lengthMs } from '../intervals'
import { stackTraces } from './stack-traces'

type Logged = LoggedError & { atMs: number }

/** Returns the traces of services, without those that were also logged in a time without a fault. */
export function newTraces({ cluster }: Plan, lines: readonly ProcessLine[], calm: readonly Interval[]): Logged[] {
  const all = stackTraces(lines).flatMap(({ process, ...trace }) => {
    const service = serviceOf(cluster, process)?.name
    return service ? { service, ...trace } : []
  })
  const keyOf = ({ service, error, place }: Logged): string => [service, patternOf(error), place].join()
  const usual = new Set(all.filter(({ atMs }) => calm.some((time) => isIn(time, atMs))).map(keyOf))
  return all.filter((trace) => !usual.has(keyOf(trace)))
}

/** An error and its causes are logged within this time. */
const TOGETHER_MS = 50

/** Returns the last trace, which has ended the process or still comes. Of an error and its causes, one with a place is taken. */
export function lastOf(traces: readonly Logged[]): LoggedError | undefined {
  const last = traces.at(-1)
  if (last === undefined) return undefined
  const { atMs: _atMs, ...trace } = traces.findLast((one) => one.place && one.atMs >= last.atMs - TOGETHER_MS) ?? last
  return trace
}

/** Returns the last trace of the first of these services that has one. */
const ofFirst = (services: readonly string[], traces: readonly Logged[]): LoggedError | undefined =>
  services.map((name) => lastOf(traces.filter(({ service }) => service === name))).find(Boolean)

const timeOf = ({ atNs, tookMs }: Round | Attempt, loadStartNs: number): Interval => {
  const fromMs = (atNs - loadStartNs) / 1e6
  return { fromMs, toMs: fromMs + tookMs }
}

const before = (times: readonly Interval[]): Interval => ({
  fromMs: -Infinity,
  toMs: Math.min(...times.map(({ fromMs }) => fromMs)),
})

interface Logs {
  plan: Plan
  lines: readonly ProcessLine[]
  loadStartNs: number
}

/** Adds to each finding the trace that the caller of its broken call has logged in the attempts that showed it. */
export function withTracesOfAttempts(effects: Effects, attempts: readonly Attempt[], logs: Logs): Effects {
  const timesOf = (some: readonly Attempt[]): Interval[] => some.map((one) => timeOf(one, logs.loadStartNs))
  const broken = attempts.filter((one) => one.kind === 'request' && one.faults.length > 0)
  const calm = [before(timesOf(broken)), ...timesOf(attempts.filter((one) => !broken.includes(one)))]
  const traces = newTraces(logs.plan, logs.lines, calm)
  const findings = effects.findings.map((finding) => {
    const times = timesOf(attempts.filter(({ number }) => finding.attempts.includes(number)))
    const own = traces.filter(({ atMs }) => times.some((time) => isIn(time, atMs)))
    const logged = ofFirst(
      finding.faults.map(({ link }) => callerOf(link)),
      own,
    )
    return logged ? { ...finding, logged } : finding
  })
  return { ...effects, findings }
}

/** Adds to each reaction the trace of a service that has exited, or else of the caller. */
export function withTracesOfRounds(timeouts: Timeouts, rounds: readonly Round[], logs: Logs): Timeouts {
  const timesOf = (...purposes: Round['purpose'][]): Interval[] =>
    rounds.filter(({ purpose }) => purposes.includes(purpose)).map((one) => timeOf(one, logs.loadStartNs))
  const traces = newTraces(logs.plan, logs.lines, [before(timesOf('questions')), ...timesOf('idle', 'usual')])
  const asked = timeouts.links.flatMap(({ calls }) =>
    calls.flatMap((call) =>
      [...Object.values(call.after), ...Object.values(call.after_bad_answer ?? {})].flatMap((reaction) => {
        const { period, exited = [] } = reaction
        const services = [...exited, callerOf(call.link)]
        return period ? { reaction, services, fromMs: period.from_ms, toMs: period.to_ms } : []
      }),
    ),
  )
  // Long waits overlap with other questions. A trace belongs to one only if the others took much longer.
  const reactionTo = ({ service, atMs }: Logged): Reaction | undefined => {
    const open = asked.filter((one) => one.services.includes(service) && isIn(one, atMs))
    const [first, second] = open.sort((a, b) => lengthMs(a) - lengthMs(b))
    return second === undefined || 2 * lengthMs(first!) <= lengthMs(second) ? first?.reaction : undefined
  }
  const byReaction = Map.groupBy(traces, reactionTo)
  const withLogged = <T extends Partial<Record<string, Reaction>>>(reactions: T): T =>
    Object.fromEntries(
      Object.entries(reactions).map(([kind, reaction]) => {
        const { services = [] } = asked.find((one) => one.reaction === reaction) ?? {}
        const logged = ofFirst(services, byReaction.get(reaction) ?? [])
        return [kind, logged ? { ...reaction, logged } : reaction]
      }),
    ) as T
  const ofCall = ({ after, after_bad_answer: bad, ...call }: CallTimeouts): CallTimeouts => ({
    ...call,
    after: withLogged(after),
    ...(bad && { after_bad_answer: withLogged(bad) }),
  })
  return traces.length === 0
    ? timeouts
    : { ...timeouts, links: timeouts.links.map((link) => ({ ...link, calls: link.calls.map(ofCall) })) }
}
