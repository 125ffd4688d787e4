/**
 * How good the diagnosis is, over many runs: it sees what was injected, the diagnosis never does. A fault counts when
 * the lab saw its effect and one of the causes fits it; faults that overlap are one incident with several right
 * answers.
 */
import type { DiagnosisFinding, ScoredDiagnosis, TruthRow } from '@shared/run/figures/diagnosis'
import { median } from '@shared/stats/quantiles'
import { type Cause, causes } from '@shared/vocabulary/diagnosis'
import { AFTERMATH_MS, isMeanwhile } from '../../../src-main/judge/diagnosis-truth'

export interface Score {
  incidents: number
  /** share of the right causes among the first k that were named, of at most k (AC@k); mean over incidents */
  first: number | null
  firstThree: number | null
  /** of nodes and links named together with all causes of the incident */
  precision: number | null
  recall: number | null
  /** from the effect to the right cause, ms */
  medianMs: number | null
  slowestMs: number | null
  /** findings while no fault was in force, or had just been */
  falseAlarms: number
}

export function score(runs: readonly ScoredDiagnosis[], counts: (fault: TruthRow) => boolean = () => true): Score {
  const all = runs.flatMap((run) =>
    incidentsOf(run.truth.filter(({ cause }) => cause !== null))
      .filter((faults) => faults.some(counts))
      .map((faults) => judged(faults, run)),
  )
  const times = runs.flatMap(({ truth }) =>
    truth.filter(counts).flatMap(({ said }) => (said?.isRight ? [said.afterMs] : [])),
  )
  const sum = (of: (one: (typeof all)[number]) => number): number => all.reduce((total, one) => total + of(one), 0)
  const ratio = (part: number, whole: number): number | null => (whole === 0 ? null : part / whole)
  return {
    incidents: all.length,
    first: ratio(
      sum(({ first }) => first),
      all.length,
    ),
    firstThree: ratio(
      sum(({ firstThree }) => firstThree),
      all.length,
    ),
    precision: ratio(
      sum(({ common }) => common),
      sum(({ found }) => found),
    ),
    recall: ratio(
      sum(({ common }) => common),
      sum(({ hit }) => hit),
    ),
    medianMs: median(times),
    slowestMs: times.length === 0 ? null : Math.max(...times),
    falseAlarms: runs.reduce((total, run) => total + falseAlarms(run).length, 0),
  }
}

/** Findings that no fault accounts for. More load that the cluster copes with accounts for nothing. */
export function falseAlarms({ incidents, truth }: ScoredDiagnosis): DiagnosisFinding[] {
  const faults = truth.filter(({ cause, nodes, links }) => cause !== null || nodes.length + links.length > 0)
  return incidents
    .flatMap(({ findings }) => findings)
    .filter((finding) => !faults.some((fault) => isMeanwhile(finding, fault)))
}

/** Right cause of each fault → what was said of it → how often; '' = nothing was. */
export function confusion(runs: readonly ScoredDiagnosis[]): Map<Cause, Map<Cause | '', number>> {
  const table = new Map<Cause, Map<Cause | '', number>>()
  for (const cause of causes) {
    for (const { said } of runs.flatMap(({ truth }) => truth).filter((fault) => fault.cause === cause)) {
      const row = table.get(cause) ?? new Map<Cause | '', number>()
      row.set(said?.cause ?? '', (row.get(said?.cause ?? '') ?? 0) + 1)
      table.set(cause, row)
    }
  }
  return table
}

/** Faults that touch in time, their aftermath included. */
function incidentsOf(truth: readonly TruthRow[]): TruthRow[][] {
  const groups: TruthRow[][] = []
  for (const fault of truth.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const group = groups.at(-1)
    if (group && fault.fromMs <= Math.max(...group.map(({ toMs }) => toMs)) + AFTERMATH_MS) group.push(fault)
    else groups.push([fault])
  }
  return groups
}

function judged(
  faults: readonly TruthRow[],
  run: ScoredDiagnosis,
): { first: number; firstThree: number; common: number; found: number; hit: number } {
  const right = new Set(faults.map(({ cause }) => cause!))
  const findings = run.incidents.flatMap(({ findings }) =>
    findings.filter((finding) => faults.some((fault) => isMeanwhile(finding, fault))),
  )
  const named = [...new Set(findings.map(({ cause }) => cause))]
  const among = (k: number): number =>
    named.slice(0, k).filter((cause) => right.has(cause)).length / Math.min(k, right.size)
  const hit = new Set(faults.flatMap(({ nodes, links }) => [...nodes, ...links]))
  const found = new Set(findings.flatMap(({ nodes, links }) => [...nodes, ...links]))
  return {
    first: among(1),
    firstThree: among(3),
    common: [...found].filter((place) => hit.has(place)).length,
    found: found.size,
    hit: hit.size,
  }
}
