/** Finds the variables and settings that may be behind a measured timeout, and writes other values for them. */
import { type Description, type Service, servicesOf } from '../descriptions/description'
import { settingsOfPart } from '../descriptions/sections/parts'
import { brokenRules } from '../descriptions/sections/rules'
import { readSetting, valuesOf } from '../descriptions/sections/settings'
import { serviceScaledBy, settingsUsedBy } from '../descriptions/setting-use'
import type { TimeoutSetting } from '../timeouts/timeouts'
import { parseDuration } from '../yaml/units'
import { has } from './capabilities'
import type { Plan } from './plan'
import {
  areAmounts,
  ISO_DURATION,
  NAME_OF_SWITCH,
  problemWith,
  unitsOfTime,
  variablesOf,
  withEnv,
} from './sections/env'

/** A description with the plan that runs it. */
export interface PlannedSystem {
  description: Description
  plan: Pick<Plan, 'cluster'>
}

const [TOLERANCE, TOLERANCE_MS] = [0.05, 30]
/** `TIMEOUT=5` doesn't mean 5 ms, and 0 means that there is none. */
const SHORTEST_MS = 10
/** A smaller number under a name that says nothing may be a switch or a level. */
const UNNAMED_MIN = 100
const NAME_OF_ID = /(?:^|_)(?:P?[UG]?ID|PORT|DB|VERSION|CODE|STATUS|MODE|MASK)(?:$|_)/i
/** Two timeouts that differ by this share of the longer one can be told apart. */
const DISTINCT = 0.2
/** the values to try, shortest first */
const TRIALS_MS = [0.3, 0.4, 0.5, 0.7, 1, 1.5, 2, 3, 4, 5, 7, 10, 15, 20, 30, 45, 60, 120, 180].map((s) => s * 1000)
/** such as `1500`, `1.5s` or `PT2S` */
const ONE_AMOUNT = /^(PT|)(\d+(?:\.\d+)?)(\D*)$/i

/**
 * Returns the settings and variables of a service whose value is this timeout. Those that are named as a timeout come
 * first. A variable that only passes a setting on is left out.
 */
