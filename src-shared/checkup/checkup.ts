/** The result of a check-up: `checkup.json`, and what the window and the reports are made from. */
import type { Text } from '../languages/text'
import type { WithBlindSpots } from '../run/blind-spots'
import type { WarmUp } from '../run/records/warm-up'
import type { RunEnd } from '../run/report'
import { type FindingKind, FINDINGS, type RowState, STATES } from '../vocabulary/checkup'
import type { Continuable, StudyProgress } from '../run/studies/study'
import type { CallGraph } from '../services/service'
import type { Coverage, EarlierWeakness } from './history/history'
import type { AppliedAcceptance, Matrix, NotExamined, Retest, Weakness } from './weaknesses'

/** What a person chooses for a check-up. */
export interface CheckupSubject {
  /** as `cluster.system` in a plan */
  system: string
  /** plan values for all experiments, as for `--set` */
  set: string[]
  /** patterns for the ids of experiments; empty = all */
  only: string[]
  /** the time for the whole check-up; absent = it takes as long as it needs */
  budgetMs?: number | undefined
  /** the weaknesses of earlier check-ups that it looks for again. Nothing else runs; absent = it is an ordinary check-up */
  again?: { weakness: string; retest: Retest }[] | undefined
}

export interface Finding {
  finding: FindingKind
  /** present if it is `degraded`, and nearly all requests of a name failed */
  is_outage?: true
  /** the runs that showed it, and those that could have */
  seen: number
  of: number
  /** it was seen twice, or once if chance can't cause it, and a fresh system has shown it */
  confirmed: boolean
  /** the ids of the experiments whose faults have to come before this one's; absent = it needs none */
  after?: string[]
  /** it was seen only on a system that earlier experiments had used */
  only_warm?: true
  /** what users would notice */
  sentence: Text
  /** the first run that showed it on a fresh system, or else on a warm one */
  run: string
  /** the remedies of the description that were tried for it */
  remedies: TriedRemedy[]
  /** present if the description accepts it, so that it doesn't fail the check-up */
  accepted?: true
}

export interface TriedRemedy {
  settings: Record<string, string>
  /** in all its runs; null = they don't tell */
  prevents: boolean | null
  /** the worst other finding of these runs */
  leaves: FindingKind | null
  runs: string[]
}

/** Whether the row says how the system deals with its fault. */
export const isJudged = ({ state }: Pick<CheckupRow, 'state'>): boolean =>
  !['unknown', 'unverified', 'not-exercised', 'waiting', 'not-tried'].includes(state)

/** Whether the row shows something that its owner may want to fix. */
export const isWeakness = ({ state }: Pick<CheckupRow, 'state'>): boolean =>
  state === 'found' || state === 'single-point'

/** Whether the row comes from the timeouts or from call by call, which send one request at a time. */
export const hasNoLoad = ({
  fault,
  experiment = fault,
}: Pick<CheckupRow, 'fault'> & { experiment?: string | null }): boolean =>
  experiment === 'timeouts' || experiment === 'call-by-call'

/** One experiment of the battery. */
export interface CheckupRow {
  id: string
  /** the id that `--only` takes to make this row again; absent = its own */
  experiment?: string
  /** what happens, in a few words */
  name: Text
  /** as in a plan; null in the row without a fault */
  fault: string | null
  target: string | null
  state: RowState
  /** the worst one that any run showed */
  finding: FindingKind | null
  /** whether that one is confirmed */
  confirmed: boolean
  /** all of them, the worst first */
  findings: Finding[]
  /** what users would notice, or why that is not known */
  sentence: Text
  /** those that count, without the runs of remedies */
  runs: string[]
  /** the run with a longer fault, which shows how hanging requests end; absent = there is none */
  long_run?: string
  /** the text of a plan that repeats it; null = it can't run, or no expectation shows its finding */
  plan: string | null
}

/** failed: a row `isFailing`. passed: no severe finding but accepted ones. open: the evidence for either is missing. */
export type CheckupAnswer = 'passed' | 'failed' | 'open'

