/** Saves the answer to a question of call by call in the user's description, under `intended` of its request. */
import { dirname, join } from 'node:path'
import type { Answer } from '@shared/api/questions'
import { type Description, namedRequestsOf } from '@shared/descriptions/description'
import { withIntended, withPages } from '@shared/descriptions/editing/intended'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { parsePlan } from '@shared/plan/parse'
import type { PlanEnv } from '@shared/plan/plan'
import { canBeAnswered } from '@shared/result/sections/questions'
import type { ReportModel } from '@shared/run/report'
import { type Intended, intendedText, isSameCase, REASON_LENGTH_MAX } from '@shared/workload/intended'
import { replaceFile, writeNew } from '../../files/write'
import type { DataFolder } from '../../lab/processes/paths'
import { inRoot } from '../../setup/places.mjs'
import { DESCRIPTION_NAME, isComposeAt, starterFor } from './compose-files'
import { parseSystem, readSystem } from './read-system'
import { passTrustOn } from './trust'

const { errors, saved } = message.openQuestions

export interface SavedAnswer {
  /** the description */
  file: string
  request: string
  entry: Intended
  /** false = the description already had this answer */
  isChanged: boolean
}

/**
 * Adds the answer to the description as it is now, or replaces an earlier answer. A compose file gets a description
 * beside it. The file is trusted afterwards exactly if it was before.
 *
 * @throws FaultlineError that says why the description stays as it was
 */
export function saveAnswer(model: ReportModel, answer: Answer, data: DataFolder): SavedAnswer {
  const { request, entry } = entryFor(model, answer)
  const { reference, env } = ownSystemOf(model)
  const refused = (why: Message) => new FaultlineError('usage', why, errors.byHand(request, intendedText(entry)))
  const { file, text, found } = readSystem(reference, '.')
  if ('problem' in found) throw refused(found.problem)
  const { description } = found
  const usesPages = description.compose?.hasOwnRequests === false
  if (usesPages && !description.compose!.isSurveyed)
    throw new FaultlineError('usage', errors.unknownPages(file), errors.runAgain)
  const before = intendedOf(description, request)
  if (before === null) throw refused(errors.noRequest(request, file))
  const index = before.findIndex((one) => isSameCase(one, entry))
  const wanted = index < 0 ? [...before, entry] : before.with(index, entry)
  if (areSame(before, wanted)) return { file, request, entry, isChanged: false }

  const isNew = isComposeAt(file)
  const written = (isNew ? starterFor(file) : text).replaceAll('\r\n', '\n')
  const base = usesPages ? withPages(written, namedRequestsOf(description)) : written
  const edited = withIntended(base, request, entry, index)
  const { description: old, problems } = parseSystem(base, dirname(file))
  if (!old) throw refused(errors.needsRequests(file, problems.find(({ severity }) => severity === 'error')!.message))
  const now = parseSystem(edited, dirname(file)).description
  const isExact = now && allBut(request, old) === allBut(request, now)
  if (!isExact || !areSame(intendedOf(now, request) ?? [], wanted)) throw refused(errors.entangled(request, file))

  const after = /^.*\r\n/.test(text) ? edited.replaceAll('\n', '\r\n') : edited
  const heir = isNew ? writeNew(join(dirname(file), DESCRIPTION_NAME), after) : replaceFile(file, after)
  for (const values of new Set([undefined, env])) passTrustOn(data, file, text, after, heir, values)
  return { file: heir, request, entry, isChanged: true }
}

/** Says where an answer is, and what follows from it. @param shown the name of the file */
export const describeAnswer = ({ file, request, entry, isChanged }: SavedAnswer, shown = file): Message =>
  isChanged ? saved[entry.bug ? 'bug' : 'intended'](request, shown) : saved.already(shown)

function entryFor({ report }: ReportModel, { question: id, isBug, reason }: Answer) {
  const questions = report.effects?.questions ?? []
  const question = questions.find((one) => one.id === id)
  const known = questions.length > 0 ? errors.known(questions.map((one) => one.id)) : null
  if (!question) throw new FaultlineError('not-found', errors.unknown(report.run, id), known)
  const because = reason.trim().replace(/\s+/g, ' ')
  if (because === '' || because.length > REASON_LENGTH_MAX)
    throw new FaultlineError('usage', errors.reason(REASON_LENGTH_MAX))
  const entry: Intended = { ...question.entry, ...(isBug && { bug: true }), because }
  return { request: question.request, entry }
}

function ownSystemOf(model: ReportModel): { reference: string; env?: PlanEnv } {
  const described = parsePlan(model.planText, noDescriptions).plan?.cluster.described
  if (described && canBeAnswered(model) && !described.reference.startsWith(`${inRoot('resources')}/`)) return described
  throw new FaultlineError('usage', errors.shipped(described?.reference ?? ''), errors.copyIt)
}

/** null = the description has no such request */
function intendedOf(description: Description, name: string): Intended[] | null {
  const request = namedRequestsOf(description).find((one) => one.name === name)
  return request ? (request.intended ?? []) : null
}

const areSame = (some: readonly Intended[], others: readonly Intended[]): boolean =>
  some.length === others.length &&
  some.every((one, at) => {
    const other = others[at]!
    return isSameCase(one, other) && !one.bug === !other.bug && one.because === other.because
  })

/** Returns a description as JSON, without `intended` of one request. */
const allBut = (request: string, description: Description): string =>
  JSON.stringify(description, function (this: { name?: string }, key, value: unknown) {
    return key === 'intended' && this.name === request ? undefined : value
  })
