/**
 * Shows the result of a gate on GitHub: in the summary of the job, and beside the lines of the plans. Does nothing
 * elsewhere.
 */
// oxlint-disable-next-line no-restricted-imports -- GitHub provides its summary file for appending
import { appendFileSync, existsSync, statSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { translated } from '@shared/languages/translated'
import { startOf } from '@shared/yaml/edit'
import { describeGate, omissionsOf, reasonsOf, type Remark } from '@shared/result/studies/gate'
import type { RepeatModel } from '@shared/result/studies/repeat'
import { blindSpotNotices } from '@shared/run/blind-spots'
import type { Gate } from '@shared/run/studies/gate'
import { commentOf } from '../report/markdown'
import { writeCommand } from './log-commands'
import type { NamedPlan } from './repeating'

/** GitHub refuses a whole summary above this size. */
const SUMMARY_BYTES_MAX = 1024 * 1024
/** GitHub drops further annotations of one level in a step. */
const ANNOTATIONS_MAX = 10
const LEVELS = ['error', 'warning'] as const
type Level = (typeof LEVELS)[number]

export function tellGitHub(gate: Gate, plans: readonly NamedPlan[], models: readonly RepeatModel[] = []): void {
  const { GITHUB_ACTIONS, GITHUB_STEP_SUMMARY: summary, GITHUB_WORKSPACE: workspace = '.' } = process.env
  if (GITHUB_ACTIONS !== 'true') return
  const text = commentOf(describeGate(gate, models))
  if (summary && (existsSync(summary) ? statSync(summary).size : 0) + Buffer.byteLength(text) <= SUMMARY_BYTES_MAX)
    appendFileSync(summary, text)
  const found = gate.plans.flatMap((plan, i) => {
    const { name, text: planText } = plans[i]!
    const file = existsSync(name) ? relative(workspace, resolve(name)) : null
    const annotated = (level: Level, { expectation, text: message }: Remark): { level: Level; line: string } => {
      const line = file === null ? null : lineOf(planText, expectation === null ? 'expect' : `expect[${expectation}]`)
      return { level, line: annotation(level, file, line, `${plan.title}: ${message}`) }
    }
    return [
      ...reasonsOf(plan).map((reason) => annotated(plan.answer === 'failed' ? 'error' : 'warning', reason)),
      ...blindSpotNotices(plan).map((notice) => annotated('warning', { expectation: null, text: translated(notice) })),
      ...omissionsOf(plan).map((omission) => annotated('warning', omission)),
    ]
  })
  for (const level of LEVELS)
    for (const { line } of found.filter((one) => one.level === level).slice(0, ANNOTATIONS_MAX)) writeCommand(line)
}

/** Returns the line on which a value begins, counted from 1; null = it is missing. */
function lineOf(text: string, path: string): number | null {
  const start = startOf(text, path)
  return start === null ? null : text.slice(0, start).split('\n').length
}

/** Returns a workflow command. The runner decodes these escapes. */
function annotation(level: Level, file: string | null, line: number | null, message: string): string {
  const data = (text: string): string => text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
  const property = (text: string): string => data(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
  const place = file === null ? '' : ` file=${property(file)}${line === null ? '' : `,line=${line}`}`
  return `::${level}${place}::${data(message)}`
}
