import { describeConfigurations } from '@shared/result/configurations'
import { describeRepeat } from '@shared/result/repeat'
import { Archive } from '../../engine/archive'
import { outcomeOf } from '../../engine/comparison/comparisons'
import { summaryOf, summaryOfDocument } from '../summary'
import type { Verb } from '../verb'

/** Reports of long runs don't wait longer for today's rules. */
export const JUDGING_MS_MAX = 5_000

export const show: Verb = {
  name: 'show',
  usage: 'RUN [--judge-again] | REPEAT | COMPARISON',
  summary:
    'show the verdict and key figures of a recorded run or repeat, or the answer of a comparison; with --json, its JSON file',
  example: 'faultline show 20261123-213805-k3f9',
  words: [1, 1],
  accepts: ['run', 'comparison'],
  help: '  --judge-again        judge an old run by today’s rules, however long it takes (default: at most 5 s)',
  async run({ positionals, values, out }) {
    using archive = await Archive.open()
    const id = positionals[0]!
    const comparison = archive.store.comparisons.load(id)
    if (comparison) {
      const { result, trials } = outcomeOf(comparison)
      out.line(summaryOfDocument(describeConfigurations(result, trials)))
      out.document(result)
      return
    }
    const repeat = await archive.repeat(id)
    if (repeat) {
      out.line(summaryOfDocument(describeRepeat(repeat)))
      out.document(repeat.result)
      return
    }
    const isJudged = await archive.judgeAgain(id, values['judge-again'] === true ? undefined : JUDGING_MS_MAX)
    const model = await archive.model(id)
    out.line(summaryOf(model))
    if (!isJudged)
      out.line('This is the reported result. `--judge-again` shows whether today’s rules lead to the same.')
    out.document(model.report)
  },
}
