/** The readings of a drill's nodes, by metric, for the window and the terminal. */
import type { LiveFrame } from '../../run/live'
import { texts } from '../../languages'
import type { NodeReading } from '../../run/drills/node-readings'
import { type NodeMetric, nodeMetrics } from '../../vocabulary/drills'
import { count, duration, megabytes, NONE, PERCENT } from '../words/numbers'
import { perSecond, tableText } from './services'

const say = texts.training.nodes

const time = (ms: number): string => duration(Number(ms.toPrecision(2)))

/** `least` is the lowest top of the scale, so that the noise of a healthy node stays flat. */
const scales: Record<NodeMetric, { text(value: number): string; least: number }> = {
  health: { text: time, least: 50 },
  requests: { text: perSecond, least: 10 },
  failed: { text: perSecond, least: 10 },
  calls: { text: perSecond, least: 10 },
  'failed-calls': { text: perSecond, least: 10 },
  'call-time': { text: time, least: 50 },
  fsync: { text: time, least: 50 },
  'fastest-peer': { text: time, least: 50 },
  'slowest-peer': { text: time, least: 50 },
  'lost-peers': { text: count, least: 2 },
  pending: { text: count, least: 10 },
  lag: { text: count, least: 50 },
  'loop-lag': { text: time, least: 50 },
  cpu: { text: (cores) => `${Math.round(cores * 100)}${PERCENT}`, least: 1 },
  memory: { text: megabytes, least: 1e8 },
}

export interface MetricScale {
  metric: NodeMetric
  /** the top of the scale that all its graphs share */
  top: number
}

/** Returns the metrics that these readings have. */
export function metricScales(readings: readonly NodeReading[]): MetricScale[] {
  return nodeMetrics.flatMap((metric) => {
    const all = readings.flatMap(({ values }) => Object.values(values[metric] ?? {}))
    return all.length === 0 ? [] : [{ metric, top: Math.max(scales[metric].least, ...all) }]
  })
}

export const metricText = (metric: NodeMetric, value: number): string => scales[metric].text(value)

export function readingText({ values, silent }: NodeReading, metric: NodeMetric, node: string): string {
  const value = values[metric]?.[node]
  if (value !== undefined) return metricText(metric, value)
  return metric === 'health' && silent.includes(node) ? say.noAnswer : NONE
}

/** Returns a reading as a table, and what the window's map shows. */
export function nodesText(reading: NodeReading, { nodes }: Pick<LiveFrame, 'nodes'>): string {
  const table = tableText({
    head: ['', ...nodes.map(({ id }) => id)],
    rows: metricScales([reading]).map(({ metric }) => ({
      id: metric,
      cells: [say.metrics[metric].name, ...nodes.map(({ id }) => readingText(reading, metric, id))],
      isBad: false,
    })),
  })
  const idsOf = (state: string): string[] => nodes.flatMap((node) => (node.state === state ? node.id : []))
  const down = idsOf('down')
  return [table, ...idsOf('leader').map(say.leads), ...(down.length > 0 ? [say.down(down)] : [])].join('\n')
}
