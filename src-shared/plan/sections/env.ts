/**
 * The variables that a plan gives to services: `cluster: { env: { web: { PAY_TIMEOUT_MS: 300 } } }`.
 *
 * Nobody has accepted the commands of a plan, and a variable such as NODE_OPTIONS runs code. So a plan replaces only
 * variables that the description has. Another amount of the same kind is harmless. Any other value needs a person's trust.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { PlanEnv } from '../plan'
import { describeValue } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { type ValueHelp, writtenText } from '../../yaml/source'
import { parseDuration } from '../../yaml/units'
import { scaleOf } from '../variants/scale'
import { type Description, forAll, isApplication, type Service, servicesAndSteps } from '../../descriptions/description'
import { withoutPasswords, withoutSecret, withoutSecretSettings } from '../../descriptions/texts/found-secrets'
import { leadingVariables } from '../../descriptions/texts/command'
import { fill, namesIn } from '../../descriptions/texts/placeholders'
import { variableOf } from '../../descriptions/texts/secrets'

const say = message.planEnv

const VALUE_LENGTH_MAX = 2_000
const NUMBER = /^-?\d+(?:\.\d+)?$/
/** as Java writes a duration */
export const ISO_DURATION = /^PT\d+(?:\.\d+)?[SMH]$/i
/** The last words of the names of times, each with the units in ms that a bare number can have. */
const TIME_WORDS: Record<string, number[]> = {
  'MS|MILLIS|MILLISECONDS': [1],
  'S|SECS?|SECONDS': [1_000],
  MINUTES: [60_000],
  'TIMEOUT|DEADLINE|WAIT|TTL|DELAY|INTERVAL|BACKOFF': [1, 1_000],
}
/** A bare number can also be a switch, a port or a database. So it is an amount only if the name ends in one of these. */
const AMOUNT_WORDS = [
  ...Object.keys(TIME_WORDS),
  'BYTES|[KMG]B|PERCENT|RETRIES|ATTEMPTS',
  'SIZE|COUNT|LIMIT|THRESHOLD|MAX|MIN|POOL|WORKERS|THREADS|CONNECTIONS|CONNS|CONCURRENCY',
]
const NAME_OF_AMOUNT = new RegExp(`(?:^|_)(?:${AMOUNT_WORDS.join('|')})$`, 'i')
/** as in `DISABLE_RATE_LIMIT` */
export const NAME_OF_SWITCH = /(?:^|_)(?:ENABLE|DISABLE|USE|SKIP|IGNORE|ALLOW|NO)_/i

export const entriesOf = (env: PlanEnv = {}): [service: string, name: string, value: string][] =>
  Object.entries(env).flatMap(([service, own]) =>
    Object.entries(own).map(([name, value]): [string, string, string] => [service, name, value]),
  )

/** Returns the values by the short form of their paths, such as `web.PAY_TIMEOUT_MS`. */
export const byShortPath = (env?: PlanEnv): Record<string, string> =>
  Object.fromEntries(entriesOf(env).map(([service, name, value]) => [`${service}.${name}`, value]))

/** Splits the short form of a path; null = it has another form. */
export function splitShortPath(path: string): [service: string, name: string] | null {
  const match = /^(\w+)\.(\w+)$/.exec(path.trim())
  return match && [match[1]!, match[2]!]
}

/** Returns the variables of the services that the lab starts with the user's command or as containers, as the description has them. */
export const variablesOf = (whole: Description): PlanEnv =>
  Object.fromEntries(
    servicesAndSteps(whole)
      .filter((service) => isApplication(service) && service.at === null && !service.canned)
      .map(({ name, description }) => [
        name,
        Object.fromEntries(Object.entries(description.env).map(([variable, { others }]) => [variable, others ?? ''])),
      ]),
  )

/** Reads `cluster.env`. @param description null = it can't be looked up, so the values are checked when the run starts */
export function readPlanEnv(cluster: PlanMap, description: Description | null): PlanEnv {
  const declared = description && variablesOf(description)
  const all = cluster.openMap('env')
  const env: PlanEnv = {}
  for (const service of new Set([...Object.keys(declared ?? {}), ...(all?.keys ?? [])])) {
    const own = declared && Object.hasOwn(declared, service) ? declared[service]! : {}
    for (const name of Object.keys(own))
      if (!isFixed(description!, service, name))
        cluster.source.values.set(`${cluster.at('env')}.${service}.${name}`, fieldOf(description!, service, name))
    const map = all?.openMap(service)
    for (const name of map?.keys ?? []) {
      const value = writtenText(map!.node(name))
      const wrong = description && problemWith(description, service, name, value ?? '')
      if (wrong) {
        const node = { service: all!.keyNode(service), name: map!.keyNode(name), value: map!.node(name) }[wrong.place]
        cluster.source.error(map!.at(name), wrong.problem, wrong.suggestion, node)
      } else if (value === null) cluster.source.error(map!.at(name), say.notText(describeValue(map!.node(name))), '""')
      else env[service] = { ...env[service], [name]: value }
    }
  }
  return env
}

export interface EnvProblem {
  problem: Message
  suggestion: string | null
  place: 'service' | 'name' | 'value'
}

