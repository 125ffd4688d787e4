/** The result of a run that went call by call: its findings, what was tried, and what could not be seen. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { calleeOf, restartedBy, callerOf } from '../../call-by-call/settings'
import { findingPlan, namesItsFaults, planFileOf } from '../../plan/templates/finding-plan'
import type {
  BrokenCall,
  Effect,
  EffectDifference,
  EffectFinding,
  Effects,
  RequestEffects,
} from '../../call-by-call/effects'
import type { Report, ReportModel } from '../../run/report'
import { sequenceOf } from '../charts/sequence'
import {
  type Block,
  type Cell,
  code,
  columnsOf,
  type Figure,
  type Inline,
  list,
  note,
  paragraph,
  plain,
  present,
  type Section,
  section,
  strong,
  table,
  type RichText,
} from '../document'
import { count, duration } from '../words/numbers'

const say = texts.callReport

/** Longer diagrams are folded. That of a footprint is the place to look a call up. */
const ROWS_OF_FINDING = 20
const ROWS_OF_FOOTPRINT = 200

export interface ShownModel extends ReportModel {
  /** where the plan of each finding was saved, by its id, as a word of a command; absent = beside the report */
  planPaths?: Readonly<Record<string, string>>
  /** the window has a form for each question, in place of the commands that answer it */
  hasAnswerForms?: true
}

/** Returns a finding in one sentence, with its headline in bold. */
export const findingSentence = ({ headline, condition }: Pick<EffectFinding, 'headline' | 'condition'>): Inline[] => [
  strong(translated(headline)),
  say.beforeCondition,
  translated(condition),
]

/** Lists several findings, before each is shown in full. */
export function findingList({ effects }: Report): Block | null {
  const findings = effects?.findings ?? []
  return findings.length > 1 ? { kind: 'list', items: findings.map(findingSentence), isNumbered: true } : null
}

/** Returns how much of the search was done: the verdict is only about the faults that hit. */
export function searchFigures(effects: Effects): Figure[] {
  const { requests, faults_hit, attempts, took_ms } = effects
  const declared: Figure = { name: say.intended.title, quantity: 'count', value: effects.intended.length, note: '' }
  const words = say.figures
  const sum = (of: (request: RequestEffects) => number): number => requests.reduce((all, one) => all + of(one), 0)
  const [missed, left] = [sum(({ faults }) => faults.not_hit), sum(({ not_tried }) => not_tried)]
  return [
    { name: words.hit, quantity: 'count', value: faults_hit, note: words.hitNote(attempts, duration(took_ms)) },
    { name: say.tried.columns.notHit, quantity: 'count', value: missed, note: missed > 0 ? words.notHitNote : '' },
    { name: say.tried.columns.notTried, quantity: 'count', value: left, note: left > 0 ? words.notTriedNote : '' },
    ...(effects.intended.length > 0 ? [declared] : []),
  ]
}

export const findings = (model: ShownModel): Section[] =>
  (model.report.effects?.findings ?? []).map((finding, i, all) => {
    const title = say.finding.title(all.length > 1 ? i + 1 : null, plain(findingSentence(finding)))
    return section(`finding-${finding.id}`, title, blocksOf(finding, model), { isBelow: true, isTitled: true })
  })

function blocksOf(finding: EffectFinding, model: ShownModel): Block[] {
  const words = say.finding
  return present<Block>([
    paragraph(translated(finding.evidence)),
    diagramOf(finding, model),
    paragraph([strong(words.remedy), ` ${translated(finding.remedy)}`]),
    repeatCommand(finding, model),
    finding.differences.length > 0 &&
      details(`data-${finding.id}`, [words.data, words.dataSummary], [differences(finding)]),
    otherFaults(finding),
    planOf(finding, model, words.planNote),
  ])
}

export function diagramOf({ request, sending, repeat, faults }: EffectFinding, { report }: ReportModel): Block {
  const { to } = report.effects!.requests.find(({ name }) => name === request)!
  const restarted = faults.flatMap((fault) => restartedBy(fault) ?? [])
  const sequence = sequenceOf(say.finding.calls, { request, to, first: sending, repeat, restarted }, ROWS_OF_FINDING)
  return { kind: 'sequence', sequence }
}

/** It is a block of code, because a terminal would wrap a paragraph at the spaces of a path. */
export function repeatCommand(finding: EffectFinding, { planText, planPaths }: ShownModel): Block | null {
  const text = `faultline run ${planPaths?.[finding.id] ?? planFileOf(finding)}`
  return namesItsFaults(planText) ? null : { kind: 'code', title: say.finding.repeat, text }
}

