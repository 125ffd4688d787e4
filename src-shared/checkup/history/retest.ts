/** Says what has to run to see a weakness again, also for the results of earlier versions, which don't store that. */
import type { BrokenCall } from '../../call-by-call/effects'
import { calleeOf } from '../../call-by-call/settings'
import { linkNames } from '../../plan/topology/services'
import type { WeaknessKind } from '../../vocabulary/checkup'
import { readYaml } from '../../yaml/yaml'
import type { Checkup, CheckupRow } from '../checkup'
import type { Retest, Weakness } from '../weaknesses'

/** Earlier versions found these under load. Today only single requests show them. */
const FROM_FACTS: readonly WeaknessKind[] = [
  'long-wait',
  'head-only-timeout',
  'unprotected-fallback',
  'inner-timeout',
  'retry-storm',
  'retry-after-ignored',
  'fallback-gap',
  'hard-dependency',
  'new-dependency',
]

/** @param checkup the one that has the weakness */
export function retestOf(weakness: Weakness, checkup: Checkup): Retest {
  if (weakness.retest) return weakness.retest
  const row = showingRow(weakness, checkup)
  const experiment = row.experiment ?? row.id
  const replayed = replayIn(row)
  if (replayed) return replayed
  const links = FROM_FACTS.includes(weakness.kind) && checkup.matrix ? linksOf(weakness, row, checkup) : []
  return links.length > 0 ? { kind: 'timeouts', links, requests: weakness.requests } : { kind: 'load', experiment }
}

export const retestsOf = (weakness: Weakness, checkup: Checkup): Retest[] => [
  retestOf(weakness, checkup),
  ...(weakness.other_retests ?? []),
]

/** Returns the row with the worst symptom of a weakness, and among several the one that its sentence describes. */
export function showingRow({ shown_by, finding, run }: Weakness, { rows }: Checkup): CheckupRow {
  const rowsOf = (shown: Weakness['shown_by']): CheckupRow[] =>
    shown.flatMap(({ row }) => rows.find(({ id }) => id === row) ?? [])
  const worst = rowsOf(shown_by.filter((one) => one.finding === finding))
  return worst.find(({ runs }) => runs.includes(run)) ?? worst[0] ?? rowsOf(shown_by)[0]!
}

/** Returns the names of all links, such as `web->db`. */
export const linksIn = ({ graph }: Pick<Checkup, 'graph'>): string[] => (graph ? linkNames(graph) : [])

/** The row of a finding call by call has a plan with only its request and its faults. */
function replayIn({ plan }: CheckupRow): Retest | null {
  const written = readYaml(plan ?? '')?.toJS() as { callByCall?: { requests: string[]; faults?: BrokenCall[] } } | null
  const { requests, faults } = written?.callByCall ?? {}
  return faults ? { kind: 'call-by-call', request: requests![0]!, faults } : null
}

/** The blamed link can be a fallback, or lie further out. It shows its weakness only beside the links that were broken. */
function linksOf({ link }: Weakness, { target }: CheckupRow, checkup: Checkup): string[] {
  const broken = calleeOf(target ?? '') ?? target
  return linksIn(checkup).filter((one) => one === link || (calleeOf(one) === broken && calleeOf(link ?? '') !== broken))
}
