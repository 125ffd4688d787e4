/** The name of each language. `npm run build` writes this file. */
import { name as en } from './en/name'
import { name as zh } from './zh/name'

export const names = { en, zh }
