/** What a check-up says about its own runs: the time budget, and findings on a system that had been used before. */
import type * as en from '../en/checkup-agenda'
import { listed } from './grammar'
import { duration } from './numbers'

const quoted = (names: string[]): string => listed(names.map((name) => `“${name}”`))

export const checkupAgenda: typeof en.checkupAgenda = {
  leftOut: (budgetMs) => `已跳过：${duration(budgetMs)} 的时间预算不够用。`,
  cutShort: (budgetMs, leftOut) =>
    leftOut === 0
      ? `受 ${duration(budgetMs)} 的时间预算所限，部分后续运行没有执行。`
      : `受 ${duration(budgetMs)} 的时间预算所限，跳过了 ${leftOut} 种故障，它们的影响未知。`,
  pointless: '已跳过：从已有结果看，这个实验不太可能有新发现。',
  atLength: (name, ms) => `${name}，持续 ${duration(ms)}`,
  after: (name, earlier) => `${quoted(earlier)}之后：${name}`,
  later: (earlier) => `${quoted(earlier)}之后过一段时间`,
  needsEarlier: (earlier) => `只有同一个系统先经历了${quoted(earlier)}才会出现，单独注入这个故障时没有出现。`,
  needsLoad: (ms) => `多施加 ${duration(ms)} 负载后出现，在刚启动的系统上没有出现。`,
  known: '其他实验已经确认了这个弱点，所以这个实验没有再运行。',
  onlyWarm: '只在此前的实验用过的系统上出现过，所以原因不一定是这个故障。',
}
