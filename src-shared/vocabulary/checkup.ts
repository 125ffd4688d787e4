/** The symptoms that a check-up tells apart. Its rows and its weaknesses both have them. */

/** What an experiment can find, the worst first. */
export const FINDINGS = [
  'lost-writes',
  'done-twice',
  'half-done',
  'stale-reads',
  'no-recovery',
  'wrong-answers',
  'outage',
  'degraded',
] as const
export type FindingKind = (typeof FINDINGS)[number]

/** Whether a finding outlasts its fault. A confirmed one fails the check-up. */
export const isSevere = (finding: FindingKind): boolean => FINDINGS.indexOf(finding) <= FINDINGS.indexOf('no-recovery')
