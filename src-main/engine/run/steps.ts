/**
 * A run is a list of steps, each with its undo. So are the clusters of `faultline up` and of trials, which have fewer
 * steps.
 *
 * All steps are undone in reverse order, however far the list came. An undo that fails or hangs doesn't affect the
 * others. Its named items are the clean-up of the report ("cleanup 8/8").
 */
import { existsSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { messageOf } from '@shared/failure'
import { isStopped } from '../../janitor/identity'
import type { Cluster } from '../cluster/cluster'
import type { ActiveFault } from '../faults/active-fault'
import type { Lab } from '../lab'
import { isAccepting } from '../processes/ports'
import { hasExited } from '../processes/processes'

export interface Step {
  /** what the engine is doing now, e.g. "starting 5 nodes"; absent = it takes no time */
  shows?: string
  do?: () => unknown
  /**
   * Returns how to undo the step if it was done, was done in part or was never begun. `before` has the items so far.
   */
  undo?: (before: readonly CleanupItem[]) => Undo[]
}

export interface Undo {
  /** names the item; absent = later items check the outcome */
  what?: string
  /** resolves with what is wrong, if anything */
  act: () => Promise<string | null | void>
}

export interface CleanupItem {
  what: string
  ok: boolean
  detail?: string
}

/** The longest undo restarts nodes and waits until they serve. */
export const UNDO_WITHIN_MS = 60_000

/** Performs steps until one fails or `isHalted`. `undoSteps` has to follow in any case. */
export async function performSteps(
  steps: readonly Step[],
  isHalted: () => boolean,
  show?: (step: string) => void,
): Promise<void> {
  for (const step of steps) {
    if (isHalted()) return
    if (step.shows !== undefined) show?.(step.shows)
    await step.do?.()
  }
}

/** @param report receives each item as soon as its outcome is known */
export async function undoSteps(
  steps: readonly Step[],
  report?: (item: CleanupItem) => void,
  withinMs = UNDO_WITHIN_MS,
): Promise<CleanupItem[]> {
  const items: CleanupItem[] = []
  for (const step of steps.toReversed()) {
    for (const { what, act } of step.undo?.(items) ?? []) {
      const timeout = new AbortController()
      const late = delay(withinMs, `not done after ${withinMs / 1000} s`, { signal: timeout.signal })
      const detail = await Promise.race([act(), late]).catch(messageOf)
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
    const applied = faults.map(({ active }) => active).filter(({ drawn }) => drawn !== null)
    return [
      // A fault whose undo failed is gone as well once its processes have ended.
      ...applied.map(({ spec, isUndone }) => ({
        what: `${spec.fault} ${spec.id} undone`,
        act: async () => (isUndone || areProcessesGone ? null : 'undoing it failed'),
      })),
      {
        what: 'lab folder and janitor removed',
        act: async () => {
          if (!(await lab.close(areProcessesGone))) return 'the janitor is still running'
          return existsSync(lab.dir) ? `${lab.dir} still exists` : null
        },
      },
    ]
  },
})

/** The processes of the nodes, and Toxiproxy. */
export const clusterStep = (cluster: Cluster): Step => ({
  do: () => cluster.start(),
  undo: () => [
    { what: `${cluster.nodes.length} nodes ended`, act: async () => listed('still running', await cluster.stop()) },
    { what: 'Toxiproxy ended', act: async () => ((await cluster.stopProxies()) ? null : 'it is still running') },
    { what: 'ports closed', act: async () => listed('still listening', await openPorts(cluster)) },
  ],
})

/** Checks that no fault is left in a cluster that still runs. */
export const faultChecks = (cluster: Cluster): Undo[] => [
  { what: 'no toxics left', act: () => toxicsLeft(cluster) },
  {
    what: 'no paused processes left',
    act: async () =>
      listed(
        'still paused',
        cluster.nodes.filter(({ pid }) => pid !== null && isStopped(pid)).map(({ id }) => id),
      ),
  },
]

const listed = (problem: string, found: readonly unknown[]): string | null =>
  found.length === 0 ? null : `${problem}: ${found.join(', ')}`

/**
 * Looks for toxics and disabled proxies that the plan's base network does not include. A Toxiproxy that hangs is ended,
 * and its toxics with it.
 */
async function toxicsLeft(cluster: Cluster): Promise<string | null> {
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
      ...(proxy.enabled || cluster.links.toxics.followsNode(proxy.name) ? [] : [`${proxy.name}: disabled`]),
    ])
    return left.length === 0 ? null : left.join(', ')
  } catch (error) {
    return (await cluster.stopProxies()) ? null : messageOf(error)
  }
}

async function openPorts(cluster: Cluster): Promise<number[]> {
  const ports = cluster.ports()
  const accepting = await Promise.all(ports.map(isAccepting))
  return ports.filter((_, index) => accepting[index])
}
