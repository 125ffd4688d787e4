/**
 * Finds the causes of a run's incidents from what an operator could observe.
 *
 * It is pure and works second by second, as it would during the run: no second uses information from a later one.
 */
import type { Diagnosis } from '@shared/run/figures/diagnosis'
import { RollingBaseline, learn, learnDependencies } from './baseline'
import { episodesOf, findingsOf, SignLog } from './findings'
import { incidentsOf, symptomsOf } from './incidents'
import type { Observed } from './observed'
import { DELAYS, LOOK_BACK_S, PINGS_MISSED_MS, type RuleContext } from './rule'
import { rules as allRules } from './rules'
import { troubleOf } from './rules/dependency'
import { MACHINE, splitIntoSeconds } from './seconds'

export function diagnose(observed: Observed): Diagnosis {
  const all = splitIntoSeconds(observed)
  const { signals, timers, services = [] } = observed
  const rules = allRules.filter(({ needs = [] }) => needs.every((signal) => signals.includes(signal)))
  const [heartbeatMs, silenceMs] = [timers?.heartbeatMs ?? 0, timers?.electionTimeoutMs ?? PINGS_MISSED_MS]
  const baseline = new RollingBaseline()
  const logs = rules.map(() => new SignLog())
  for (const [index, second] of all.entries()) {
    const before = all.slice(Math.max(0, index - LOOK_BACK_S), index)
    for (const [place, rule] of rules.entries()) {
      const earlier = logs.slice(0, place)
      const explaining = earlier.filter((_, other) => !rules[other]!.explainsNothingElse)
      const context: RuleContext = {
        ...{ second, before, baseline, signals, services, heartbeatMs, silenceMs },
        isExplained: (about) => explaining.some((log) => log.explains(about, index)),
        quietS: index - Math.max(-Infinity, ...earlier.map(({ last }) => last)),
      }
      if (DELAYS.has(rule.cause) && context.isExplained(MACHINE)) continue
      for (const sign of rule.detect(context)) logs[place]!.add(index, sign)
    }
    const hasProblem = (about: string): boolean => logs.some((log) => log.isNear(about, index))
    learn(baseline, second, hasProblem)
    // A problem anywhere changes the calls on other links too.
    const links = [...second.dependencies.values()]
    const isCalm = links.every((one) => !hasProblem(one.link) && troubleOf(one, baseline) === null)
    if (isCalm && !second.members.some(hasProblem)) learnDependencies(baseline, links)
  }
  const findings = rules.flatMap((rule, place) =>
    findingsOf(
      rule,
      logs[place]!.entries().flatMap(([about, signs]) => episodesOf(about, signs)),
      all,
    ),
  )
  return { incidents: incidentsOf(findings, symptomsOf(all), observed.alerts, all) }
}
