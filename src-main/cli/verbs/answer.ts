import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { describeAnswer, saveAnswer } from '../../applications/loading/answers'
import { Archive } from '../../run/archive/archive'
import { optional, words } from '../options'
import { displayPath } from '../projects'
import { text, usageError } from '../values'
import { verb } from '../verb'

const say = texts.openQuestions.verb

export const answer = verb({
  example: 'faultline answer 20261123-213805-k3f9 edit-done-twice --intended "a revision may skip a number"',
  notes: say.notes,
  argument: words('RUN QUESTION', [2, 2], say.argument, 'run'),
  options: { intended: optional(text('REASON'), say.intended), bug: optional(text('REASON'), say.bug) },
  async run({ argument: [run, question], options: { intended, bug }, out }) {
    if ((intended === undefined) === (bug === undefined)) throw usageError(message.openQuestions.verb.oneOf)
    using archive = await Archive.open()
    const given = { question: question!, isBug: bug !== undefined, reason: bug ?? intended! }
    const saved = saveAnswer(await archive.model(run!), given, archive.data)
    const { file, request, entry, isChanged } = saved
    out.line(translated(describeAnswer(saved, displayPath(file))))
    out.document({ file, request, entry, changed: isChanged })
  },
})