export function settingsMatching(
  description: Description,
  plan: Pick<Plan, 'cluster'>,
  service: string,
  timeoutMs: number,
): TimeoutSetting[] {
  const own = servicesOf(description).find(({ name }) => name === service)
  if (!own || own.at) return []
  const variables = variablesOf(withEnv(description, plan.cluster.described?.env))[service] ?? {}
  const isMatch = (ms: number): boolean =>
    ms >= SHORTEST_MS && Math.abs(ms - timeoutMs) <= Math.max(TOLERANCE * timeoutMs, TOLERANCE_MS)

  const ofSettings = settingsUsedBy(own, description).flatMap((name) => {
    const setting = description.settings[name]!
    if (!['duration', 'integer'].includes(setting.kind) || serviceScaledBy(description, name)) return []
    const value = plan.cluster.described?.settings[name] ?? setting.text
    const timesMs = [
      ...timesOf(name.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_'), value),
      ...Object.entries(variables).flatMap(([variable, text]) =>
        text.includes(`\${${name}}`) ? timesOf(variable, text.replace(`\${${name}}`, value)) : [],
      ),
    ]
    return { kind: 'setting' as const, name, value, timesMs }
  })
  const ofVariables = Object.entries(variables)
    .map(([name, value]) => ({ kind: 'variable' as const, name, value, timesMs: timesOf(name, value) }))
    // The value itself is always allowed, even that of a secret. So this asks about another one.
    .filter(({ name, value }) => problemWith(description, service, name, `1${value}`) === null)

  const isNamed = ({ name }: TimeoutSetting): number => Number(/timeout|deadline|wait/i.test(name))
  return [...ofSettings, ...ofVariables]
    .flatMap(({ kind, name, value, timesMs }): TimeoutSetting[] => {
      const ms = timesMs.find(isMatch)
      return ms === undefined ? [] : [{ kind, service, name, value, value_ms: ms }]
    })
    .toSorted((a, b) => isNamed(b) - isNamed(a))
}

/**
 * Writes another time in the same form and unit. Returns null if an integer can't express it.
 *
 * @param system with it, a value that breaks a rule of the description gives null too
 */
export function withValue(setting: TimeoutSetting, ms: number, system?: PlannedSystem): TimeoutSetting | null {
  const [, prefix, amount, unit] = ONE_AMOUNT.exec(setting.value) ?? []
  if (amount === undefined || !(ms > 0)) return null
  const scaled = Number(((ms * Number(amount)) / setting.value_ms).toPrecision(12))
  if (!amount.includes('.') && !Number.isInteger(scaled)) return null
  const changed = { ...setting, value: `${prefix!}${scaled}${unit!}`, value_ms: ms }
  return !system || areAllowed([changed], system) ? changed : null
}

/**
 * Gives each candidate of one service a short value for one restart. All values differ from each other and from every
 * original, so the timeout after the restart identifies its source. A candidate for which there is no such value is
 * left out, and one that is listed twice is returned once.
 *
 * @param system with it, the values together keep the rules of the description
 */
export function trialValues(settings: readonly TimeoutSetting[], system?: PlannedSystem): TimeoutSetting[] {
  const candidates = [...new Map(settings.map((one) => [`${one.kind} ${one.name}`, one])).values()]
  const chosen = new Map<TimeoutSetting, TimeoutSetting>()
  for (const candidate of candidates) {
    const takenMs = [...settings, ...chosen.values()].map(({ value_ms }) => value_ms)
    const stepMs = safeStepMs(candidate)
    const trial = TRIALS_MS.filter((ms) => ms % stepMs === 0 && takenMs.every((taken) => areDistinct(ms, taken)))
      .flatMap((ms) => withValue(candidate, ms) ?? [])
      .find((one) => !system || areAllowed([...chosen.values(), one], system))
    if (trial) chosen.set(candidate, trial)
  }
  return [...chosen.values()]
}

/** Returns the step for a value that the lab chooses. A service may get a setting as `${timeout.s}`, and read an integer. */
export const safeStepMs = ({ kind, value_ms }: TimeoutSetting): number =>
  kind === 'setting' && value_ms % 1000 === 0 ? 1000 : 1

const areDistinct = (aMs: number, bMs: number): boolean => Math.abs(aMs - bMs) >= DISTINCT * Math.max(aMs, bMs)

/** Returns the times in ms that a value can stand for; none if it is not a time, or not safe to change. */
function timesOf(name: string, value: string): number[] {
  const [, , amount, unit] = ONE_AMOUNT.exec(value) ?? []
  if (amount === undefined) return []
  if (unit === '') return unitsOf(name, value).map((unitMs) => Number((Number(amount) * unitMs).toPrecision(12)))
  if (!areAmounts(name, [value])) return []
  const time = parseDuration(ISO_DURATION.test(value) ? `${amount}${unit!.toLowerCase()}` : value)
  return time.ok ? [time.value] : []
}

/** Returns the units in ms that a bare number may have. The name is only a hint, because a restart decides. */
function unitsOf(name: string, value: string): number[] {
  if (areAmounts(name, [value])) return unitsOfTime(name)
  if (NAME_OF_SWITCH.test(name) || NAME_OF_ID.test(name)) return []
  return /timeout|deadline/i.test(name) ? [1, 1_000] : Number(value) >= UNNAMED_MIN ? [1] : []
}

/** Whether the description and its parts allow these values together. No rule applies to variables. */
export function areAllowed(changed: readonly TimeoutSetting[], { description, plan }: PlannedSystem): boolean {
  const given = changed.filter(({ kind }) => kind === 'setting')
  if (given.some(({ name, value }) => !readSetting(name, description.settings[name]!, value).ok)) return false
  const { described, nodes } = plan.cluster
  const texts = { ...described?.settings, ...Object.fromEntries(given.map(({ name, value }) => [name, value])) }
  const counted = has(plan, 'services') ? nodes : nodes.filter(({ support, spare }) => !support && !spare)
  const isRefusedBy = (service: Service): boolean =>
    service.part !== null && settingsOfPart(service, description, texts).problems.length > 0
  return (
    brokenRules(description, valuesOf(description.settings, texts), counted.length).length === 0 &&
    !description.services.some(isRefusedBy)
  )
}
