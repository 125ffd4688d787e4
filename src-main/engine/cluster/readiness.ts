/** Finds out whether a cluster that has been started is ready for load. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { ask } from '../processes/http'
import { currentLeader, type NodeProcess } from './node-process'
import type { System } from './system'

const { cluster: say, states } = message.lab
const { labelled, series } = message.grammar

/**
 * Returns the first condition that is not met. Null if every node is healthy, all know the leader (if the
 * system has one), and each client path responds.
 */
export async function missingCondition(
  nodes: readonly NodeProcess[],
  { system, hasRole }: { system: System; hasRole(node: string): boolean },
): Promise<Message | null> {
  const unready = nodes.filter((node) => node.state !== 'running')
  const started = unready.filter(({ lives }) => lives.list.length > 0)
  const starting = started.length > 0 ? started : unready // the others wait for these
  if (starting.length > 0)
    return series(
      starting.map(({ id, state }) => labelled(id, (state === 'starting' && system.waitsFor?.(id)) || states[state])),
    )
  const problem = system.isLeaderless ? null : problemOfLeader(nodes.filter(({ id }) => hasRole(id)))
  if (problem !== null) return problem
  const silent = await Promise.all(
    nodes.map(async (node) => ((await (system.isServing?.(node) ?? answers(node, system))) ? null : node.id)),
  )
  const missing = silent.filter((id) => id !== null)
  return missing.length === 0 ? null : say.noResponse(missing)
}

/** Whether a node answers over its client path, as it does to a client. */
const answers = async ({ client }: NodeProcess, { healthPath }: System): Promise<boolean> =>
  (await ask(client, healthPath, 1_000)).status === 200

function problemOfLeader(nodes: readonly NodeProcess[]): Message | null {
  const leader = currentLeader(nodes)
  if (!leader) return say.noLeader
  const unsure = nodes.filter((node) => node.leader !== leader.id)
  return unsure.length === 0 ? null : say.leaderUnknown(unsure.map(({ id }) => id))
}
