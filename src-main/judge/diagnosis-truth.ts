/** Diagnoses a run from what an operator could observe, and then compares the diagnosis with the injected faults. */
import { linksOfCalls } from '@shared/result/facts/fault-links'
import { findFault } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { namedServices } from '@shared/services/names'
import {
  type DiagnosisFinding,
  type Incident,
  isRightFor,
  type ScoredDiagnosis,
  type TruthRow,
} from '@shared/run/figures/diagnosis'
import { endsOf } from '@shared/vocabulary/links'
import type { AlertResult } from '@shared/run/figures/slo'
import type { FaultRecord, FaultResult } from '@shared/run/report'
import type { PlanService } from '@shared/services/service'
import type { Cause } from '@shared/vocabulary/diagnosis'
import { diagnose } from './diagnosis/diagnose'
import { operatorView } from './operator-view'
import type { Good } from './requests'
import type { TimedRun } from './timed-run'

export function diagnosisOf(
  run: TimedRun,
  plan: Plan,
  good: Good,
  faults: { results: readonly FaultResult[]; records: readonly FaultRecord[] },
  alerts: readonly AlertResult[],
): ScoredDiagnosis {
  const { incidents } = diagnose(operatorView(run, plan, good, alerts))
  const nodes = plan.cluster.nodes.map(({ id }) => id)
  const truth = truthOf(faults.results, faults.records, nodes, run.horizonMs)
  return { incidents, truth: compare(truth, incidents, namedServices(plan.cluster)) }
}

/** How long the effects of a fault can outlast it, such as a node that is restarting or a queue that drains. */
export const AFTERMATH_MS = 3_000

/**
 * Returns for each fault what the diagnosis said of its time and place. The correct cause is only right if it comes
 * first in its incident. Findings that other faults account for don't count against it.
 */
export function compare(
  truth: readonly Truth[],
  incidents: readonly Incident[],
  services: readonly PlanService[] = [],
): TruthRow[] {
  const isAbout = (finding: DiagnosisFinding, fault: Truth): boolean =>
    isMeanwhile(finding, fault) && touches(finding, fault, services)
  const names = (finding: DiagnosisFinding, fault: Truth): boolean =>
    isRightFor(finding.cause, fault.cause) && isAbout(finding, fault)
  return truth.map((fault) => {
    const isAccountedFor = (finding: DiagnosisFinding): boolean =>
      truth.some(
        (other) =>
          other !== fault && (names(finding, other) || (isMeanwhile(finding, other) && !isMeanwhile(finding, fault))),
      )
    const near = incidents
      .flatMap(({ findings }) =>
        findings.map((finding, index) => ({
          finding,
          ahead: findings.slice(0, index).filter((other) => !isAccountedFor(other)),
        })),
      )
      .filter(({ finding }) => isAbout(finding, fault))
      .toSorted((a, b) => a.ahead.length - b.ahead.length)
    const right = near.find(({ finding }) => names(finding, fault))
    const best = right ?? near[0]
    const said = best && {
      cause: (right?.ahead[0] ?? best.finding).cause,
      isRight: right?.ahead.length === 0,
      rank: best.ahead.length + 1,
      afterMs: Math.round(best.finding.foundMs - fault.fromMs),
    }
    return { ...fault, said: said ?? null }
  })
}

/** Returns whether the finding overlaps the fault or its aftermath. */
export function isMeanwhile(
  finding: Pick<DiagnosisFinding, 'fromMs' | 'toMs'>,
  { fromMs, toMs }: Pick<Truth, 'fromMs' | 'toMs'>,
): boolean {
  return finding.fromMs <= toMs + AFTERMATH_MS && finding.toMs >= fromMs
}

/**
 * Returns whether both concern the same place. One common node is enough, also as the end of a link. Load concerns all
 * nodes. Between services, one caller is an end of most links, so it has to be the same link, or one to the same
 * service.
 */
function touches(finding: DiagnosisFinding, fault: Truth, services: readonly PlanService[]): boolean {
  const serviceOf = (place: string): string => services.find(({ nodes }) => nodes.includes(place))?.name ?? place
  const calls = finding.links.filter((link) => endsOf(link).every((end) => services.some(({ name }) => name === end)))
  if (calls.length > 0 && fault.links.length + fault.nodes.length > 0)
    return calls.some(
      (call) =>
        fault.links.some((link) => endsOf(link).map(serviceOf).join('->') === call) ||
        fault.nodes.some((node) => serviceOf(node) === endsOf(call)[1]),
    )
  const [found, hit] = [placesOf(finding), placesOf(fault)]
  return found.size === 0 || hit.size === 0 || [...found].some((place) => hit.has(place))
}

function placesOf({ nodes, links }: Pick<Truth, 'nodes' | 'links'>): Set<string> {
  return new Set([...nodes, ...links.flatMap((link) => link.split('->'))].filter((place) => place !== 'client'))
}

/** An injected fault in the terms of the diagnosis: its cause, and the nodes or links it affected. */
export type Truth = Omit<TruthRow, 'said'>

/**
 * Returns the faults whose effect was observed, in the plan's order.
 *
 * @param nodes ids of all nodes
 * @param endMs end of the records
 */
export function truthOf(
  results: readonly FaultResult[],
  records: readonly FaultRecord[],
  nodes: readonly string[],
  endMs: number,
): Truth[] {
  return results.flatMap((result): Truth[] => {
    const { id, fault, effective_ms: fromMs, undone_ms: undoneMs, onset_ms: onsetMs } = result
    const record = records.find((one) => one.id === id)
    if (fromMs === null || record === undefined) return []
    const links = linksOfCalls(record, nodes)
    const isFelt = onsetMs !== null
    return [
      {
        id,
        fault,
        cause: causeOf(record, isFelt),
        nodes: links.length > 0 ? [] : result.targets.filter((target) => nodes.includes(target)),
        links,
        fromMs,
        toMs: undoneMs ?? endMs,
        isFelt,
      },
    ]
  })
}

function causeOf({ fault, parameters }: FaultRecord, isFelt: boolean): Cause | null {
  const known = findFault(fault)
  const written = Object.fromEntries(parameters.map(({ name, value }) => [name, value]))
  return known?.causeWith(written) ?? known?.cause ?? (isFelt ? known?.causeIfFelt : null) ?? null
}
