/** Scenarios and their results. */
import type * as en from '../en/scenarios'

export const scenarios: typeof en.scenarios = {
  figure: (metric, observed, expected, isMissed) => `${metric} ${observed}（${expected}${isMissed ? '，未达到' : ''}）`,
  variantMissing: (name) => `缺少变体“${name}”`,
}
