/** Prepares the system of a verb that writes its own plan. */
import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { lacksRequests, type ProjectToPrepare, projectIn } from '../applications/compose/preparation/prepare'
import { answerTo, note, type Output } from './output'
import { checkRequests, type Permissions, prepare } from './projects'
import { recordRequests } from './recording'
import { prepareTrial } from './trial'

/**
 * Prepares a compose project. If it has nothing to request, a user at a terminal can record requests first.
 * @returns the system, or the description that the recording has created for it
 */
export async function readySystem(
  system: string,
  planTextOf: (system: string) => string,
  options: Permissions,
  out: Output,
): Promise<string> {
  const found = projectIn(planTextOf(system), resolve('.'))
  if (!found) return system
  const project = await prepare(found, options)
  const isRecorded = lacksRequests(project.description) && (await wantsRecording(project))
  const recorded = isRecorded ? await recordFor(project, options, out) : null
  if (recorded !== null) return readySystem(recorded, planTextOf, options, out) // new requests need a new survey
  checkRequests(project)
  return system
}

/** @returns the description that has got requests, also if a later step has failed; null = none were saved */
async function recordFor(
  { file, use }: ProjectToPrepare,
  permissions: Permissions,
  out: Output,
): Promise<string | null> {
  using trial = await prepareTrial(file, use, permissions, out)
  const { saved, isCanceled } = await recordRequests(trial, [], [], out)
  if (isCanceled) throw new FaultlineError('canceled', message.composeVerbs.canceled)
  return saved?.names.length ? saved.file : null
}

async function wantsRecording({ description }: ProjectToPrepare): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false
  note(texts.composeVerbs.noRequests(description.name))
  return /^(y(es)?)?$/i.test(await answerTo(texts.composeVerbs.offerRecording))
}
