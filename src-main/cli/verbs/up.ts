import { existsSync } from 'node:fs'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { asMessage, message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { has } from '@shared/plan/capabilities'
import { groupNames } from '@shared/plan/load/loads'
import { parsePlan } from '@shared/plan/parse'
import { type Plan, SYSTEMS } from '@shared/plan/plan'
import { numberedNodes } from '@shared/plan/sections/nodes'
import { baseToxics } from '@shared/plan/topology/base-network'
import { isFileReference } from '@shared/system/in-plan'
import { systemsFrom } from '../../engine/plans'
import { dataFolder } from '../../engine/processes/paths'
import { UpSession } from '../../engine/run/up'
import { locateSystem } from '../../engine/systems'
import { requireRequests } from '../../engine/systems/described/projects/prepare'
import { sweepAll } from '../../janitor/sweep'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { flag, optional } from '../options'
import { note } from '../output'
import { planOptions } from '../plan-file'
import { type Permissions, prepareSystem, readPlanToRun, referenceOf, systemNamed, typedPath } from '../projects'
import { trustOption, trustSystemOf } from '../trust'
import { integer, path, planName, text, usageError } from '../values'
import { verb } from '../verb'

const MOST_NODES = 9

const help = texts.help.verbs.up
const say = message.commands.up

export const up = verb({
  example: 'faultline up --nodes 3',
  notes: help.notes,
  options: {
    system: optional({ ...text('NAME'), choices: SYSTEMS }, help.system),
    nodes: optional(integer(1, MOST_NODES), help.nodes),
    plan: optional(planName, help.plan),
    set: { ...planOptions.set, needs: 'plan' },
    direct: flag(help.direct),
    keep: optional(path('DIR'), help.keep),
    trust: trustOption,
  },
  async run({ options }) {
    const { plan } = await (options.plan === undefined ? defaultPlan(options) : readPlanToRun(options.plan, options))
    if (options.plan !== undefined && options.system !== undefined && options.system !== plan.cluster.system)
      throw usageError(say.otherSystem(plan.cluster.system), say.omitSystem)
    if (options.nodes !== undefined && has(plan, 'services')) throw usageError(message.services.run.noNodesOption)
    const cluster = options.nodes === undefined ? plan.cluster : withNodes(plan.cluster, options.nodes)
    const system = await locateSystem(cluster)
    const data = dataFolder()
    await sweepAll(data.root)
    const session = new UpSession(
      data,
      plan,
      {
        system: system.create,
        nodes: cluster.nodes,
        services: cluster.services,
        raft: plan.cluster.raft,
        baseToxics: options.direct ? [] : baseToxics({ ...plan, cluster, timeline: [], monkey: null }),
        groups: groupNames(plan),
        direct: options.direct,
        reportEveryMs: plan.observe.everyMs,
      },
      options.keep ?? null,
    )
    const stopped = new Promise<void>((resolve) =>
      onInterrupt(() => {
        session.abort()
        resolve()
      }),
    )
    try {
      const line = await session.start()
      if (line) {
        process.stdout.write(`${JSON.stringify(line)}\n`)
        await Promise.race([stopped, session.broken])
      }
    } finally {
      const left = await session.stop()
      for (const { what, detail } of left) note(`faultline: ${translated(say.notCleaned(what, detail ?? null))}`)
    }
    if (session.failure) throw new FaultlineError('missing', asMessage(session.failure))
    return EXIT.held
  },
})

/** A plan with all defaults. Its load is never sent, but every system without named requests accepts writes. */
async function defaultPlan(options: Permissions & { system?: string | undefined }): Promise<{ plan: Plan }> {
  const { system: given = 'faultline' } = options
  const system = existsSync(given) ? referenceOf(systemNamed(given)) : given
  const project = isFileReference(system) ? await prepareSystem(system, options) : null
  if (project) requireRequests(project.description, typedPath(project.file))
  const start = `faultline: 1\ntitle: up\ncluster: { system: ${JSON.stringify(system)} }\n`
  const systems = systemsFrom(process.cwd())
  const usual = parsePlan(start, systems)
  const { plan, problems } = usual.plan ? usual : parsePlan(`${start}load: { mix: { put: 100 } }\n`, systems)
  if (!plan) throw usageError(message.grammar.labelled(`--system ${system}`, problems[0]!.message))
  await trustSystemOf(plan, options.trust)
  return { plan }
}

/** Returns a cluster with this many members. It keeps its support nodes. */
function withNodes(cluster: Plan['cluster'], count: number): Plan['cluster'] {
  const nodes = [...numberedNodes(count), ...cluster.nodes.filter(({ support }) => support)]
  return { ...cluster, nodes, services: [{ ...cluster.services[0]!, nodes: nodes.map(({ id }) => id) }] }
}