/** Returns why a plan can't give this value to a variable; null = it can. */
export function problemWith(description: Description, service: string, name: string, value: string): EnvProblem | null {
  const declared = variablesOf(description)
  const services = Object.keys(declared)
  if (!services.includes(service))
    return { problem: say.noService(service, services), suggestion: nearestWord(service, services), place: 'service' }
  const names = Object.keys(declared[service]!)
  if (serviceNamed(description, service).composed?.secretVariables.includes(name))
    return { problem: message.composed.secretVariable(service, name), suggestion: null, place: 'name' }
  if (!names.includes(name))
    return { problem: say.noVariable(service, name), suggestion: nearestWord(name, names), place: 'name' }
  if (isFixed(description, service, name)) return { problem: say.fixed(service, name), suggestion: null, place: 'name' }
  const problem = problemOfValue(description, service, name, value)
  return problem && { problem, suggestion: null, place: 'value' }
}

/** The description decides which links and secrets a service has, so a value keeps theirs and adds no placeholder. */
function problemOfValue(description: Description, service: string, name: string, value: string): Message | null {
  if (value.length > VALUE_LENGTH_MAX || value.includes('\0')) return say.unusable(VALUE_LENGTH_MAX)
  const written = variablesOf(description)[service]![name]!
  const [before, now] = [namesIn(written), namesIn(value)]
  const added = now.find((word) => !before.includes(word))
  if (added !== undefined) return say.newPlaceholder(name, added)
  const lost = before.filter((word) => !now.includes(word))
  const link = lost.find((word) => serviceNamed(description, service).calls.some(({ to }) => to === word.split('.')[0]))
  if (link !== undefined) return say.losesLink(name, `${service}->${link.split('.')[0]!}`, link)
  return value !== written && hasSecret(name, value, written) ? say.secret(name) : null
}

/** `AUTH: ${env.API_TOKEN}` is as secret as `API_TOKEN`. `SECRET_TTL: 60` only says something about a secret. */
function hasSecret(name: string, value: string, written: string): boolean {
  if (NAME_OF_AMOUNT.test(name) && areAmounts(name, [value])) return false
  const [word = ''] = namesIn(written)
  const source = written === `\${${word}}` ? variableOf(word) : null
  return [name, source ?? name].some(
    (one) => withoutSecretSettings(withoutPasswords(one, withoutSecret(one, value)), one) !== value,
  )
}

/** Returns the values that a person has to accept, because they could run other code or reach other data. All must be valid. */
export const freeTextsIn = (description: Description, env?: PlanEnv): Record<string, string> =>
  Object.fromEntries(
    entriesOf(env)
      .filter(([service, name, value]) => !isHarmless(description, service, name, value))
      .map(([service, name, value]) => [`${service}.${name}`, value]),
  )

/** Returns the description with the plan's values in place of its own. */
export function withEnv(description: Description, env: PlanEnv = {}): Description {
  const changed = (service: Service): Service => {
    const given = Object.entries(Object.hasOwn(env, service.name) ? env[service.name]! : {})
    const own = { ...service.description.env, ...Object.fromEntries(given.map(([name, text]) => [name, forAll(text)])) }
    const composed = service.composed && {
      ...service.composed,
      usualEnv: service.composed.usualEnv ?? service.description.env,
      changedVariables: [...service.composed.changedVariables, ...given.map(([name]) => name)],
    }
    return { ...service, ...(composed && { composed }), description: { ...service.description, env: own } }
  }
  return { ...description, services: description.services.map(changed), steps: description.steps.map(changed) }
}

const serviceNamed = (whole: Description, name: string): Service =>
  servicesAndSteps(whole).find((one) => one.name === name)!

/** The lab has to know the port before the start, and an assignment in the command wins over `env`. */
const isFixed = (description: Description, service: string, name: string): boolean =>
  name === 'PORT' ||
  Object.hasOwn(leadingVariables(serviceNamed(description, service).description.run[service]?.others ?? ''), name)

function isHarmless(description: Description, service: string, name: string, value: string): boolean {
  const usual = defaultOf(description, service, name)
  return value === usual || areAmounts(name, [usual, value])
}

/** Whether the values of a variable are amounts of one kind, such as times or sizes. */
export const areAmounts = (name: string, values: readonly string[]): boolean =>
  values.some((value) => NUMBER.test(value))
    ? values.every((value) => NUMBER.test(value)) && NAME_OF_AMOUNT.test(name) && !NAME_OF_SWITCH.test(name)
    : scaleOf(values) !== null || values.every((value) => ISO_DURATION.test(value))

/** Returns the units in ms that a bare number can have under this name; none if the name is not that of a time. */
export const unitsOfTime = (name: string): number[] =>
  Object.entries(TIME_WORDS).find(([words]) => new RegExp(`(?:^|_)(?:${words})(?:_MAX)?$`, 'i').test(name))?.[1] ?? []

/** Returns the description's value, with the defaults of the settings that it names. */
function defaultOf(description: Description, service: string, name: string): string {
  const settings = Object.fromEntries(Object.entries(description.settings).map(([key, { text }]) => [key, text]))
  const given = (word: string) => (Object.hasOwn(settings, word.split('.')[0]!) ? undefined : `\${${word}}`)
  const context = { description, home: '', places: [{ id: '', dir: '', ports: {} }], settings, given }
  return fill(serviceNamed(description, service).description.env[name]!.others ?? '', context, '')
}

/** Describes a variable for the editor and for the forms of Compare. */
function fieldOf(description: Description, service: string, name: string): ValueHelp {
  const initial = defaultOf(description, service, name)
  const kind = /^-?\d+$/.test(initial) ? 'integer' : parseDuration(initial).ok ? 'duration' : 'text'
  return { kind, help: say.help(service, name), initial, format: String }
}
