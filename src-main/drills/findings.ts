/** Reads the weaknesses of a stored check-up as drills. */
import { homedir } from 'node:os'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { weaknessesOf } from '@shared/checkup/harm'
import type { Weakness } from '@shared/checkup/weaknesses'
import { drillOfWeakness, type WeaknessDrill } from '../checkup/drill'
import type { Store } from '../store/store'
import { checkupPlanText, storedCheckup } from '../checkup/checkups'
import { systemsFrom } from '../applications/loading/read-system'

const say = message.ownDrills.finding

/**
 * Returns the weaknesses in the order of the check-up's page, which numbers them from 1.
 * @throws FaultlineError if there is no such check-up, or it has no result
 */
export function findingDrills(store: Store, id: string): ({ weakness: Weakness } & WeaknessDrill)[] {
  const sources = sourcesOf(store, id)
  return weaknessesOf(sources.checkup).map((weakness) => ({ weakness, ...drillOfWeakness(weakness, sources) }))
}

/** Returns the plan of a drill. @throws FaultlineError also if there is no such weakness, or it makes no drill */
export function loadFindingPlan(store: Store, id: string, number: number): string {
  const sources = sourcesOf(store, id)
  const weaknesses = weaknessesOf(sources.checkup)
  const weakness = weaknesses[number - 1]
  if (!weakness) throw new FaultlineError('usage', say.noSuch(number, weaknesses.length))
  const drill = drillOfWeakness(weakness, sources)
  if ('refusal' in drill) throw new FaultlineError('usage', say.refused(weakness.title, drill.refusal))
  return drill.text
}

function sourcesOf(store: Store, id: string): Parameters<typeof drillOfWeakness>[1] {
  const checkup = storedCheckup(store, id)
  if (!checkup) throw new FaultlineError('not-found', message.checkups.errors.notFound(id))
  const reportOf = (run: string) => (store.hasRun(run) ? (store.loadModel(run)?.report ?? null) : null)
  const basePlan = () => {
    try {
      return checkupPlanText(checkup.subject, homedir())
    } catch (error) {
      if (!(error instanceof FaultlineError)) throw error
      return { refusal: message.ownDrills.refusals.changed(error.text) }
    }
  }
  return { checkup, reportOf, basePlan, systems: systemsFrom(homedir()) }
}
