/** `system try`: starts a described system once, and reports step by step whether its description fits. */
import { FaultlineError } from '@shared/failure'
import { asMessage, isAbout, message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { withSendable } from '@shared/descriptions/description'
import { brokenRules } from '@shared/descriptions/sections/rules'
import { valuesOf } from '@shared/descriptions/sections/settings'
import { Secrets, usedVariables } from '@shared/descriptions/texts/secrets'
import { hide } from '../../lab/processes/logs'
import { provideEtcd } from '../nodes/commands'
import { tryCluster } from './cluster'
import { tryProject } from './project'
import { tryServices } from './services'
import { stepOf, type TrialOptions } from './steps'

/** @returns whether no step failed. @throws FaultlineError `missing` for a program that is not installed, or can't be executed */
export async function trySystem(options: TrialOptions): Promise<boolean> {
  const unusable: Message[] = []
  const hasWorked = await tryOnce({
    ...options,
    onStep(step) {
      if (step.remedy && isAbout(step.remedy, 'processes.cannotExecute')) unusable.push(step.remedy)
      else options.onStep(step)
    },
  })
  if (unusable[0]) throw new FaultlineError('missing', unusable[0])
  return hasWorked
}

async function tryOnce(options: TrialOptions): Promise<boolean> {
  const { description, settings } = options
  const [broken] = brokenRules(
    description,
    valuesOf(description.settings, settings),
    description.nodes.length - description.support.length,
  )
  if (broken) throw new FaultlineError('usage', message.systems.sentence(broken.message))
  const secrets = checkSecrets(options)
  if (!secrets) return false
  await provideEtcd(description)
  if (description.compose) return tryProject(options, secrets)
  return description.services.length > 0 ? tryServices(options, secrets) : tryCluster(options, secrets)
}

/** Returns null if one is missing. */
function checkSecrets({ description, onStep }: TrialOptions): Secrets | null {
  const used = withSendable(description)
  const variables = usedVariables(used)
  const step = { step: 'secrets', request: variables.join(', ') } as const
  try {
    const secrets = Secrets.of(used, process.env)
    hide(variables, secrets)
    if (variables.length > 0) onStep(stepOf({ ...step, ok: true }))
    return secrets
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error
    onStep(stepOf({ ...step, answer: error.text, remedy: error.remedy === null ? null : asMessage(error.remedy) }))
    return null
  }
}
