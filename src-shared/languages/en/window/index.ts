/** The texts of the window. Texts that reports need too are in `../results.ts`. */
import { app } from './app'
import { drills } from './drills'
import { gameDay } from './game-day'
import { live } from './live'
import { ownSystems } from './own-systems'
import { repeat } from './repeat'
import { plans } from './plans'
import { result } from './result'
import { runs } from './runs'
import { compare, faults, home, scenarios, settings } from './screens'
import { study } from './study'
import { systems } from './systems'

export const window = {
  app,
  compare,
  drills,
  faults,
  gameDay,
  home,
  live,
  ownSystems,
  plans,
  repeat,
  result,
  runs,
  scenarios,
  settings,
  study,
  systems,
}
