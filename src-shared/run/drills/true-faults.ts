/**
 * The hidden faults of a drill, each for as long as it had an effect. The engine keeps a fault as planned, also when
 * the players have restarted its process or replaced its settings.
 */
import { findFault } from '../../plan/faults'
import { isAction } from '../../plan/templates/drill-actions'
import type { ReportModel } from '../report'
import type { Timeline } from '../timeline'
import type { Debrief } from './drill'

/** `endedBy`: the id of the players' action that ended it */
export type TrueFault = Debrief['truth'][number] & { endedBy?: string }

type Applied = Timeline['faults'][number]
type Recorded = Pick<ReportModel, 'timeline' | 'faults'>

export const trueFaultsOf = (drill: Debrief, model: ReportModel): TrueFault[] =>
  drill.truth.map((fault) => {
    const own = model.timeline.faults.find(({ id }) => id === fault.id)
    const end = own && earlyEndOf(own, model)
    return end ? { ...fault, toMs: end.atMs, endedBy: end.action } : fault
  })

/** Returns when the players had undone a fault on all its targets, and with which action; null = they didn't. */
export function earlyEndOf(fault: Applied, model: Recorded): { atMs: number; action: string } | null {
  const [fromMs, toMs] = fault.effective ?? [0, 0]
  const undoing = model.timeline.faults
    .flatMap((one) => (isAction(one.id) && one.effective ? { ...one, atMs: one.effective[0] } : []))
    .filter((action) => action.atMs > fromMs && action.atMs < toMs && undoes(action, fault, model))
    .toSorted((a, b) => a.atMs - b.atMs)
  const ends = fault.targets.map((node) => undoing.find(({ targets }) => targets.includes(node)))
  const last = undoing.findLast((action) => ends.includes(action))
  return last && !ends.includes(undefined) ? { atMs: last.atMs, action: last.id } : null
}

function undoes(action: Applied, fault: Applied, model: Recorded): boolean {
  const [harm, remedy] = [findFault(fault.fault), findFault(action.fault)]
  if (harm?.halts) return remedy?.family === 'process' && remedy.revives
  if (!harm?.deploys || !remedy?.deploys) return false
  const [bad, replacing] = [settingsOf(fault, model), settingsOf(action, model)]
  return bad.size > 0 && [...bad].every(([name, value]) => (replacing.get(name) ?? value) !== value)
}

/** The record of a deployment has its settings as a plan writes them: `{ pool: 2, cache: false }`. */
function settingsOf({ id }: Applied, { faults }: Recorded): Map<string, string> {
  const written = faults.find((one) => one.id === id)?.parameters.find(({ name }) => name === 'settings')?.value ?? ''
  return new Map([...written.matchAll(/([\w-]+): ([^,}]*)/g)].map(([, name, value]) => [name!, value!.trim()]))
}
