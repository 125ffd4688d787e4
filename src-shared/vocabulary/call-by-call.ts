/** What call by call can find. */

export const FINDING_KINDS = ['done-twice', 'lost', 'half-done', 'wrong-answer'] as const
export type FindingKind = (typeof FINDING_KINDS)[number]

/**
 * Why only the user can say whether a difference is a bug:
 * - `counter`: a number goes up by 1. `varies`: it moves by another step each time.
 * - `history`: a row is added beside the values that an idempotent request overwrites.
 * - `calls`: a service whose data can't be read has got a call, and its answer doesn't show that it has acted.
 * - `expiring`: the keys have a time to live. `read`: the request is declared as one that only reads.
 * - `content`: a reading request shows the new thing with another text.
 * - `fallback`: an answer leaves out a part. `undone`: a further call may have made up for the failure.
 */
export type Doubt = 'counter' | 'varies' | 'history' | 'calls' | 'expiring' | 'read' | 'content' | 'fallback' | 'undone'
