/** Deals with the connections between containers that have passed no tap, because the run has no link for them. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Configured } from '@shared/descriptions/texts/contexts'
import { readSurvey, saveSurvey } from '../loading/surveys'
import type { SeenLink } from './bridge/messages'

const say = message.containerLinks

type Way = Pick<SeenLink, 'from' | 'to' | 'port'>
type Project = Pick<Configured, 'description' | 'home'>

/**
 * Stores the link for later plans.
 * @param replicas of the called service
 * @returns null if no fault can have missed it: in a survey, from a step, or from a container to itself
 */
export function leakOf(way: Way, project: Project, replicas: number): Message | null {
  const { from, to, port } = way
  const { compose, steps } = project.description
  if (!compose!.isSurveyed) return null
  if (from === to) return replicas > 1 ? say.betweenReplicas(to, port) : null
  const remedy = store(way, project) ? say.linkStored : say.linkNotStored(from, to)
  return steps.some(({ name }) => name === from)
    ? null
    : message.grammar.sentences([say.unknownLink(from, to, port), remedy])
}

function store({ from, to, port }: Way, { description, home }: Project): boolean {
  try {
    const survey = readSurvey(description, home)
    const [caller, called] = [survey?.services[from], survey?.services[to]]
    if (!survey || !caller || !called) return false
    if (!caller.calls.includes(to)) caller.calls.push(to)
    if (!called.ports.includes(port)) called.ports.push(port)
    saveSurvey(description, home, survey)
    return true
  } catch {
    return false // the run goes on without it, and its sentence says what to do
  }
}
