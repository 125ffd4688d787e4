/** Decides whether the nodes are ready for load. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { ask } from '../lab/processes/http'
import { currentLeader, type NodeProcess } from './node-process'
import type { Readiness } from './system'

const { cluster: say, states } = message.lab
const { labelled, series } = message.grammar

/** Returns the readiness of nodes that answer a GET request for this path with 200 as soon as they serve clients. */
export const httpReadiness = (path: string): Readiness => ({
  withinMs: 30_000,
  waitsFor: () => null,
  isServing: async ({ client }) => (await ask(client, path, 1_000)).status === 200,
})

/**
 * Returns the first condition that is not met. Null if every node is healthy, all know the leader (if the
 * system has one), and each client path responds.
 */
export async function missingCondition(
  nodes: readonly NodeProcess[],
  readiness: Readiness,
  hasRole: (node: string) => boolean,
): Promise<Message | null> {
  const unready = nodes.filter((node) => node.state !== 'running')
  const started = unready.filter(({ lives }) => lives.list.length > 0)
  const starting = started.length > 0 ? started : unready // the others wait for these
  if (starting.length > 0)
    return series(
      starting.map(({ id, state }) => labelled(id, (state === 'starting' && readiness.waitsFor(id)) || states[state])),
    )
  const led = nodes.filter(({ id }) => hasRole(id))
  const problem = led.length === 0 ? null : problemOfLeader(led)
  if (problem !== null) return problem
  const silent = await Promise.all(nodes.map(async (node) => ((await readiness.isServing(node)) ? null : node.id)))
  const missing = silent.filter((id) => id !== null)
  return missing.length === 0 ? null : say.noResponse(missing)
}

function problemOfLeader(nodes: readonly NodeProcess[]): Message | null {
  const leader = currentLeader(nodes)
  if (!leader) return say.noLeader
  const unsure = nodes.filter((node) => node.leader !== leader.id)
  return unsure.length === 0 ? null : say.leaderUnknown(unsure.map(({ id }) => id))
}
