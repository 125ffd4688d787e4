/** The texts of this folder. `npm run build` writes this file. */
import { bookshop } from './bookshop'
import { drills } from './drills'
import { plans } from './plans'
import { scenarios } from './scenarios'

export const shipped: Readonly<Record<string, string>> = {
  ...bookshop,
  ...drills,
  ...plans,
  ...scenarios,
}
