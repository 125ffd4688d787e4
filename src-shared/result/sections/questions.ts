/** The questions of a run that went call by call: what was seen, and how to answer. Their diagrams are folded. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import type { EffectQuestion } from '../../call-by-call/effects'
import { isFileReference } from '../../descriptions/in-plan'
import type { ReportModel } from '../../run/report'
import { intendedText } from '../../workload/intended'
import { valueAt } from '../../yaml/edit'
import { type Block, code, note, paragraph, plain, present, type Section, section } from '../document'
import {
  details,
  diagramOf,
  differences,
  findingSentence,
  otherFaults,
  planOf,
  repeatCommand,
  type ShownModel,
} from './call-by-call'

const say = texts.openQuestions

export const questionSectionId = ({ id }: EffectQuestion): string => `question-${id}`

/** Returns the command that answers a question, without its option. */
export const answerCommand = (run: string, { id }: EffectQuestion): string => `faultline answer ${run} ${id}`

/** Whether the system has a description of the user's own, which can keep an answer. */
export const canBeAnswered = ({ planText }: ReportModel): boolean =>
  isFileReference(valueAt(planText, 'cluster.system') ?? '')

export const questions = (model: ShownModel): Section[] =>
  (model.report.effects?.questions ?? []).map((one, i, all) => {
    const title = say.title(all.length > 1 ? i + 1 : null, translated(one.question))
    return section(questionSectionId(one), title, blocksOf(one, model), { isBelow: true, isTitled: true })
  })

function blocksOf(question: EffectQuestion, model: ShownModel): Block[] {
  const { id, request, entry } = question
  const evidence = present<Block>([
    diagramOf(question, model),
    question.differences.length > 0 && differences(question),
    otherFaults(question),
  ])
  const written = `intended:\n  - ${intendedText({ ...entry, because: say.reasons.intended })}`
  return present<Block>([
    paragraph(grammar.sentences([plain(findingSentence(question)), translated(question.evidence)])),
    howToAnswer(question, model),
    repeatCommand(question, model),
    details(`evidence-${id}`, [say.evidence, say.evidenceSummary], evidence),
    !model.hasAnswerForms &&
      details(`entry-${id}`, [say.byHand, say.byHandSummary], [note(say.byHandNote(request)), code(written)]),
    planOf(question, model, say.planNote),
  ])
}

function howToAnswer(question: EffectQuestion, model: ShownModel): Block | null {
  if (!canBeAnswered(model)) return note(say.shipped)
  if (model.hasAnswerForms) return null
  const command = answerCommand(model.report.run, question)
  const lines = Object.entries(say.reasons).map(([option, reason]) => `${command} --${option} "${reason}"`)
  return { kind: 'code', title: say.howToAnswer, text: lines.join('\n') }
}
