/** The results of the checks that a description declares, and the requests that violate them. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import type { CheckViolation, DeclaredResult } from '../../run/figures/declared-checks'
import type { ReportModel } from '../../run/report'
import {
  type Block,
  type Cell,
  code,
  columnsOf,
  note,
  type Section,
  section,
  type Table,
  table,
  toned,
} from '../document'
import { seconds } from '../words/numbers'

const say = texts.declaredChecks.section

/** The summary names only the first requests that violate a check. */
const NAMED_MAX = 3

/** For the summary. A check that nobody has written or expected is there only if it is violated. */
export function checkVerdicts({ report: { checks = [], expectations } }: ReportModel): Section | null {
  const shown = checks.filter(
    ({ name, implied, verdict }) =>
      !implied || verdict === 'violated' || expectations.some(({ check }) => check === name),
  )
  if (shown.length === 0) return null
  return section('checks', say.title, [verdictTable('checks', shown), affectedTable(shown)], { isBelow: true })
}

/** The sentence of a check counts its requests. Their values, such as UUIDs, are only in tables. */
function affectedTable(checks: readonly DeclaredResult[]): Table | null {
  const named = checks.filter(({ kind }) => kind !== 'one-call')
  const rows = named.flatMap(({ name, examples }) =>
    examples.slice(0, NAMED_MAX).map((one) => [name, code(one.request)]),
  )
  const hasMore = named.some(({ examples }) => examples.length > NAMED_MAX)
  return rows.length > 0 ? table('affected', [say.columns.check, say.affected(hasMore)], rows) : null
}

export function checkDetails({ report: { checks = [] } }: ReportModel): Section | null {
  if (checks.length === 0) return null
  const verdictOf = ({ name, verdict }: DeclaredResult): string =>
    texts.grammar.labelled(name, texts.declaredChecks.verdicts[verdict])
  return section(
    'effects-of-requests',
    say.details,
    [
      verdictTable('all-checks', checks),
      checks.some(({ implied }) => implied) && note(say.implied),
      checks.some(({ kind }) => kind === 'one-call') && note(say.counted),
      ...checks.flatMap(violationBlocks),
    ],
    { summary: texts.grammar.clauses(checks.map(verdictOf)) },
  )
}

/** Says where a violation lies among the faults: "during crash-1". */
export const nearFaultText = ({ faults, when }: CheckViolation): string =>
  when === null ? texts.declaredChecks.result.withoutFault : say.when[when](texts.grammar.and(faults))

function verdictTable(id: string, checks: readonly DeclaredResult[]): Table {
  const { ok, violated, unknown } = texts.declaredChecks.verdicts
  const rows = checks.map((check): Cell[] => [
    check.name,
    toned(check.verdict === 'unknown' ? null : check.verdict === 'ok', ok, violated, unknown),
    translated(check.summary),
  ])
  return { ...table(id, columnsOf(say.columns, { check: null, verdict: null, seen: null }), rows), isMain: true }
}

function violationBlocks({ name, kind, examples, violations }: DeclaredResult): Block[] {
  if (examples.length === 0) return []
  const rows = examples.map((one): Cell[] => [
    code(one.request),
    seconds(one.at_ms, 2),
    nearFaultText(one),
    translated(one.found),
  ])
  const { request, call, acknowledged, time, fault, found } = say.columns
  const columns = [kind === 'one-call' ? call : request, kind === 'effect' ? acknowledged : time, fault, found]
  return [table(`violations-${name}`, columns, rows, say.violations(name, examples.length, violations))]
}
