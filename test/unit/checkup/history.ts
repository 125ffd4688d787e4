/** Invents the results of check-ups on one small system: web calls pay and db. */
import type { BrokenCall } from '@shared/call-by-call/effects'
import type { Checkup, CheckupRow } from '@shared/checkup/checkup'
import type { Coverage, CoveredCall, Question } from '@shared/checkup/history/history'
import type { Weakness } from '@shared/checkup/weaknesses'
import type { RowState } from '@shared/vocabulary/checkup'

function weakness(id: string, row: string, more: Partial<Weakness>): Weakness {
  const { finding = 'outage' } = more
  return {
    ...{ id, kind: id.split(':')[0] as Weakness['kind'], title: `Title of ${id}`, sentence: `Evidence of ${id}.` },
    ...{ finding, confirmed: true, shown_by: [{ row, finding }], run: 'run', requests: ['order'], ...more },
  }
}

export const fromFacts = (kind: string, link = 'web->pay', more: Partial<Weakness> = {}): Weakness =>
  weakness(`${kind}:${link}`, `timeouts-${kind}`, {
    link,
    retest: { kind: 'timeouts', links: [link], requests: ['order'] },
    ...more,
  })

export const fromLoad = (id: string, experiment = 'db-down', more: Partial<Weakness> = {}): Weakness =>
  weakness(id, experiment, { finding: 'no-recovery', retest: { kind: 'load', experiment }, ...more })

export const LOST_ANSWER: BrokenCall = { link: 'web->pay', call: 'POST /charges', nth: 1, fault: 'lost-answer' }

export const fromSearch = (id: string, faults = [LOST_ANSWER], more: Partial<Weakness> = {}): Weakness =>
  weakness(id, 'call-by-call-order', {
    ...{ finding: 'done-twice', link: 'web->pay', retest: { kind: 'call-by-call', request: 'order', faults } },
    ...more,
  })

export const call = (link: string, questions: Question[] = ['reset', 'error', 'silence', 'stall']): CoveredCall => ({
  request: 'order',
  link,
  call: link === 'web->pay' ? 'POST /charges' : 'INSERT',
  questions,
})

export const graphWith = (...calls: string[]): Checkup['graph'] => ({
  services: [{ name: 'web', nodes: ['web'], calls }, ...calls.map((name) => ({ name, nodes: [name], calls: [] }))],
  entries: ['web'],
})

const WHOLE: Coverage = {
  requests: ['order', 'view'],
  experiments: ['no-fault', 'db-down'],
  traced: ['order', 'view'],
  calls: [call('web->pay'), call('web->db')],
  uses: [{ request: 'order', link: 'web->pay', questions: ['reset', 'error'] }],
  broken: [{ request: 'order', faults: null }],
}

export const NOTHING = { traced: [], calls: [], uses: [], broken: [] }

export interface Differences extends Partial<Omit<Checkup, 'coverage' | 'rows'>> {
  /** null = it was stored by an earlier version */
  coverage?: Partial<Coverage> | null
  /** of the experiments under load */
  states?: Record<string, RowState>
  /** changes every row that shows a weakness */
  showing?: Partial<CheckupRow>
}

let count = 0

/** Returns a check-up that is later than all before it. By default it has examined everything. */
export function checkupWith(weaknesses: Weakness[], differences: Differences = {}): Checkup {
  const { coverage = {}, states = { 'db-down': 'survived' }, showing, ...more } = differences
  const rowOf = (id: string, state: RowState): CheckupRow => ({
    ...{ id, name: id, fault: 'crash', target: null, state, finding: null, confirmed: false, findings: [] },
    ...{ sentence: `Reason of ${id}.`, runs: ['run'], plan: '' },
  })
  const shown = Map.groupBy(weaknesses, ({ shown_by }) => shown_by[0]!.row)
  const found = [...shown].map(([id, own]): CheckupRow => {
    const findings = own.flatMap(({ finding, confirmed, sentence }) =>
      finding === null ? [] : { finding, confirmed, sentence, seen: 2, of: 2, run: 'run', remedies: [] },
    )
    return { ...rowOf(id, 'found'), finding: own[0]!.finding, confirmed: true, findings, ...showing }
  })
  const others = Object.entries({ 'no-fault': 'survived' as const, ...states }).filter(([id]) => !shown.has(id))
  count++
  return {
    ...{ checkup: `c${count}`, title: 'Check-up', system: 'Shop', started: new Date(count * 60_000).toISOString() },
    ...{ subject: { system: 'shop', set: [], only: [] }, end: 'COMPLETED', seconds: 1, answer: 'passed', summary: '' },
    promises: { keeps_writes: false, fresh_reads: false, within_ms: 500, outage_ms: 2_000, waits_ms: 2_000 },
    ...{ reaction_ms: null, fault_ms: 3_000, graph: graphWith('pay', 'db'), weaknesses },
    ...(coverage && { coverage: { ...WHOLE, ...coverage } }),
    rows: [...others.map(([id, state]) => rowOf(id, state)), ...found],
    ...more,
  }
}
