/**
 * Checks a history for linearizability. The search is limited by steps and not by seconds, because the verdict must not
 * depend on the load of the machine. This is the only file of the simulator that imports the analysis.
 */
import { checkLinearizable } from '../../../src-shared/linearizability/check'
import type { JudgeHistory } from './simulation'

/** The search reads its clock after every thousand steps. A simulation needs only a few of these reads. */
const CLOCK_READS_MAX = 3000

export const judgeHistory: JudgeHistory = (history) => {
  let clockReads = 0
  const { verdict, violation } = checkLinearizable(history, { budgetMs: CLOCK_READS_MAX, now: () => clockReads++ })
  return violation === undefined ? { verdict } : { verdict, key: violation.key }
}
