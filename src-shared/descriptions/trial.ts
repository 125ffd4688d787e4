/** The steps of `system try`, and the places in a description that they are about. */
import { isMessage, type Message, type Text } from '../languages/text'
import { startOf } from '../yaml/edit'
import { type Description, servicesAndSteps } from './description'
import { namesIn } from './texts/placeholders'

/** One line of the result. The keys are public. */
export interface TrialStep {
  step:
    | ('start' | 'ready' | 'status' | 'write' | 'read' | 'restart' | 'links' | 'addresses' | 'stop')
    | ('secrets' | 'running' | 'once' | 'request' | 'link' | 'check')
    | ('image' | 'ports')
  node: string | null
  /** the command or the request */
  request: string | null
  /** what came back: the answer, or the end of the node's output */
  answer: Text | null
  /** the pattern that matched, or should have matched, with its key in the description */
  pattern: string | null
  ok: boolean
  /** the system can be used, but not without limits; such a step doesn't fail the trial */
  warning: boolean
  /** what to correct; also a hint after a step that worked */
  remedy: Message | null
  /** only for a link: no request has used it */
  unused?: true
}

/** Returns the links that no request has used, such as `web->db`. It takes the steps of a trial that has worked. */
export const unusedLinksIn = (steps: readonly TrialStep[]): string[] =>
  steps.flatMap(({ unused, request }) => (unused ? request! : []))

/** A trial in the window, as far as it has come. */
export interface TrialState {
  /** what it is doing before the first step, such as building an image; null = nothing of that kind */
  progress: Text | null
  steps: TrialStep[]
  /** null = it records no requests, or the system isn't ready yet */
  recording: RecordingState | null
  /** the end of what each node has printed */
  logs: Record<string, string>
  /** null = it is in progress */
  end: 'works' | 'fails' | 'stopped' | null
  /** why it could not go on, such as a program that is missing */
  failure: { message: Text; remedy: Text | null } | null
}

export interface RecordingState {
  /** the addresses at which users reach the services; empty when the user has finished */
  urls: Record<string, string>
  /** the last requests, newest first. `status` is null if the service gave no answer */
  answers: { service: string; route: string; status: number | null }[]
  isFull: boolean
  /** what was added to the description, and what was not; empty until the user has finished */
  outcome: Text[]
}

/** Returns the offset in the text of the value that a step is about; null = there is none. */
export function placeOfStep(text: string, description: Description, step: TrialStep): number | null {
  if (step.step === 'secrets') {
    const at = text.search(/(?<=^[^#\n]*)\$\{env\./m)
    return at < 0 ? null : at
  }
  return firstPlace(text, pathsOf(step, description))
}

/** The same for a failure before the first step. It is about the service that its message names first. */
export function placeOfFailure(text: string, description: Description, message: Text): number | null {
  const service = servicesAndSteps(description).find(({ name }) => isMessage(message) && message.values[0] === name)
  return service ? firstPlace(text, pathsIn(service.name, ['run', 'use', 'at'])) : null
}

/** Returns the paths that a step may be about, the most exact one first. */
function pathsOf({ step, node, request, pattern }: TrialStep, whole: Description): string[] {
  const services = servicesAndSteps(whole)
  if (step === 'request') return ['.http', ''].map((key) => `requests.${request?.split(':')[0]}${key}`)
  if (step === 'check') return [`checks.${request?.split(':')[0]}`]
  if (step === 'link' && request !== null) {
    const [from = '', to = ''] = request.split('->')
    const env = Object.entries(services.find(({ name }) => name === from)?.description.env ?? {})
    const naming = env.filter(([, { others }]) => namesIn(others ?? '').some((name) => name.split('.')[0] === to))
    return pathsIn(from, [`calls.${to}`, ...naming.map(([variable]) => `env.${variable}`), 'run'])
  }
  const service = services.find(({ description }) => node !== null && description.nodes.includes(node))
  if (service) return pathsIn(service.name, [...(step === 'ready' ? ['ready'] : []), 'run', 'use', 'at'])
  const section = { start: 'run', restart: 'run', write: 'client.write', read: 'client.read' }[step as string] ?? step
  return [...(pattern ? [pattern.split(' ')[0]!] : []), section]
}

const pathsIn = (service: string, keys: readonly string[]): string[] => [
  ...keys.map((key) => `services.${service}.${key}`),
  `services.${service}`,
]

const firstPlace = (text: string, paths: readonly string[]): number | null =>
  paths.map((path) => startOf(text, path)).find((at) => at !== null) ?? null
