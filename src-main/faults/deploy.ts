/** The observer of `deploy`. It sees with which settings the processes of its nodes were started. */
import { message } from '@shared/languages/message'
import type { deployFaults } from '@shared/plan/faults/deploy'
import { flowMap } from '@shared/yaml/field'
import type { ObserversOf } from './fault'
import { RETURN_MS_MAX } from './process'

const say = message.deployments

export const deployObservers: ObserversOf<typeof deployFaults> = {
  deploy: {
    withinMs: () => RETURN_MS_MAX,
    isThere({ id, cluster, drawn, values }) {
      for (const node of drawn.nodes) {
        const launch = cluster.system.deployments!.launchOf(node)
        if (!launch?.faults.includes(id)) continue
        const got = { ...launch.variables, ...launch.settings }
        const settings = Object.fromEntries(Object.keys(values.settings).map((name) => [name, got[name]!]))
        return say.started(node, launch.pid, flowMap(settings), launch.changed)
      }
      return null
    },
    isGone({ cluster, drawn }) {
      const nodes = drawn.nodes.filter((node) => !cluster.isIdleSpare(node))
      const isBack = (node: string): boolean =>
        cluster.node(node).state === 'running' && !cluster.system.deployments!.isOutdated(node)
      return nodes.every(isBack) ? say.rolledBack(message.grammar.series(nodes)) : null
    },
    outlastsRun: true,
  },
}
