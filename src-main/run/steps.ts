/**
 * A run is a list of steps, each with its undo. So are the clusters of `faultline up` and of trials, which have fewer
 * steps.
 *
 * All steps are undone in reverse order, however far the list came. An undo that fails or hangs doesn't affect the
 * others. Its named items are the clean-up of the report ("cleanup 8/8").
 */
import { existsSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Cluster } from '../cluster/cluster'
import type { ActiveFault } from '../faults/active-fault'
import type { Lab } from '../lab/lab'
import { isAccepting } from '../lab/processes/ports'
import { hasExited } from '../lab/processes/processes'

const say = message.lab.cleanup

export interface Step {
  /** what the engine is doing now, e.g. "starting 5 nodes"; absent = it takes no time */
  shows?: Message
  do?: () => unknown
  /**
   * Returns how to undo the step if it was done, was done in part or was never begun. `before` has the items so far.
   */
  undo?: (before: readonly CleanupItem[]) => Undo[]
}

export interface Undo {
  /** names the item; absent = later items check the outcome */
  what?: Message
  /** resolves with what is wrong, if anything */
  act: () => Promise<Text | null | void>
}

export interface CleanupItem {
  what: Message
  ok: boolean
  detail?: Text
}

/** The longest undo restarts nodes and waits until they serve. */
export const UNDO_WITHIN_MS = 60_000

/** Performs steps until one fails or `isHalted`. `undoSteps` has to follow in any case. */
export async function performSteps(
  steps: readonly Step[],
  isHalted: () => boolean,
  show?: (step: Message) => void,
): Promise<void> {
  for (const step of steps) {
    if (isHalted()) return
    if (step.shows !== undefined) show?.(step.shows)
    await step.do?.()
  }
}

/**
 * @param report receives each item as soon as its outcome is known
 * @param earlier the items of later steps that were undone already. The result begins with them
 */
export async function undoSteps(
  steps: readonly Step[],
  report?: (item: CleanupItem) => void,
  withinMs = UNDO_WITHIN_MS,
  earlier: readonly CleanupItem[] = [],
): Promise<CleanupItem[]> {
  const items: CleanupItem[] = [...earlier]
  for (const step of steps.toReversed()) {
    for (const { what, act } of step.undo?.(items) ?? []) {
      const timeout = new AbortController()
      const late = delay(withinMs, say.late(withinMs), { signal: timeout.signal })
      const detail = await Promise.race([act(), late]).catch(errorText)
      timeout.abort() // a timer left running would keep the process alive
      if (what === undefined) continue
      const item = detail ? { what, ok: false, detail } : { what, ok: true }
      items.push(item)
      report?.(item)
    }
  }
  return items
}

/** The lab folder, whose ledger lists the faults and processes. It exists already. */
export const labStep = (lab: Lab, faults: readonly { active: ActiveFault }[] = []): Step => ({
  undo: (before) => {
    const areProcessesGone = before.every(({ ok }) => ok)
    return [
      ...faultItems(faults, areProcessesGone),
      {
        what: say.lab,
        act: async () => {
          if (!(await lab.close(areProcessesGone))) return say.janitorRuns
          if (!existsSync(lab.dir)) return null
          return message.grammar.separate([say.folderExists(lab.dir), ...lab.leftOver.map(({ why }) => why)])
        },
      },
    ]
  },
})

/** One item for each fault that was applied. A fault whose undo failed is gone as well once its processes have ended. */
export const faultItems = (faults: readonly { active: ActiveFault }[], areProcessesGone: boolean): Undo[] =>
  faults
    .filter(({ active }) => active.drawn !== null)
    .map(({ active: { spec, isUndone } }) => ({
      what: say.fault(spec.fault, spec.id),
      act: async () => (isUndone || areProcessesGone ? null : say.undoFailed),
    }))

/** The processes of the nodes, and Toxiproxy. */
export const clusterStep = (cluster: Cluster, isHalted?: () => boolean): Step => ({
  do: () => cluster.start(isHalted),
  undo: () => [
    { what: say.nodes(cluster.nodes.length), act: async () => listed(say.running, await cluster.stop()) },
    { what: say.toxiproxy, act: async () => ((await cluster.stopProxies()) ? null : say.running(['Toxiproxy'])) },
    { what: say.ports, act: async () => listed(say.listening, await openPorts(cluster)) },
  ],
})

/** Checks that no fault is left in a cluster that still runs. */
export const faultChecks = (cluster: Cluster): Undo[] => [
  { what: say.toxics, act: () => toxicsLeft(cluster) },
  {
    what: say.paused,
    act: async () =>
      listed(
        say.stillPaused,
        cluster.nodes.filter(({ id, child }) => child && cluster.isSuspended(id)).map(({ id }) => id),
      ),
  },
]

const listed = <T>(problem: (found: readonly T[]) => Message, found: readonly T[]): Message | null =>
  found.length === 0 ? null : problem(found)

/**
 * Looks for toxics and disabled proxies that the plan's base network does not include. A Toxiproxy that hangs is ended,
 * and its toxics with it.
 */
async function toxicsLeft(cluster: Cluster): Promise<Text | null> {
  const { toxiproxy } = cluster
  if (!toxiproxy || hasExited(toxiproxy.child)) return null
  const permanent = new Set(
    cluster.settings.baseToxics.map(({ path, body }) => `${path}/${(body as { name: string }).name}`),
  )
  try {
    const left = (await toxiproxy.api.proxies()).flatMap((proxy) => [
      ...proxy.toxics
        .filter(({ toxicity }) => toxicity > 0) // a stall that has just ended
        .filter((toxic) => !permanent.has(`/proxies/${proxy.name}/toxics/${toxic.name}`))
        .map((toxic) => `${proxy.name}: ${toxic.name}`),
      ...(proxy.enabled || cluster.links.toxics.followsNode(proxy.name) ? [] : [say.disabled(proxy.name)]),
    ])
    return listed(message.grammar.series, left)
  } catch (error) {
    return (await cluster.stopProxies()) ? null : errorText(error)
  }
}

async function openPorts(cluster: Cluster): Promise<number[]> {
  const ports = cluster.ports()
  const accepting = await Promise.all(ports.map(isAccepting))
  return ports.filter((_, index) => accepting[index])
}
