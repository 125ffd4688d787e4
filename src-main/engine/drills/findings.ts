/** Reads the weaknesses of a stored check-up as drills. */
import { homedir } from 'node:os'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { weaknessesOf } from '@shared/result/studies/checkup-weaknesses'
import type { Weakness } from '@shared/run/studies/weaknesses'
import { drillOfWeakness, type WeaknessDrill } from '../../analysis/checkup/drill'
import type { Store } from '../../store/store'
import { storedCheckup } from '../checkup/checkups'
import { systemsFrom } from '../plans'

const say = message.ownDrills.finding

/**
 * Returns the weaknesses in the order of the check-up's page, which numbers them from 1.
 * @throws FaultlineError if there is no such check-up, or it has no result
 */
export function findingDrills(store: Store, id: string): ({ weakness: Weakness } & WeaknessDrill)[] {
  const checkup = storedCheckup(store, id)
  if (!checkup) throw new FaultlineError('not-found', message.checkups.errors.notFound(id))
  const systems = systemsFrom(homedir())
  const reportOf = (run: string) => (store.hasRun(run) ? (store.loadModel(run)?.report ?? null) : null)
  return weaknessesOf(checkup).map((weakness) => ({
    weakness,
    ...drillOfWeakness(weakness, { checkup, reportOf, systems }),
  }))
}

/** Returns the plan of a drill. @throws FaultlineError also if there is no such weakness, or it makes no drill */
export function findingPlan(store: Store, id: string, number: number): string {
  const all = findingDrills(store, id)
  const found = all[number - 1]
  if (!found) throw new FaultlineError('usage', say.noSuch(number, all.length))
  if ('refusal' in found) throw new FaultlineError('usage', say.refused(found.weakness.title, found.refusal))
  return found.text
}
