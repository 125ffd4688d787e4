/** The result of a run that went call by call: its findings, what was tried, and what could not be seen. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { calleeOf, callerOf } from '../../plan/call-by-call'
import { findingPlan } from '../../plan/templates/finding-plan'
import type { BrokenCall, Effect, EffectFinding, RequestEffects } from '../../run/figures/effects'
import type { Report, ReportModel } from '../../run/report'
import { sequenceOf } from '../charts/sequence'
import {
  type Block,
  type Cell,
  code,
  columnsOf,
  type Inline,
  list,
  note,
  paragraph,
  present,
  type Section,
  section,
  strong,
  table,
} from '../document'
import { count, duration } from '../words/numbers'

const say = texts.callReport

/** Returns a finding in one sentence, with its headline in bold. */
export const findingSentence = ({ headline, condition }: Pick<EffectFinding, 'headline' | 'condition'>): Inline[] => [
  strong(translated(headline)),
  say.beforeCondition,
  translated(condition),
]

export const planFileOf = ({ id }: EffectFinding): string => `${id}.yaml`

/** Lists several findings, before each is shown in full. */
export function findingList({ effects }: Report): Block | null {
  const findings = effects?.findings ?? []
  return findings.length > 1 ? list(findings.map(findingSentence)) : null
}

export const findings = (model: ReportModel): Section[] =>
  (model.report.effects?.findings ?? []).map((finding, i) =>
    section(`finding-${finding.id}`, say.finding.title(i + 1), blocksOf(finding, model), { isBelow: true }),
  )

function blocksOf(finding: EffectFinding, { planText }: ReportModel): Block[] {
  const { id, request, sending, repeat, also, attempts } = finding
  const words = say.finding
  return present<Block>([
    { kind: 'text', look: 'lead', text: findingSentence(finding) },
    paragraph(translated(finding.evidence)),
    { kind: 'sequence', sequence: sequenceOf(words.calls, request, sending, repeat) },
    finding.differences.length > 0 && differences(finding),
    paragraph([strong(words.remedy), ` ${translated(finding.remedy)}`]),
    also.length > 0 && {
      kind: 'details',
      id: `also-${id}`,
      summary: [words.also, words.alsoSummary(also.length)],
      blocks: [list(also.map(faultsText))],
    },
    {
      kind: 'details',
      id: `plan-${id}`,
      summary: [words.plan, code(planFileOf(finding))],
      blocks: [note(words.planNote(attempts.length)), code(findingPlan(planText, finding).trimEnd())],
    },
  ])
}

const effectName = ({ kind, at, name }: Effect): string => say.effects[kind](name, at)

function differences({ id, differences: all }: EffectFinding): Block {
  const rows = all.map((one): Cell[] => [effectName(one), one.expected, one.count])
  const columns = columnsOf(say.finding.columns, { effect: null, expected: 'count', found: 'count' })
  return table(`changes-${id}`, columns, rows, say.finding.changes)
}

/** Unlike the sentence of a finding, it has the whole name of each call. */
function faultsText(faults: readonly BrokenCall[]): string {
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

function footprintOf({ name, footprint }: RequestEffects): Block[] {
  const words = say.footprints
  const rows = footprint!.effects.map((one): Cell[] => [effectName(one), one.count])
  return [
    { kind: 'sequence', sequence: sequenceOf(words.calls(name), name, footprint!) },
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
  const blocks: Block[] = [
    { kind: 'text', look: 'lead', text: say.notSeen.text },
    list(effects.not_seen.map(translated)),
  ]
  return section('not-seen', say.notSeen.title, blocks, { isBelow: true })
}

function listed(id: string, words: { title: string; text: string }, items: (Inline | Inline[])[]): Section | null {
  if (items.length === 0) return null
  return section(id, words.title, [note(words.text), list(items)], { summary: count(items.length) })
}
