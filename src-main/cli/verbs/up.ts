import { existsSync } from 'node:fs'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { asMessage, message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { has } from '@shared/plan/capabilities'
import { groupNames } from '@shared/plan/load/loads'
import { outlinedPlanOf, parsePlan } from '@shared/plan/parse'
import { type Plan, SYSTEMS } from '@shared/plan/plan'
import { numberedNodes } from '@shared/plan/sections/nodes'
import { baseToxics } from '@shared/plan/topology/base-network'
import { systemsFrom } from '../../applications/loading/read-system'
import { dataFolder } from '../../lab/processes/paths'
import { UpSession } from '../../run/up'
import { locateSystem } from '../../systems'
import { projectIn } from '../../applications/compose/preparation/prepare'
import { sweepAll } from '../../lab/janitor/sweep'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { flag, optional } from '../options'
import { note } from '../output'
import { folderOf, planIn, planOptions, readPlanWithSets } from '../plan-file'
import { type Permissions, prepare, referenceOf, systemNamed } from '../projects'
import { trustOption, trustSystemOf } from '../trust'
import { waitOption } from '../turn'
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
    wait: waitOption,
    trust: trustOption,
  },
  async run({ options }) {
    const plan = await (options.plan === undefined ? defaultPlan(options) : namedPlan(options.plan, options))
    checkOptions(plan, options)
    await trustSystemOf(plan, options.trust)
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

interface Options extends Permissions {
  system?: string | undefined
  plan?: string | undefined
  nodes?: number | undefined
  set: readonly string[]
}

function checkOptions(plan: Plan, options: Options): void {
  if (options.plan !== undefined && options.system !== undefined && options.system !== plan.cluster.system)
    throw usageError(say.otherSystem(plan.cluster.system), say.omitSystem)
  if (options.nodes !== undefined && has(plan, 'services')) throw usageError(message.services.run.noNodesOption)
}

/** Prepares the compose project of a plan, unless the options rule it out. It needs no requests, since it gets no load. */
async function prepareProjectIn(text: string, folder: string, options: Options): Promise<void> {
  const project = projectIn(text, folder)
  if (!project) return
  checkOptions(outlinedPlanOf(text, systemsFrom(folder))!, options)
  await prepare(project, options)
}

async function namedPlan(file: string, options: Options): Promise<Plan> {
  const written = readPlanWithSets(file, options.set)
  await prepareProjectIn(written, folderOf(file), options)
  return planIn(file, written).plan
}

/** A plan with all defaults. Its load is never sent, but every system without named requests accepts writes. */
async function defaultPlan(options: Options): Promise<Plan> {
  const { system: given = 'faultline' } = options
  const system = existsSync(given) ? referenceOf(systemNamed(given)) : given
  const start = `faultline: 1\ntitle: up\ncluster: { system: ${JSON.stringify(system)} }\n`
  await prepareProjectIn(start, process.cwd(), options)
  const systems = systemsFrom(process.cwd())
  const usual = parsePlan(start, systems)
  const { plan, problems } = usual.plan ? usual : parsePlan(`${start}load: { mix: { put: 100 } }\n`, systems)
  if (!plan) throw usageError(message.grammar.labelled(`--system ${system}`, problems[0]!.message))
  return plan
}

/** Returns a cluster with this many members. It keeps its support nodes. */
function withNodes(cluster: Plan['cluster'], count: number): Plan['cluster'] {
  const nodes = [...numberedNodes(count), ...cluster.nodes.filter(({ support }) => support)]
  return { ...cluster, nodes, services: [{ ...cluster.services[0]!, nodes: nodes.map(({ id }) => id) }] }
}
