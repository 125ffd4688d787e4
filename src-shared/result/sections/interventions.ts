/** The sentences of a summary about processes that the lab has killed, and connections that it has closed. */
import { texts } from '../../languages'
import { closingReasons, type Interventions } from '../../run/figures/interventions'
import { type Block, paragraph, warning } from '../document'

const say = texts.interventions

export function interventionBlocks(report: Interventions): Block[] {
  const { forced_stops: forced = [], skipped_stops: skipped = [], closed_connections: closed = [] } = report
  const alike = Map.groupBy(forced, ({ fault, reason }) => `${fault} ${reason}`)
  const kills = Array.from(alike.values(), (own) => {
    const { fault, reason, after_ms: afterMs } = own[0]!
    return say.killed[reason](fault, [...new Set(own.map(({ node }) => node))], afterMs)
  })
  const closings = closingReasons.flatMap((reason) => {
    const own = closed.filter((one) => one.reason === reason)
    const total = own.reduce((sum, { connections }) => sum + connections, 0)
    const links = own.map(({ link }) => link.replace('->', '→'))
    return total === 0 ? [] : [say.closed[reason](total, links)]
  })
  return [
    ...[...kills, ...skipped.map(({ fault, nodes }) => say.skipped(fault, nodes))].map((text) => warning(text)),
    ...closings.map((text) => paragraph(text)),
  ]
}
