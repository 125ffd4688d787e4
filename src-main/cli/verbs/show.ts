import { texts } from '@shared/languages'
import { Archive } from '../../run/archive/archive'
import { storedStudy } from '../../engine/stored-studies'
import { flag, oneWord } from '../options'
import { terminalSummary, summaryOfDocument } from '../summary'
import { verb } from '../verb'

/** Reports of long runs don't wait longer for today's rules. */
export const JUDGING_MS_MAX = 5_000

export const show = verb({
  example: 'faultline show 20261123-213805-k3f9',
  argument: oneWord('ID', texts.help.options.id, 'run', 'comparison'),
  options: { 'judge-again': flag(texts.help.verbs.show.judgeAgain(JUDGING_MS_MAX / 1000)) },
  async run({ argument: id, options, out }) {
    using archive = await Archive.open()
    const study = await storedStudy(archive, id)
    if (study) {
      out.line(summaryOfDocument(study.document))
      out.document(study.result)
      return
    }
    const isJudged = await archive.judgeAgain(id, options['judge-again'] ? undefined : JUDGING_MS_MAX)
    const model = await archive.model(id)
    out.line(terminalSummary(model))
    if (!isJudged) out.line(texts.commands.show.notJudgedAgain)
    out.document(model.report)
  },
})
