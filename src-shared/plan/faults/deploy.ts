/** The fault `deploy`, which restarts replicas with other settings or variables (see `../deployable.ts`). */
import { message } from '../../languages/message'
import type { SettingTexts } from '../../descriptions/sections/settings'
import { duration, textMap } from '../../yaml/field'
import type { Call } from '../schedule'
import { faultsWith, type FaultContext } from './fault'
import { grace } from './process'

const say = message.deployments

/** The body of a `SETTINGS` call. `settings` null removes those of this fault. */
export interface SettingsBody {
  id: string
  settings: SettingTexts | null
}

/** The body of a `DEPLOY` call. */
export interface DeployBody {
  /** the fault whose settings the new process needs; null = a rollback, which needs only the node's current values */
  id: string | null
  /** absent = the node has its default time from SIGTERM to SIGKILL */
  graceMs?: number
}

const define = faultsWith({ family: 'process' })

export const deployFaults = {
  deploy: define({
    help: say.help,
    everyday: say.everyday,
    caution: say.caution,
    needs: ['commands'],
    alsoCalled: ['release', 'canary', 'reconfigure', 'config-change', 'misconfiguration', 'feature-flag', 'rollback'],
    parameters: {
      settings: textMap({ help: say.settings }),
      pause: duration({ help: message.faultHelp.rollingRestart.pause, initial: 0, min: 0, max: 600_000, usual: 's' }),
      grace,
    },
    takesOut: () => 'nodes',
    outAtOnce: () => 1,
    revives: true,
    deploys: true,
    drillCause: 'bad-change',
    calls(context) {
      const { id, values } = context
      const nodes = withSpares(context)
      const set = (settings: SettingTexts | null): Call[] =>
        nodes.map((path) => ({ method: 'SETTINGS', path, body: { id, settings } satisfies SettingsBody }))
      const restart = (path: string, needed: string | null): Call => ({
        method: 'DEPLOY',
        path,
        body: { id: needed, ...(values.grace !== null && { graceMs: values.grace }) } satisfies DeployBody,
      })
      const gapBefore = (node: string) => (values.pause > 0 && node !== nodes[0] ? { gap_ms: values.pause } : {})
      // All nodes get the settings first, so overlapping deployments have the same order on each of them.
      return {
        calls: [...set(values.settings), ...nodes.map((node) => ({ ...restart(node, id), ...gapBefore(node) }))],
        undo: [...set(null), ...nodes.toReversed().map((node) => restart(node, null))],
      }
    },
  }),
}

/** Returns the target's nodes, and the spare nodes of each service whose other replicas are all among them. */
function withSpares({ drawn, nodes, services }: Pick<FaultContext, 'drawn' | 'nodes' | 'services'>): string[] {
  const roles = drawn.nodes.filter((name) => !nodes.some(({ id }) => id === name)) // in a dry run
  const spares = services.flatMap(({ nodes: ids, hasPeers }) => {
    const replicas = nodes.filter(({ id, support }) => ids.includes(id) && !(hasPeers && support))
    const missed = replicas.filter(({ id, spare }) => !spare && !drawn.nodes.includes(id))
    return missed.length > (hasPeers ? roles.length : 0) ? [] : replicas.filter(({ spare }) => spare)
  })
  return [...new Set([...drawn.nodes, ...spares.map(({ id }) => id)])]
}
