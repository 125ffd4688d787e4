/**
 * The hidden faults of a drill, each for as long as it had an effect. The engine keeps a fault as planned, also when
 * the players have restarted its process or replaced its settings.
 */
import { ACTION_ID } from '../../plan/templates/drill-actions'
import type { ReportModel, Timeline } from '../report'
import type { Debrief } from './drill'

/** `endedBy`: the id of the players' action that ended it */
export type TrueFault = Debrief['truth'][number] & { endedBy?: string }

type Applied = Timeline['faults'][number]

export const trueFaultsOf = (drill: Debrief, model: ReportModel): TrueFault[] =>
  drill.truth.map((fault) => {
    const own = model.timeline.faults.find(({ id }) => id === fault.id)
    const later = model.timeline.faults.filter(
      ({ id, effective }) => id.startsWith(ACTION_ID) && effective !== null && effective[0] >= fault.fromMs,
    )
    const ends = (own?.targets ?? []).map((node) =>
      later.find((action) => action.targets.includes(node) && undoes(action, own!, model)),
    )
    if (ends.length === 0 || ends.includes(undefined)) return fault
    const { id, effective } = ends.toSorted((a, b) => a!.effective![0] - b!.effective![0]).at(-1)!
    return effective![0] < fault.toMs ? { ...fault, toMs: effective![0], endedBy: id } : fault
  })

/** These leave a new process behind. */
const RESTARTS = ['restart', 'rolling-restart', 'deploy']

function undoes(action: Applied, fault: Applied, model: ReportModel): boolean {
  if (fault.fault === 'crash' || fault.fault === 'pause') return RESTARTS.includes(action.fault)
  if (fault.fault !== 'deploy' || action.fault !== 'deploy') return false
  const [bad, replacing] = [settingsOf(fault, model), settingsOf(action, model)]
  return bad.size > 0 && [...bad].every(([name, value]) => (replacing.get(name) ?? value) !== value)
}

/** The record of a deployment has its settings as a plan writes them: `{ pool: 2, cache: false }`. */
function settingsOf({ id }: Applied, { faults }: ReportModel): Map<string, string> {
  const written = faults.find((one) => one.id === id)?.parameters.find(({ name }) => name === 'settings')?.value ?? ''
  return new Map([...written.matchAll(/([\w-]+): ([^,}]*)/g)].map(([, name, value]) => [name!, value!.trim()]))
}
