/** The sentences of a summary about processes that the lab has killed, and connections that it has closed. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import { closingsOf } from '../../run/figures/interventions'
import type { Report } from '../../run/report'
import { type Block, paragraph, warning } from '../document'
import { faultTextInSentence } from '../words/fault-name'
import { linkTitle } from '../charts/link-charts'

const say = texts.interventions

export function interventionBlocks(report: Report): Block[] {
  const named = (id: string): string => faultTextInSentence(id, report.faults)
  const { forced_stops: forced = [], skipped_stops: skipped = [] } = report
  const alike = Map.groupBy(forced, ({ fault, reason, stop_signal: signal }) => `${fault} ${reason} ${signal}`)
  const kills = Array.from(alike.values(), (own) => {
    const { fault, reason, after_ms: afterMs, stop_signal: signal } = own[0]!
    const nodes = [...new Set(own.map(({ node }) => node))]
    if (signal && reason === 'grace') return texts.containerNodes.ignoredStop(named(fault), nodes, signal, afterMs)
    return say.killed[reason](named(fault), nodes, afterMs, signal ?? 'SIGTERM')
  })
  const { lab_failovers: failovers = [] } = report
  const [faults, links] = (['fault', 'link'] as const).map((key) => [
    ...new Set(failovers.map((one) => linkTitle(one[key]))),
  ])
  return [
    ...(failovers.length > 0 ? [warning(texts.containerLinks.replicas.failedOver(faults!.map(named), links!))] : []),
    ...[...kills, ...skipped.map(({ fault, nodes }) => say.skipped(named(fault), nodes))].map((text) => warning(text)),
    ...closingsOf(report, named).map((closing) => paragraph(translated(closing))),
  ]
}
