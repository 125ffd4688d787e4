/** The readings of a drill's nodes as a row for each metric, for the window and the terminal. */
import type { LiveFrame } from '../../run/live'
import { texts } from '../../languages'
import { isOfService, type NodeReading } from '../../run/drills/node-readings'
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

type Layout = Pick<LiveFrame, 'nodes' | 'services'>

export interface MetricRow {
  metric: NodeMetric
  /** the top of the scale that all its graphs share */
  top: number
  /** a node, or a service with the number of its replicas */
  places: { place: string; span: number }[]
}

/** Returns the nodes from left to right. A plan lists the replicas of a service one after the other. */
export const nodeColumns = ({ nodes }: Layout): string[] => nodes.map(({ id }) => id)

/** Returns the metrics that these readings have. */
export function metricRows(readings: readonly NodeReading[], layout: Layout): MetricRow[] {
  return nodeMetrics.flatMap((metric) => {
    const all = readings.flatMap(({ values }) => Object.values(values[metric] ?? {}))
    if (all.length === 0) return []
    const places = isOfService(metric)
      ? layout.services.flatMap(({ name, nodes }) => (nodes.length > 0 ? [{ place: name, span: nodes.length }] : []))
      : nodeColumns(layout).map((place) => ({ place, span: 1 }))
    return [{ metric, top: Math.max(scales[metric].least, ...all), places }]
  })
}

export const metricText = (metric: NodeMetric, value: number): string => scales[metric].text(value)

export function readingText({ values, silent }: NodeReading, metric: NodeMetric, place: string): string {
  const value = values[metric]?.[place]
  if (value !== undefined) return metricText(metric, value)
  return metric === 'health' && silent.includes(place) ? say.noAnswer : NONE
}

/** Returns a reading as a table of the services and one of the nodes, and what the window's map shows. */
export function nodesText(reading: NodeReading, layout: Layout): string {
  const tables = [...Map.groupBy(metricRows([reading], layout), ({ metric }) => isOfService(metric)).values()].map(
    (rows) =>
      tableText({
        head: ['', ...rows[0]!.places.map(({ place }) => place)],
        rows: rows.map(({ metric, places }) => ({
          id: metric,
          cells: [say.metrics[metric].name, ...places.map(({ place }) => readingText(reading, metric, place))],
          isBad: false,
        })),
      }),
  )
  const idsOf = (state: string): string[] => layout.nodes.flatMap((node) => (node.state === state ? node.id : []))
  const down = idsOf('down')
  return [tables.join('\n\n'), ...idsOf('leader').map(say.leads), ...(down.length > 0 ? [say.down(down)] : [])].join(
    '\n',
  )
}
