/** The fault `deploy`: its help, its evidence, and why a plan can't have it. */
import { listed } from './grammar'

const usedBy = (target: string, settings: string[]): string =>
  settings.length === 0 ? `No setting can be deployed to ${target}.` : `${target} uses ${listed(settings)}.`

export const deployments = {
  help: 'restarts the target nodes one after another with other settings, and rolls them back when the fault ends',
  everyday: ['bad deployment', 'wrong setting'],
  caution:
    'Only for processes and containers that Faultline starts. A container is created anew, and keeps only its volumes. A node that never gets ready stops the rollout. A config file that contains the setting is written again',
  settings:
    'other values for settings of the description, or for variables of the service that are amounts, e.g. { timeout: 100ms }',
  map: {
    notMap: (what: string) => `This needs a map of names and values, not ${what}.`,
    empty: 'This map is empty. Add a name and its value.',
    noValue: (name: string) => `${name} needs a single value.`,
    twice: (name: string) => `${name} appears twice. Remove one.`,
  },
  refusal: {
    notOurs: (service: string) => `Faultline didn’t start ${service}, so it can’t give it other settings.`,
    unknown: (system: string, name: string, target: string, settings: string[]) =>
      `${system} has no setting "${name}". ${usedBy(target, settings)}`,
    unused: (target: string, name: string, settings: string[]) =>
      `The setting ${name} is in no command, variable or file of ${target}. ${usedBy(target, settings)}`,
    noVariable: (service: string, name: string) => `${service} has no variable ${name} that a deployment can change.`,
    notAmount: (name: string) =>
      `A deployment changes only variables that hold a fixed amount, such as a time or a size. To deploy ${name}, let a setting of the description give it its value.`,
    otherAmount: (name: string, usual: string) => `${name} needs an amount of the same kind as ${usual}.`,
    setsReplicas: (name: string, service: string) =>
      `${name} is the number of replicas of ${service}, which a deployment can’t change. Use the fault scale.`,
  },
  /** @param pid null for a container @param changed the variables, commands and files that differ from those of the process before */
  started: (node: string, pid: number | null, settings: string, changed: string[]) =>
    `${node} was started with ${settings} (${pid === null ? 'container' : `pid ${pid}`}${changed.length === 0 ? '' : `; changed: ${changed.join(', ')}`})`,
  rolledBack: (nodes: string) => `${nodes} serving without the settings of this deployment`,
  notExported: 'only Faultline can restart a node with other settings of its description',
}
