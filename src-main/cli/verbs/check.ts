import { existsSync } from 'node:fs'
import { FaultlineError } from '@shared/failure'
import { parseDuration } from '@shared/plan/units'
import { plural } from '@shared/result/grammar'
import { violationLines } from '@shared/run/lanes'
import { checkHistory } from '../../analysis/judge/linearizability/check'
import { shippedNamed } from '../../engine/shipped'
import { EXIT } from '../../setup/exit-codes.mjs'
import { readInPieces } from '../plan-file'
import type { Verb } from '../verb'

const DEFAULT_BUDGET_MS = 60_000

export const check: Verb = {
  name: 'check',
  usage: 'HISTORY.jsonl [--budget 60s]',
  summary: 'check whether a history of operations is linearizable',
  example: 'faultline check history.jsonl --budget 60s',
  words: [1, 1],
  help: [
    '  --budget 60s         give up after this time, with the verdict "unknown" (default 60s)',
    '',
    '`faultline handbook clusters` describes the format of a history.',
  ].join('\n'),
  async run({ positionals, values, out }) {
    const file = positionals[0]!
    const budgetMs = budgetOf(values.budget)
    if (!existsSync(file) && shippedNamed(file)) throw planGiven(file)
    const checked = checkHistory(readInPieces(file), budgetMs)
    if ('error' in checked) throw new FaultlineError('usage', `${file}:${checked.error.line}: ${checked.error.message}`)
    out.line(
      `${checked.verdict}: ${plural(checked.operations, 'operation')} on ${plural(checked.keys, 'key')}, checked in ${checked.seconds.toFixed(2)} s`,
    )
    if (checked.reason !== undefined) out.line(checked.reason)
    if (checked.violation !== undefined) for (const line of violationLines(checked.violation)) out.line(line)
    out.document(checked)
    return checked.verdict === 'ok' ? EXIT.held : checked.verdict === 'violated' ? EXIT.notHeld : EXIT.inconclusive
  },
}

const planGiven = (file: string): FaultlineError =>
  new FaultlineError(
    'usage',
    `${file} is a plan, and \`check\` reads a history of operations.`,
    `Check a plan with: faultline plan check ${file}`,
  )

function budgetOf(value: string | boolean | undefined): number {
  if (value === undefined) return DEFAULT_BUDGET_MS
  const budget = parseDuration(String(value))
  if (!budget.ok || budget.value <= 0)
    throw new FaultlineError(
      'usage',
      `--budget ${String(value)} is not a valid time limit.`,
      'Write it like 60s or 5m.',
    )
  return budget.value
}
