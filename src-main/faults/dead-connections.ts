/** The observer of dead connections. A probe opens a new connection, which works, so only the tap's counts show them. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Relay } from '../cluster/relay'
import type { DeadCounts } from '../tap/messages'
import type { FaultObserver, FaultObservation } from './fault'

const say = message.interventions.dead

export const deadConnections: FaultObserver<unknown> = {
  withinMs: () => 1_000,
  isThere: (observation) => onEachLink(observation, (name, { connections }) => say.fellSilent(name, connections)),
  /** Dead connections outlast the fault, so this says what has become of them. */
  isGone: (observation) =>
    onEachLink(observation, (name, { closed, connections }) => say.closedSoFar(name, closed, connections)),
}

/** Returns why the fault was not exercised on these links; null = it was. */
export function whyNoneMet(relay: Pick<Relay, 'deadOf'>, fault: string, names: readonly string[]): Message | null {
  const all = relay.deadOf(fault)
  if (all.length === 0) return say.noneOpen(names)
  return all.some(({ met }) => met > 0) ? null : say.noneUsed(names)
}

function onEachLink(
  { id, cluster }: FaultObservation<unknown>,
  says: (name: string, counts: DeadCounts) => Message,
): Message | null {
  const evidence = cluster.relay.deadOf(id).map((counts) => says(counts.name, counts))
  return evidence.length === 0 ? null : message.grammar.series(evidence)
}