export function otherFaults({ id, also }: EffectFinding): Block | null {
  const summary = [say.finding.also, say.finding.alsoSummary(also.length)]
  return also.length === 0 ? null : details(`also-${id}`, summary, [list(also.map(faultsText))])
}

export function planOf(finding: EffectFinding, { planText }: ReportModel, remark: string): Block | null {
  if (namesItsFaults(planText)) return null
  const blocks = [note(remark), code(findingPlan(planText, finding).trimEnd())]
  return details(`plan-${finding.id}`, [say.finding.plan, planFileOf(finding)], blocks)
}

export const details = (id: string, summary: RichText[], blocks: Block[]): Block => ({
  kind: 'details',
  id,
  summary,
  blocks,
})

const effectName = ({ kind, at, name, column }: Effect): string =>
  say.effects[kind](column === undefined ? name : `${name}.${column}`, at)

export function differences({ id, differences: all }: EffectFinding): Block {
  const rows = all.flatMap((one) => [[effectName(one), one.expected, one.count], ...valueRows(one)])
  const columns = columnsOf(say.finding.columns, { effect: null, expected: 'count', found: 'count' })
  return table(`changes-${id}`, columns, rows)
}

/** The values are the application's, so they are not rounded. */
const valueRows = ({ values }: EffectDifference): Cell[][] =>
  values ? [[say.finding.value(values.from), values.usual?.toString() ?? null, String(values.to)]] : []

/** Unlike the sentence of a finding, it has the whole name of each call. */
export function faultsText(faults: readonly BrokenCall[]): string {
  const words = texts.footprints
  const clause = ({ fault, call, nth, link }: BrokenCall): string =>
    words.faults[fault](words.call(call, nth), callerOf(link), calleeOf(link))
  return grammar.and(faults.map(clause))
}

export function tried({ report: { effects } }: ReportModel): Section | null {
  if (!effects) return null
  const words = say.tried
  const rows = effects.requests.map(({ name, faults, not_tried }): Cell[] => [
    name,
    ...[faults.fine, faults.failed_cleanly, faults.failed_but_done, faults.completed_by_repeat, faults.found],
    ...[faults.unconfirmed, faults.unknown, faults.not_hit, not_tried],
  ])
  const columns = columnsOf(words.columns, {
    request: null,
    ...{ fine: 'count', failedCleanly: 'count', failedButDone: 'count', completedByRepeat: 'count', found: 'count' },
    ...{ unconfirmed: 'count', unknown: 'count', notHit: 'count', notTried: 'count' },
  })
  const summary = words.summary(effects.faults_hit, effects.attempts, duration(effects.took_ms))
  return section('tried', words.title, [table('tried', columns, rows), note(words.legend)], { summary })
}

export function footprints({ report: { effects } }: ReportModel): Section | null {
  const known = effects?.requests.filter(({ footprint }) => footprint !== null) ?? []
  return section('footprints', say.footprints.title, known.flatMap(footprintOf), { summary: say.footprints.summary })
}

function footprintOf({ name, to, footprint }: RequestEffects): Block[] {
  const words = say.footprints
  const rows = footprint!.effects.map((one): Cell[] => [effectName(one), one.count])
  return [
    {
      kind: 'sequence',
      sequence: sequenceOf(words.calls(name), { request: name, to, first: footprint! }, ROWS_OF_FOOTPRINT),
    },
    rows.length === 0
      ? note(words.nothing(name))
      : table(`footprint-${name}`, columnsOf(words.columns, { effect: null, count: 'count' }), rows, words.of(name)),
  ]
}

export function intended({ report: { effects } }: ReportModel): Section | null {
  const items = (effects?.intended ?? []).map((one) => [...findingSentence(one), ` ${say.intended.why(one.intended!)}`])
  return listed('intended', say.intended, items)
}

export function notHit({ report: { effects } }: ReportModel): Section | null {
  const items = (effects?.not_hit ?? []).map(({ request, faults }) => grammar.labelled(request, faultsText(faults)))
  return listed('not-hit', say.notHit, items)
}

export function background({ report: { effects } }: ReportModel): Section | null {
  const items = (effects?.background ?? []).map(({ link, call }) => [`${link} `, code(call)])
  return listed('background', say.background, items)
}

/** It is in the first part, because it limits what the verdict means. */
export function notSeen({ report: { effects } }: ReportModel): Section | null {
  if (!effects?.not_seen.length) return null
  return section('not-seen', say.notSeen, [list(effects.not_seen.map(translated))], { isBelow: true, isTitled: true })
}

function listed(id: string, words: { title: string; text: string }, items: (Inline | Inline[])[]): Section | null {
  if (items.length === 0) return null
  return section(id, words.title, [note(words.text), list(items)], { summary: count(items.length) })
}
