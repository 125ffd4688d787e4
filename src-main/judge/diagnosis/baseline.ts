/** The baseline of each reading: its median over the seconds in which the node or link had no problem. */
import { linkName } from '@shared/vocabulary/links'
import { median } from '@shared/stats/quantiles'
import type { DependencySecond } from './dependencies'
import { CLIENTS, clientPath, MACHINE, type Second } from './seconds'

/** The baseline covers the last minute. */
const SECONDS_MAX = 60
/** With fewer values there is no baseline. */
const SECONDS_MIN = 3

interface Reading {
  values: number[]
  /** median of `values`; absent = not computed since the last value was added */
  median?: number | null
}

export class RollingBaseline {
  private readonly readings = new Map<string, Reading>()

  /** Returns null while there are too few values. */
  of(name: string): number | null {
    const reading = this.readings.get(name)
    if (reading === undefined) return null
    if (reading.median === undefined)
      reading.median = reading.values.length < SECONDS_MIN ? null : median(reading.values)
    return reading.median
  }

  add(name: string, value: number | null | undefined): void {
    if (value === null || value === undefined) return
    const values = this.readings.get(name)?.values ?? []
    values.push(value)
    if (values.length > SECONDS_MAX) values.shift()
    this.readings.set(name, { values })
  }
}

/** Adds the readings of a second to the baseline, except those of nodes and links with a problem. */
export function learn(
  baseline: RollingBaseline,
  { nodes, links, clients }: Second,
  hasProblem: (about: string) => boolean,
): void {
  if (hasProblem(MACHINE)) return
  for (const { node, direct, client, reports, cores, loopLagMs, fsyncMsMean } of nodes.values()) {
    if (reports === 0 || hasProblem(node)) continue
    baseline.add(`probe ${node}`, direct?.answeredMs)
    baseline.add(`cores ${node}`, cores)
    baseline.add(`lag ${node}`, loopLagMs)
    baseline.add(`fsync ${node}`, fsyncMsMean)
    if (!hasProblem(clientPath(node))) baseline.add(`probe ${clientPath(node)}`, client?.answeredMs)
  }
  for (const { from, to, roundTrip, silentMs } of links.values()) {
    const name = linkName(from, to)
    if ([from, to, name].some(hasProblem)) continue
    baseline.add(`trip ${name}`, roundTrip?.medianMs)
    baseline.add(`slowest ${name}`, roundTrip?.maxMs)
    baseline.add(`silence ${name}`, silentMs)
  }
  if (hasProblem(CLIENTS)) return
  for (const name of ['due', 'good', 'waiting', 'attempts'] as const) baseline.add(name, clients[name])
}

export function learnDependencies(baseline: RollingBaseline, links: readonly DependencySecond[]): void {
  for (const { link, calls, errors, cut, answerMs, givenUp, overdue, receivedBytes } of links) {
    const readings = {
      calls,
      errors: errors + cut,
      answer: answerMs,
      'given-up': givenUp,
      overdue,
      received: receivedBytes,
    }
    for (const [name, value] of Object.entries(readings)) baseline.add(`${name} ${link}`, value)
  }
}
