/** The sentences of a summary about processes that the lab has killed, and connections that it has closed. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import { closingsOf, type Interventions } from '../../run/figures/interventions'
import { type Block, paragraph, warning } from '../document'

const say = texts.interventions

export function interventionBlocks(report: Interventions): Block[] {
  const { forced_stops: forced = [], skipped_stops: skipped = [] } = report
  const alike = Map.groupBy(forced, ({ fault, reason, stop_signal: signal }) => `${fault} ${reason} ${signal}`)
  const kills = Array.from(alike.values(), (own) => {
    const { fault, reason, after_ms: afterMs, stop_signal: signal } = own[0]!
    const nodes = [...new Set(own.map(({ node }) => node))]
    if (signal && reason === 'grace') return texts.containerNodes.ignoredStop(fault, nodes, signal, afterMs)
    return say.killed[reason](fault, nodes, afterMs, signal ?? 'SIGTERM')
  })
  const { lab_failovers: failovers = [] } = report
  const [faults, links] = (['fault', 'link'] as const).map((key) => [
    ...new Set(failovers.map((one) => one[key].replace('->', '→'))),
  ])
  return [
    ...(failovers.length > 0 ? [warning(texts.containerLinks.replicas.failedOver(faults!, links!))] : []),
    ...[...kills, ...skipped.map(({ fault, nodes }) => say.skipped(fault, nodes))].map((text) => warning(text)),
    ...closingsOf(report).map((closing) => paragraph(translated(closing))),
  ]
}
