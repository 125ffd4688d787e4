/** The right diagnoses of a drill: the causes of its faults, those that look the same, and its author's answers. */
import { has } from '@shared/plan/capabilities'
import { findFault } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import type { RightDiagnosis, Debrief } from '@shared/run/drills/drill'
import type { TruthRow } from '@shared/run/figures/diagnosis'
import type { FaultRecord } from '@shared/run/report'
import type { DrillCause } from '@shared/vocabulary/diagnosis'
import { placesOf } from './places'

export function trueCauseOf(row: TruthRow, records: readonly FaultRecord[], plan: Plan): Debrief['truth'][number] {
  const { id, fault, fromMs, toMs, isFelt } = row
  const parameters = records.find((record) => record.id === id)?.parameters ?? []
  const written = Object.fromEntries(parameters.map(({ name, value }) => [name, value]))
  const alike = has(plan, 'services') ? alikeOf(row, written, plan) : []
  const cause = (isFelt ? findFault(fault)?.drillCause : null) ?? row.cause
  return { id, fault, cause, ...(alike.length > 0 && { alike }), nodes: placesOf(row, plan), fromMs, toMs, isFelt }
}

export const answersOf = ({ drill }: Plan): RightDiagnosis[] =>
  (drill?.answers ?? []).map(({ cause, at }) => ({ cause, nodes: at === null ? [] : [at] }))

/**
 * Returns the other causes whose signs a trainee on services sees too. The calls, status, log and CPU of a service tell
 * all further pairs apart: a busy one answers late for its status, and one behind a slow link doesn't.
 */
function alikeOf({ cause, nodes }: TruthRow, written: Record<string, string>, { cluster }: Plan): DrillCause[] {
  switch (cause) {
    case 'pause':
      return nodes.some((node) => serviceOf(cluster, node)?.isWorker) ? ['no-answer', 'stuck-worker'] : ['no-answer']
    case 'no-answer':
      return ['partition']
    // A caller can't tell whether the service or the network has reset its connection.
    case 'partition':
      return written['mode'] === 'refuse' ? ['error-answers'] : []
    case 'error-answers':
      return written['as'] === 'reset' ? ['partition'] : []
    // No tool shows the size of an answer.
    case 'bandwidth':
      return ['latency']
    // No tool shows the other processes of the machine.
    case 'machine':
      return ['cpu']
    default:
      return []
  }
}
