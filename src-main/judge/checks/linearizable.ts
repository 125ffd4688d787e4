/** The check `linearizable`. The search itself is in `../../../src-shared/linearizability`. */
import { message } from '@shared/languages/message'
import type { VerdictResult } from '@shared/run/figures/data-checks'
import type { OperationsByKey, RegisterRecord } from '@shared/run/records/operation'
import { checkKeys, LinearizabilityCheck, type LinearizabilityResult } from '../../../src-shared/linearizability/check'
import { prefixUntil } from '../../../src-shared/linearizability/shrink'
import type { Checker, History } from './checker'

export const linearizable: Checker<VerdictResult> = (history) => {
  const check = new LinearizabilityCheck(history.limit)
  return {
    add: (key, operations) => check.add(key, operations),
    finish() {
      const { violation, ...result } = asFarAsComplete(check.search(history.run.operations), history)
      if (violation === undefined) return { result }
      const { operations, until_ns } = violation.prefix
      const reason = message.judging.history.violated(operations, violation.key, until_ns / 1e6)
      return { result: { ...result, reason }, violation }
    },
  }
}

/** Keeps a violation only if the complete part of the history has one. */
function asFarAsComplete(
  whole: LinearizabilityResult,
  { run, completeUntilNs, limit }: History,
): LinearizabilityResult {
  if (whole.verdict !== 'violated' || completeUntilNs === Infinity) return whole
  // A search that finds a violation ends early, so there is time left to check the complete part.
  const part = checkKeys(prefixes(run.operations, completeUntilNs), limit)
  if (part.verdict === 'violated')
    return { ...part, operations: whole.operations, keys: whole.keys, keys_by_index: whole.keys_by_index }
  const { violation: _violation, ...rest } = whole
  return { ...rest, verdict: 'unknown', reason: message.judging.history.cutOff }
}

function prefixes(keys: OperationsByKey<RegisterRecord>, untilNs: number): OperationsByKey<RegisterRecord> {
  return {
    get: (key) => prefixUntil(keys.get(key) ?? [], untilNs),
    *[Symbol.iterator]() {
      for (const [key, operations] of keys) yield [key, prefixUntil(operations, untilNs)]
    },
  }
}
