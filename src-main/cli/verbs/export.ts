import { existsSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import type { Opened } from '@shared/plan/format'
import type { Plan } from '@shared/plan/plan'
import { Archive } from '../../engine/archive'
import { observedIn } from '../../engine/elsewhere/observed'
import { dataFolder, resourcePath } from '../../engine/processes/paths'
import { chaosMeshWorkflow } from '../../export/chaos-mesh'
import { chaosToolkitExperiment } from '../../export/chaos-toolkit'
import { type Exported, noteLines, type Observed } from '../../export/exported'
import { newProxyTarget, parseProxyTarget, type UpLine } from '../../export/proxy-target'
import { newKubernetesTarget, parseKubernetesTarget } from '../../export/target'
import { createFile, requireOutput, writeFiles } from '../../output/write'
import { BadPlan } from '../output'
import { readPlan, readText, seedFor, setHelp } from '../plan-file'
import { oneOf, required } from '../values'
import type { Verb, VerbArguments } from '../verb'

const engines = ['chaos-mesh', 'chaos-toolkit'] as const
const TARGET = 'target.yaml'

export const exportPlan: Verb = {
  name: 'export',
  usage: `PLAN --to ${engines.join('|')} [--out DIR]`,
  summary: 'write a plan as an experiment for Kubernetes or the Chaos Toolkit',
  example: 'faultline export leader-crash --to chaos-mesh --out staging',
  words: [1, 1],
  accepts: ['plan'],
  choices: { to: engines },
  help: [
    '  --to ENGINE          chaos-mesh: a Workflow for Kubernetes; chaos-toolkit: an experiment for links that pass Toxiproxy',
    `  --out DIR            folder for the files (default: the name of the engine). Its ${TARGET} says where the faults act, and is kept`,
    '  --cluster FILE       the line that `faultline up` printed, to act on that cluster (chaos-toolkit)',
    setHelp,
    '  --variant NAME       export the plan with the values of this variant',
    "  --seed N             export with this seed instead of the plan's",
  ].join('\n'),
  async run({ positionals, values, sets, out }) {
    const engine = oneOf(engines, required(values, 'to', `Valid values: ${engines.join(', ')}.`), 'engine')
    const { text, plan } = readPlan(positionals[0]!, sets, values.variant)
    const seed = seedFor(plan, values.seed)
    const dir = resolve(String(values.out ?? engine))
    const isNew = !existsSync(join(dir, TARGET))
    const observed = await observedHere(text)
    if (observed === null)
      out.line(
        `This plan has not run here, so the export lacks a result. To add it: faultline run ${positionals[0]!} --repeat 5, then export again.`,
      )
    const { faults, notes, files } = exported(engine, plan, seed, observed, dir, values)
    for (const line of noteLines(notes)) out.line(line)
    if (faults === 0)
      throw new FaultlineError('usage', 'Nothing can be exported: no fault of this plan has a counterpart.')
    requireOutput(dir, 'export', Object.keys(files))
    writeFiles(dir, 'export', files)
    out.line(
      `${faults} of ${faults + notes.filter(({ what, isLost }) => isLost && !['load', 'expect', 'guards'].includes(what)).length} faults in ${dir}: ${Object.keys(files).join(', ')}`,
    )
    if (isNew && values.cluster === undefined) out.line(`Next: fill in ${join(dir, TARGET)}, and export again.`)
    out.document({
      dir,
      files: Object.keys(files),
      faults,
      notes: notes.map(({ what, isLost, why }) => ({ what, exported: !isLost, why })),
    })
  },
}

function exported(
  engine: (typeof engines)[number],
  plan: Plan,
  seed: number,
  observed: Observed,
  dir: string,
  { cluster }: VerbArguments['values'],
): Exported {
  if (engine === 'chaos-mesh') {
    const target = targetIn(
      dir,
      () => newKubernetesTarget(plan),
      (text) => parseKubernetesTarget(text, plan),
    )
    return chaosMeshWorkflow(plan, seed, target, observed)
  }
  const target = targetIn(
    dir,
    () => newProxyTarget(cluster === undefined ? null : upLine(String(cluster)), plan.cluster.system === 'faultline'),
    parseProxyTarget,
    cluster !== undefined,
  )
  return chaosToolkitExperiment(plan, seed, target, readFileSync(resourcePath('export', 'faults.py'), 'utf8'), observed)
}

/** Returns what runs of this plan have shown on this computer. */
async function observedHere(text: string): Promise<Observed> {
  const data = dataFolder()
  if (!existsSync(data.database)) return null
  using archive = Archive.openOnly(data)
  return await observedIn(archive, text)
}

/** Reads the target, or writes the first one. */
function targetIn<T>(dir: string, first: () => string, parse: (text: string) => Opened<T>, isReplaced = false): T {
  const file = join(dir, TARGET)
  if (isReplaced) {
    const text = first()
    requireOutput(dir, 'export', [TARGET])
    writeFiles(dir, 'export', { [TARGET]: text })
  } else if (!existsSync(file)) createFile(file, first(), 'export')
  const { value, problems } = parse(readText(file))
  if (value === null) throw new BadPlan(file, problems, 'The target')
  return value
}

function upLine(file: string): UpLine {
  try {
    const line = JSON.parse(readText(file, 'cluster')) as UpLine
    if (Array.isArray(line?.nodes) && typeof line.toxiproxy === 'string') return line
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
  }
  throw new FaultlineError(
    'usage',
    `${file} is not the line that \`faultline up\` prints.`,
    'Start a cluster with `faultline up > cluster.json`, without --direct.',
  )
}
