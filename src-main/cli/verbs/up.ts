import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { baseToxics } from '@shared/plan/base-network'
import { groupNames } from '@shared/plan/loads'
import { parsePlan } from '@shared/plan/parse'
import { type Plan, SYSTEMS } from '@shared/plan/plan'
import { numberedNodes } from '@shared/plan/sections/nodes'
import { systemsFrom } from '../../engine/plans'
import { dataFolder } from '../../engine/processes/paths'
import { UpSession } from '../../engine/run/up'
import { locateSystem } from '../../engine/systems'
import { sweepAll } from '../../janitor/sweep'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { readPlan, setHelp } from '../plan-file'
import { trustHelp, trustSystemOf } from '../trust'
import { wholeNumber } from '../values'
import type { Verb } from '../verb'

const MOST_NODES = 9

export const up: Verb = {
  name: 'up',
  usage: '[--system etcd] [--nodes N] [--plan FILE [--set PATH=VALUE]] [--direct] [--keep DIR] [--trust]',
  summary: 'start a cluster without an experiment; it prints its addresses as JSON and runs until Ctrl-C',
  example: 'faultline up --nodes 3',
  choices: { system: SYSTEMS },
  help: [
    '  --system NAME        faultline (default) or etcd: the addresses are then those of real etcd members, for etcdctl and any client',
    '  --nodes N            number of nodes, 1 to 9 (default 5)',
    '  --plan FILE          use the `cluster` section of this plan; --nodes then replaces its nodes with N equal voters',
    setHelp,
    '  --direct             connect nodes and clients directly, without Toxiproxy',
    "  --keep DIR           store the nodes' data, the Prometheus files and any traces in DIR, and keep them",
    trustHelp,
    '',
    '`faultline handbook clusters` lists the HTTP requests that a cluster answers.',
  ].join('\n'),
  async run({ values, sets }) {
    if (sets.length > 0 && values.plan === undefined)
      throw new FaultlineError('usage', '--set changes a plan, and none is given.', 'Add --plan FILE.')
    const plan = typeof values.plan === 'string' ? readPlan(values.plan, sets).plan : defaultPlan(values.system)
    if (typeof values.plan === 'string' && values.system !== undefined && values.system !== plan.cluster.system)
      throw new FaultlineError(
        'usage',
        `The plan's system is ${plan.cluster.system}.`,
        'Leave out --system, or change `cluster.system` in the plan.',
      )
    await trustSystemOf(plan, values['trust'] === true)
    const system = await locateSystem(plan.cluster)
    const nodes =
      values.nodes === undefined
        ? plan.cluster.nodes
        : [
            ...numberedNodes(wholeNumber('--nodes', values.nodes, 1, MOST_NODES)),
            ...plan.cluster.nodes.filter(({ support }) => support),
          ]
    const data = dataFolder()
    await sweepAll(data.root)
    const session = new UpSession(
      data,
      plan,
      {
        system: system.create,
        nodes,
        raft: plan.cluster.raft,
        baseToxics:
          values.direct === true
            ? []
            : baseToxics({ ...plan, cluster: { ...plan.cluster, nodes }, timeline: [], monkey: null }),
        groups: groupNames(plan),
        direct: values.direct === true,
        reportEveryMs: plan.observe.everyMs,
      },
      typeof values.keep === 'string' ? resolve(values.keep) : null,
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
      for (const { what, detail } of left) process.stderr.write(`faultline: ${what}: ${detail ?? 'failed'}\n`)
    }
    if (session.failure) throw new FaultlineError('missing', session.failure)
    return EXIT.held
  },
}

/** A plan with all defaults. Its load is never sent, but every system accepts writes. */
function defaultPlan(system: string | boolean = 'faultline'): Plan {
  const { plan, problems } = parsePlan(
    `faultline: 1\ntitle: up\ncluster: { system: ${JSON.stringify(system)} }\nload: { mix: { put: 100 } }\n`,
    Infinity,
    systemsFrom(process.cwd()),
  )
  if (!plan) throw new FaultlineError('usage', `--system ${String(system)}: ${problems[0]?.message}`)
  return plan
}
