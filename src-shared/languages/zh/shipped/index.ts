/** Chinese for the texts of everything that ships. */
import { bookshop } from './bookshop'
import { drills } from './drills'
import { plans } from './plans'
import { scenarios } from './scenarios'

export const shipped: Readonly<Record<string, string>> = Object.assign({}, plans, drills, bookshop, scenarios)
