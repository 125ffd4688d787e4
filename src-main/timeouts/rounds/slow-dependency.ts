/** Makes a dependency slow but healthy: sends one request for each of its answer times, the fastest first. */
import type { Target } from '@shared/run/records/round'
import { slowAnswers } from '@shared/timeouts/slow-answers'
import { QUIET_MS } from '../analysis/reactions'
import { awaitsAnswer, endOf, LATE_WITHIN_MS } from '../analysis/traces'
import type { Bench } from './bench'

/** A request gets this many times the longest wait for all its attempts. */
const WAITS_MAX = 3

/** @param pauseMs the longest pause of the caller before a retry */
export async function slowDown(bench: Bench, target: Target, latencyMs: number, pauseMs: number): Promise<void> {
  for (const answer of slowAnswers(latencyMs)) {
    if (target.isCached) await bench.restart([target])
    const request = bench.isOver ? null : await bench.prepare(target.request!)
    if (!request) return
    using round = await bench.open('questions')
    await round.ask({ kind: 'slow', target, slow: { ...answer, latencyMs } }, request, 'always')
    round.sendings[0]!.isAlone = true
    const isOver = (): boolean => {
      const { root, calls, hits, untilMs } = round.traces[0]!
      const last = hits.at(-1)
      if (root!.ending === 'open' || calls.some(awaitsAnswer)) return false
      if (!last) return untilMs - endOf(root!) > (target.isLate ? LATE_WITHIN_MS : QUIET_MS)
      const mayRetry = last.ending !== 'answered' && (target.isLate || endOf(last) > endOf(root!))
      return round.silenceMs >= QUIET_MS + (mayRetry ? 1.5 * pauseMs : 0)
    }
    await round.until(isOver, WAITS_MAX * bench.section.longestMs + answer.delayMs)
    await round.releaseAll()
    bench.keep(round)
  }
}
