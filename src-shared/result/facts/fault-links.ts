/** The links that a fault acted on. */
import type { FaultRecord } from '../../run/report'

/**
 * Returns the links that a fault acted on, as its calls to proxies and taps name them: `n1->n2` is a link between nodes,
 * `client->n2` the path of clients to a node. Sorted, each once.
 * @param nodes ids of all nodes
 */
export function linksOfCalls({ calls }: Pick<FaultRecord, 'calls'>, nodes: readonly string[]): string[] {
  const named = calls.flatMap((call) => {
    const [, from, to] = /(?:\/proxies\/|\bTAP )(\w+)-(\w+)/.exec(String(call)) ?? []
    return from === undefined ? [] : [`${nodes.includes(from) ? from : 'client'}->${to}`]
  })
  return [...new Set(named)].sort()
}

/** Returns those links in the direction of the data. A service's answers pass its caller's proxy, as the downstream. */
export function directionsOf({ calls }: Pick<FaultRecord, 'calls'>, nodes: readonly string[]): string[] {
  const named = calls.flatMap((call) =>
    linksOfCalls({ calls: String(call).includes('DELETE ') ? [] : [call] }, nodes).map((link) =>
      String(call).includes('"stream":"downstream"') && !link.startsWith('client->')
        ? link.split('->').toReversed().join('->')
        : link,
    ),
  )
  return [...new Set(named)].sort()
}
