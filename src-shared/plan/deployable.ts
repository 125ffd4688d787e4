/**
 * What the fault `deploy` can change: the settings of a description, and those variables of services that are amounts.
 * Any other variable could make a service run other code, and nobody has accepted the values of a fault.
 */
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { type Description, servicesOf } from '../descriptions/description'
import { serviceScaledBy, settingsUsedBy } from '../descriptions/setting-use'
import { namesIn } from '../descriptions/texts/placeholders'
import type { Plan } from './plan'
import { areAmounts, problemWith, variablesOf, withEnv } from './sections/env'

export interface Deployable {
  /** empty = the nodes of a cluster */
  service: string
  name: string
  /** as the plan starts the service */
  value: string
  /** the accepted words; empty = it is typed */
  options: string[]
}

/** Returns the settings and then the variables of each service that the lab starts. */
export function listDeployable({ cluster }: Pick<Plan, 'cluster'>, written: Description): Deployable[] {
  const description = withEnv(written, cluster.described?.env)
  return servicesOf(description).flatMap((own) => {
    const service = own.name
    if (!cluster.services.some(({ name, control }) => name === service && control === 'signals')) return []
    const settings = settingsUsedBy(own, description)
      .filter((name) => !serviceScaledBy(description, name))
      .map((name) => {
        const { kind, options, text } = description.settings[name]!
        const value = cluster.described?.settings[name] ?? text
        return { service, name, value, options: kind === 'flag' ? ['true', 'false'] : options }
      })
    const variables = Object.entries(deployableVariables(description, service))
    return [...settings, ...variables.map(([name, value]) => ({ service, name, value, options: [] }))]
  })
}

/** Returns the variables of a service that a deployment may change, with their values. A setting hides its namesake. */
export function deployableVariables(description: Description, service: string): Record<string, string> {
  const isDeployable = ([name, value]: [string, string]): boolean =>
    !Object.hasOwn(description.settings, name) &&
    namesIn(value).length === 0 &&
    areAmounts(name, [value]) &&
    problemWith(description, service, name, value) === null
  return Object.fromEntries(Object.entries(variablesOf(description)[service] ?? {}).filter(isDeployable))
}

/** Returns why a variable of `deployableVariables` can't get this value; null = it can. */
export function problemWithAmount(name: string, usual: string, value: string): Message | null {
  return areAmounts(name, [usual, value]) ? null : message.deployments.refusal.otherAmount(name, usual)
}