export interface Checkup extends WithBlindSpots {
  checkup: string
  title: string
  /** with its version */
  system: string
  subject: CheckupSubject
  started: string
  end: RunEnd
  /** why it ended as ERRORED; absent otherwise */
  invalid?: Text[]
  seconds: number
  answer: CheckupAnswer
  summary: Text
  /** the ids of the experiments that the time budget left out; absent = the budget didn't end the check-up */
  left_out?: string[]
  /** what the system was held to */
  promises: {
    keeps_writes: boolean
    fresh_reads: boolean
    within_ms: number
    outage_ms: number
    waits_ms?: number
    /** the names of the description's checks that the experiments expect; absent = none */
    checks?: string[]
  }
  /** how long it took to replace a dead node; null = that was not seen, or it has no spare one */
  reaction_ms: number | null
  /** how long faults on nodes last */
  fault_ms: number
  /** of the run without a fault, whose rates the other runs start with */
  warm_up?: WarmUp | undefined
  /** the links that no request used in the run without a fault; absent = none */
  unused_links?: string[]
  /** `promises.needs` as declared, with the services that `matrix` shows as needed; absent = it lacks none */
  likely_needs?: Record<string, string[]>
  /** in the order of `byHarm`; absent in the results of earlier versions */
  weaknesses?: Weakness[]
  /** who calls whom; absent for a cluster, and in the results of earlier versions */
  graph?: CallGraph
  /** absent = the system has no named requests or no dependencies */
  matrix?: Matrix
  not_examined?: NotExamined[]
  /** absent in the results of earlier versions */
  coverage?: Coverage
  /** what it says about the weaknesses of the system's earlier check-ups; absent = it is the first */
  earlier?: EarlierWeakness[]
  /** the ids of the weaknesses that those have not shown */
  new_weaknesses?: string[]
  /** by id: the numbers of the weaknesses in the list of the system. Absent like `earlier`, and in earlier versions */
  numbers?: Record<string, number>
  /** the entries of the description's `accepted`; absent = it has none */
  accepted?: AppliedAcceptance[]
  /** present if every confirmed weakness fails it, unless that is accepted */
  strict?: true
  /** in the order of the battery */
  rows: CheckupRow[]
}

export type CheckupProgress = StudyProgress & {
  kind: 'checkup'
  result: Checkup
  /** what the run in progress has shown for certain. The result has it only after that run */
  early?: Pick<Weakness, 'id' | 'title' | 'link' | 'service'>[]
  /** what is broken at this moment, in a few words and as the names of links and services; absent = nothing is */
  trying?: { text: Text; places: string[] }
}

/** What changes during a run. It takes the place of `early` and `trying` in the last progress. */
export type CheckupMoment = Pick<CheckupProgress, 'kind' | 'study'> & {
  now: Required<Pick<CheckupProgress, 'early'>> & Pick<CheckupProgress, 'trying'>
}

/** An entry in the list of stored check-ups. Without a result, it is in progress or was cut off. */
export type CheckupEntry = Pick<Checkup, 'checkup' | 'title' | 'started'> & {
  /** as in its subject */
  system: string
  end: RunEnd | null
  summary: Text | null
  left_out?: string[] | undefined
  /** present if it has only looked for earlier weaknesses */
  is_recheck?: true | undefined
} & Continuable

/** Whether an id matches a pattern in which `*` stands for any text. A pattern without one may be any part of the id. */
export function isSelected(id: string, pattern: string): boolean {
  if (!pattern.includes('*')) return `-${id}-`.includes(`-${pattern}-`)
  const [first = '', ...rest] = pattern.split('*')
  const last = rest.pop()!
  let from = id.startsWith(first) ? first.length : Infinity
  for (const part of rest) from = id.includes(part, from) ? id.indexOf(part, from) + part.length : Infinity
  return id.endsWith(last) && from <= id.length - last.length
}

/** No patterns select every experiment. */
export const isAmong = (id: string, patterns: readonly string[]): boolean =>
  patterns.length === 0 || patterns.some((pattern) => isSelected(id, pattern))

/** Returns the rows with findings first, the worst at the top. Equal ones keep their order. */
export function worstFirst(rows: readonly CheckupRow[]): CheckupRow[] {
  const rank = ({ finding, state }: CheckupRow): number =>
    finding === null ? FINDINGS.length + STATES.indexOf(state) : FINDINGS.indexOf(finding)
  return rows.toSorted((a, b) => rank(a) - rank(b) || Number(b.confirmed) - Number(a.confirmed))
}
