/** Summarises the calls and the traffic between services second by second. */
import { median } from '@shared/stats/quantiles'
import type { Observed } from './observed'

/** The link from one service to another in one second. Only HTTP shows single calls. */
export interface DependencySecond {
  link: string
  /** HTTP calls that began */
  calls: number
  /** calls that ended with an answer, and those of them with an error status */
  answered: number
  errors: number
  /** median time of the answered calls; null = none */
  answerMs: number | null
  /** waits that ended because the caller closed the connection, or the other side did */
  givenUp: number
  cut: number
  /** calls that have waited for more than a second at its end */
  overdue: number
  sentBytes: number
  receivedBytes: number
}

/** Returns the links of each second by their names. */
export function dependencySeconds(
  { services = [], calls = [], traffic = [] }: Observed,
  count: number,
  secondMs: number,
): Map<string, DependencySecond>[] {
  const links = services.flatMap(({ name, calls: called }) => called.map((to) => `${name}->${to}`))
  const nothing = { calls: 0, answered: 0, errors: 0, givenUp: 0, cut: 0, overdue: 0, sentBytes: 0, receivedBytes: 0 }
  const tallies = Array.from(
    { length: count },
    () => new Map(links.map((link) => [link, { link, ...nothing, timesMs: [] as number[] }])),
  )
  const secondOf = (ms: number): number => Math.floor(ms / secondMs)
  for (const { link, atMs, tookMs, isRead, ending } of calls) {
    const begun = tallies[secondOf(atMs)]?.get(link)
    if (begun && isRead) begun.calls++
    // On other links, a wait is known only when it is given up.
    const untilS = isRead ? secondOf(atMs + tookMs) : 0
    for (let second = secondOf(atMs) + 1; second < untilS; second++) {
      const waiting = tallies[second]?.get(link)
      if (waiting) waiting.overdue++
    }
    const ended = tallies[secondOf(atMs + tookMs)]?.get(link)
    if (ended === undefined || ending === 'open') continue
    if (ending === 'given-up') ended.givenUp++
    else if (ending === 'cut') ended.cut++
    else {
      ended.answered++
      ended.errors += Number(ending === 'error')
      ended.timesMs.push(tookMs)
    }
  }
  for (const { link, atMs, sentBytes, receivedBytes } of traffic) {
    const tally = tallies[secondOf(atMs)]?.get(link)
    if (tally === undefined) continue
    tally.sentBytes += sentBytes
    tally.receivedBytes += receivedBytes
  }
  return tallies.map(
    (second) =>
      new Map([...second].map(([link, { timesMs, ...tally }]) => [link, { ...tally, answerMs: median(timesMs) }])),
  )
}
