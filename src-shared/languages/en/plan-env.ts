/** The variables that a plan gives to services. */
import { listed } from './grammar'

export const planEnv = {
  section: 'other values for variables in the env of services, e.g. { web: { PAY_TIMEOUT_MS: 300 } }',
  help: (service: string, name: string) => `the variable ${name} of ${service}`,
  onlyServices: 'env sets variables of services, and this system has none',
  noService: (name: string, services: readonly string[]) =>
    `"${name}" is not a service with run${services.length === 0 ? '' : `; a plan can set variables of ${listed(services)}`}`,
  noVariable: (service: string, name: string) =>
    `the env of ${service} has no ${name}. A plan only replaces values, so add the variable to the description first`,
  fixed: (service: string, name: string) =>
    `a plan can't change ${name}, because the port or the command of ${service} decides it`,
  notText: (value: string) => `${value} is not the value of a variable`,
  unusable: (most: number) => `a value can have at most ${most} characters, and no NUL`,
  newPlaceholder: (name: string, word: string) =>
    `a plan can only use the placeholders that ${name} has in the description, and \${${word}} is not one of them`,
  losesLink: (name: string, link: string, word: string) =>
    `${name} has the address of the link ${link}. Keep \${${word}} in its value, or no fault on that link reaches the calls`,
  secret: (name: string) =>
    `${name} has a secret, and each run stores its plan. Use \${env.NAME} for the secret, in the description and in the plan`,
  setByPlan: 'set by the plan or by --set',
  notAccepted: (system: string, variables: readonly string[]) =>
    `Nobody has accepted yet what ${system} gets for ${listed(variables)}.`,
  startAgain: 'Start the plan again to review and accept it. In a script, add --trust.',
}
