/** The map of a check-up, with a mark for each weakness. */
import { grammar, texts } from '../../languages'
import type { Block } from '../../result/document'
import { endsOf } from '../../vocabulary/links'
import type { CallGraph } from '../../services/service'
import type { Checkup } from '../checkup'
import { weaknessTone } from '../harm'
import type { Weakness } from '../weaknesses'

const say = texts.checkupReport

/** Returns the map with a mark for each of these weaknesses; null = it would show nothing. */
export function mapOf(
  { graph }: Checkup,
  numbered: readonly { weakness: Weakness; number: number }[],
  caption: string,
): Block | null {
  if (graph === undefined) return null
  const marks = numbered.flatMap(({ weakness: one, number }) => {
    const place = placeOnMap(one, graph)
    const isSevere = one.confirmed && one.accepted === undefined && weaknessTone(one) === 'bad'
    return place ? { place, number, isSevere } : []
  })
  if (graph.services.length < 2 && marks.length === 0) return null
  const text = grammar.sentences([say.map.services, ...(marks.length > 0 ? [caption] : [])])
  return { kind: 'map', map: { graph, marks, users: texts.liveServices.users, caption: text } }
}

/**
 * Returns the link or service of the graph at which a weakness is marked. One on a link that the graph lacks is at an end
 * of that link. One without a known place is where the users arrive.
 */
export function placeOnMap(
  { link, service }: Pick<Weakness, 'link' | 'service'>,
  graph: CallGraph,
): string | undefined {
  const serviceOf = (name?: string) => graph.services.find((one) => one.name === name || one.nodes.includes(name!))
  const [caller, callee] = link === undefined ? [] : endsOf(link).map(serviceOf)
  if (callee && caller?.calls.includes(callee.name)) return `${caller.name}->${callee.name}`
  return (serviceOf(service) ?? caller ?? callee ?? serviceOf(graph.entries[0]) ?? graph.services[0])?.name
}
