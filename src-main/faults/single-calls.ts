/** The observer of all faults on single calls. It needs no probes, because the tap counts the service's own calls. */
import { message } from '@shared/languages/message'
import { type CallHook, selectionOf } from '@shared/plan/faults/call-hook'
import { singleCallFaults } from '@shared/plan/faults/single-calls'
import { Z95 } from '@shared/stats/quantiles'
import type { Relay } from '../cluster/relay'
import type { HookCounts } from '../tap/messages'
import { compared, type FaultObserver, type FaultObservation, type ObserversOf } from './fault'

export const singleCallObservers = Object.fromEntries(
  Object.entries(singleCallFaults).map(([kind, { hook }]) => [kind, hookObserver(hook!)]),
) as Record<keyof typeof singleCallFaults, FaultObserver> satisfies ObserversOf<typeof singleCallFaults>

/** Returns the counts of a fault on these proxies together. */
export function hookCounts(
  relay: Pick<Relay, 'countsOf'>,
  id: string,
  proxies: readonly string[],
): Required<Omit<HookCounts, 'protocol'>> {
  const all = proxies.flatMap((proxy) => relay.countsOf(proxy).hooks[id] ?? [])
  const sum = (count: 'offered' | 'matched' | 'hit'): number => all.reduce((total, one) => total + one[count], 0)
  const others = [...new Set(all.flatMap((one) => one.others ?? []))]
  const lastNumber = Math.max(0, ...all.map((one) => one.lastNumber ?? 0))
  return { offered: sum('offered'), matched: sum('matched'), hit: sum('hit'), lastNumber, others }
}

function hookObserver(hook: CallHook): FaultObserver {
  return {
    withinMs: () => 1_000,
    isThere(observation) {
      const evidence = linksOf(observation).flatMap(({ name, matched, hit, protocol }) =>
        hit === 0 ? [] : [hook.evidence(name, hit, matched, observation.values, protocol)],
      )
      return evidence.length === 0 ? null : message.grammar.series(evidence)
    },
    /** The tap has confirmed the undo, so no further call is hit. A call that was silenced before still waits. */
    isGone: (observation) => message.links.effects.noMoreErrors(linksOf(observation).map(({ name }) => name)),
    /**
     * A share below the configured one is chance, so it never counts as weaker. `first` and `nth` give a count for each
     * link on which they have hit a call. A fault that has hit none is not exercised instead.
     */
    size(observation) {
      const { id, cluster, values } = observation
      const proxies = linksOf(observation).map(({ proxy }) => proxy)
      const { matched: n, hit } = hookCounts(cluster.relay, id, proxies)
      if (n === 0) return null
      const { share: configured, first, nth } = selectionOf(values)
      if (first !== null || nth !== null) {
        const used = linksOf(observation).filter((link) => link.hit > 0)
        const links = new Set(used.map(({ proxy }) => cluster.relay.routeOf(proxy)?.address.link))
        const asked = (first ?? 1) * Math.max(1, links.size)
        return compared({ what: hook.sizeName, asked, seen: hit, spread: null, n, unit: '' }, hit > 0 ? 0 : undefined)
      }
      const share = hit / n
      const spread = n < 2 ? null : 100 * Z95 * Math.sqrt((share * (1 - share)) / n)
      return { what: hook.sizeName, asked: 100 * configured, seen: 100 * share, spread, n, unit: '%' }
    },
  }
}

/** Returns the links of the target on which the fault is set, with their counts. */
function linksOf({ id, cluster, drawn }: Pick<FaultObservation, 'id' | 'cluster' | 'drawn'>) {
  return drawn.links.flatMap(({ from, to }) => {
    const name = `${from}->${to}`
    const proxy = cluster.proxyOf(name)
    const counts = cluster.relay.countsOf(proxy).hooks[id]
    return counts ? [{ name, proxy, ...counts }] : []
  })
}
