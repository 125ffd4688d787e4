/** The texts of each language. `npm run build` writes this file. */
import { texts as en } from './en'
import { texts as zh } from './zh'
import type { names } from './names'

export const all: Record<keyof typeof names, typeof en> = { en, zh }
