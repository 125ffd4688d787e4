/** Makes a dependency slow but healthy: sends one request for each of its answer times, the fastest first. */
import type { Target } from '@shared/run/records/round'
import { type SlowAnswer, slowAnswers } from '@shared/timeouts/slow-answers'
import { QUIET_MS } from '../analysis/reactions'
import { awaitsAnswer, endOf, LATE_WITHIN_MS } from '../analysis/traces'
import type { Bench } from './bench'
import type { LiveRound } from './live-round'

/** A request gets this many times the longest wait for all its attempts. */
const WAITS_MAX = 3
/** A load balancer gives a call to each of its servers in turn. This many requests are cheaper than a restart. */
const TURNS_MAX = 4

/** @param pauseMs the longest pause of the caller before a retry */
export async function slowDown(bench: Bench, target: Target, latencyMs: number, pauseMs: number): Promise<void> {
  /** Returns whether the round counts. One that may miss its call counts only if it has hit it. */
  async function send(answer: SlowAnswer, mayMiss: boolean): Promise<boolean> {
    const request = bench.isOver ? null : await bench.prepare(target.request!)
    if (!request) return false
    using round = await bench.open('questions')
    await round.ask({ kind: 'slow', target, slow: { ...answer, latencyMs } }, request, 'always')
    round.sendings[0]!.isAlone = true
    await round.until(() => isOver(round, target, pauseMs), WAITS_MAX * bench.section.longestMs + answer.delayMs)
    await round.releaseAll()
    if (mayMiss && round.traces[0]?.hits.length === 0) return false
    bench.keep(round)
    return true
  }

  async function comesInTurn(answer: SlowAnswer): Promise<boolean> {
    for (let left = TURNS_MAX; left > 0; left--) if (await send(answer, true)) return true
    return false
  }

  // A call that not every request has made is taken for cached, but it may only take turns with others.
  let mayTakeTurns = target.isCached
  for (const answer of slowAnswers(latencyMs)) {
    mayTakeTurns &&= await comesInTurn(answer)
    if (mayTakeTurns) continue
    if (target.isCached && !bench.isOver) await bench.restart([target])
    if (!(await send(answer, false))) return
  }
}

function isOver(round: LiveRound, target: Target, pauseMs: number): boolean {
  const { root, calls, hits, untilMs } = round.traces[0]!
  const last = hits.at(-1)
  if (root!.ending === 'open' || calls.some(awaitsAnswer)) return false
  if (!last) return untilMs - endOf(root!) > (target.isLate ? LATE_WITHIN_MS : QUIET_MS)
  const mayRetry = last.ending !== 'answered' && (target.isLate || endOf(last) > endOf(root!))
  return round.silenceMs >= QUIET_MS + (mayRetry ? 1.5 * pauseMs : 0)
}
