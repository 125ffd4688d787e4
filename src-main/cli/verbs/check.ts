import { existsSync } from 'node:fs'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { violationLines } from '@shared/result/charts/violation-lanes'
import { tellWithBlindSpots } from '@shared/run/blind-spots'
import { checkHistory } from '../../../src-shared/linearizability/check'
import { shippedNamed } from '../../plans/shipped'
import { EXIT } from '../../setup/exit-codes.mjs'
import { oneWord, withDefault } from '../options'
import { readInPieces } from '../plan-file'
import { timeLimit, usageError } from '../values'
import { verb } from '../verb'

const help = texts.help.verbs.check
const say = message.commands.check

export const check = verb({
  example: 'faultline check history.jsonl --budget 60s',
  notes: help.notes,
  argument: oneWord('HISTORY', help.history),
  options: { budget: withDefault(timeLimit, '60s', help.budget) },
  async run({ argument: file, options, out }) {
    if (!existsSync(file) && shippedNamed(file)) throw usageError(say.isPlan(file), say.checkPlan(file))
    const checked = checkHistory(readInPieces(file), options.budget, () => performance.now())
    if ('error' in checked) throw usageError(message.input.atLine(file, checked.error.line, checked.error.message))
    const { verdict, operations, keys, seconds } = checked
    const result = say.result(verdict, operations, keys, seconds.toFixed(2))
    out.line(translated(verdict === 'ok' ? tellWithBlindSpots(checked, [result], true) : result))
    if (checked.reason !== undefined) out.line(translated(checked.reason))
    if (checked.violation !== undefined)
      for (const line of violationLines(checked.violation)) out.line(translated(line))
    out.document(checked)
    return verdict === 'ok' ? EXIT.held : verdict === 'violated' ? EXIT.notHeld : EXIT.inconclusive
  },
})
