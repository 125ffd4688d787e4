/** The texts of this folder. `npm run build` writes this file. */
import { app } from './app'
import { drills } from './drills'
import { gameDay } from './game-day'
import { handbook } from './handbook'
import { live } from './live'
import { overview } from './overview'
import { ownSystems } from './own-systems'
import { plans } from './plans'
import { repeat } from './repeat'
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
  handbook,
  home,
  live,
  overview,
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
