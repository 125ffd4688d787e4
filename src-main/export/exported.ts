/**
 * What all exports have in common: the list of what changes its meaning or is lost, and the comment at the top of each
 * file.
 */
import type { Plan } from '@shared/plan/plan'

export interface Note {
  /** id of a fault, or a section of the plan */
  what: string
  /** it is missing in the export; else it is there, with another effect */
  isLost: boolean
  why: string
}

export interface Exported {
  /** number of faults in the export */
  faults: number
  notes: Note[]
  /** text of each file by name */
  files: Record<string, string>
}

/** The result of the last run of the same plan, as one line; null = there is none. */
export type Observed = string | null

/** Lists the sections of a plan that inject nothing. */
export function unusedSections({ guards, expect, loads }: Plan, engine: string): Note[] {
  const why = `${engine} sends no load and judges nothing`
  return [
    ...(loads.length > 0 ? [{ what: 'load', isLost: true, why }] : []),
    ...(expect.length > 0 ? [{ what: 'expect', isLost: true, why }] : []),
    ...(guards.length > 0 ? [{ what: 'guards', isLost: true, why }] : []),
  ]
}

/** What is lost comes first. */
export const noteLines = (notes: readonly Note[]): string[] =>
  notes
    .toSorted((a, b) => Number(b.isLost) - Number(a.isLost))
    .map(({ what, isLost, why }) => `${isLost ? 'not exported' : 'differs'}: ${what}: ${why}`)

/** The comment at the top of a file. */
export function headOf({ title }: Plan, notes: readonly Note[], undo: string): string {
  return [`${title}, exported by Faultline`, ...noteLines(notes), undo]
    .map((line) => `# ${line.replaceAll('\n', ' ')}\n`)
    .join('')
}
