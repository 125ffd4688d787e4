/** What call by call can find. */

export const FINDING_KINDS = ['done-twice', 'lost', 'half-done', 'wrong-answer'] as const
export type FindingKind = (typeof FINDING_KINDS)[number]
