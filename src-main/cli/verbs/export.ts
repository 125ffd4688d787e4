import { existsSync, readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import type { Plan } from '@shared/plan/plan'
import type { Opened } from '@shared/yaml/format'
import { shellWord } from '@shared/result/words/shell'
import { descriptionFor } from '@shared/descriptions/in-plan'
import { Archive } from '../../run/archive/archive'
import { observedIn } from '../../export/elsewhere/observed'
import { systemsFrom } from '../../applications/loading/read-system'
import { dataFolder, resourcePath } from '../../lab/processes/paths'
import { chaosMeshWorkflow } from '../../export/chaos-mesh'
import { chaosToolkitExperiment } from '../../export/chaos-toolkit'
import { type Exported, noteLines, type LastResult } from '../../export/exported'
import { newProxyTarget, parseProxyTarget, type UpLine } from '../../export/proxy-target'
import { newKubernetesTarget, parseKubernetesTarget } from '../../export/target'
import { createFile, requireOutput, writeFiles } from '../../files/write'
import { optional, required } from '../options'
import { BadPlan } from '../output'
import { planArgument, planOptions, readPlan, readFileOrStdin, seedFor } from '../plan-file'
import { choice, path, text as anyText, usageError } from '../values'
import { verb } from '../verb'

const engines = ['chaos-mesh', 'chaos-toolkit'] as const
const TARGET = 'target.yaml'

const help = texts.help.verbs.export
const say = texts.commands.export

export const exportPlan = verb({
  example: 'faultline export leader-crash --to chaos-mesh --out staging',
  argument: planArgument,
  options: {
    to: required(choice('ENGINE', engines), help.to),
    out: optional(path('DIR'), help.out(TARGET)),
    cluster: optional(anyText('FILE'), help.cluster),
    ...planOptions,
  },
  async run({ argument: file, options, out }) {
    const { to: engine, cluster } = options
    const { text, plan } = readPlan(file, options.set, options.variant)
    expectKnownLinks(plan)
    const seed = seedFor(plan, options.seed)
    const dir = options.out ?? resolve(engine)
    const isNew = !existsSync(join(dir, TARGET))
    const observed = await observedHere(text)
    const { faults, notes, files } = exported(engine, plan, seed, observed, dir, cluster)
    for (const line of noteLines(notes)) out.line(translated(line))
    if (faults === 0) throw usageError(message.commands.export.nothing)
    if (observed === null) {
      const variant = options.variant === undefined ? [] : ['--variant', options.variant]
      const words = [file, ...options.set.flatMap((value) => ['--set', value]), ...variant]
      out.line(say.noResult(words.map((word) => shellWord(word)).join(' ')))
    }
    requireOutput(dir, 'export', Object.keys(files))
    writeFiles(dir, 'export', files)
    const lost = notes.filter(({ what, isLost }) => isLost && !['load', 'expect', 'guards'].includes(what))
    out.line(say.written(faults, faults + lost.length, dir, Object.keys(files)))
    if (isNew && cluster === undefined) out.line(say.next(join(dir, TARGET)))
    out.document({
      dir,
      files: Object.keys(files),
      faults,
      notes: notes.map(({ what, isLost, why }) => ({ what, exported: !isLost, why })),
    })
  },
})

function exported(
  engine: (typeof engines)[number],
  plan: Plan,
  seed: number,
  observed: LastResult,
  dir: string,
  cluster: string | undefined,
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
    () => newProxyTarget(plan, cluster === undefined ? null : upLine(cluster)),
    parseProxyTarget,
    cluster !== undefined,
  )
  return chaosToolkitExperiment(plan, seed, target, readFileSync(resourcePath('export', 'faults.py'), 'utf8'), observed)
}

/** The links of a compose project are only assumed before its survey, and an export starts nothing to find them. */
function expectKnownLinks(plan: Plan): void {
  if (descriptionFor(plan, systemsFrom('.'))?.compose?.isSurveyed !== false) return
  const { notExported, tryFirst } = message.composed
  throw usageError(notExported, tryFirst(shellWord(relative('.', plan.cluster.described!.reference))))
}

/** Returns what runs of this plan have shown on this computer. */
async function observedHere(text: string): Promise<LastResult> {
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
  const { value, problems } = parse(readFileOrStdin(file))
  if (value === null) throw new BadPlan(file, problems, 'target')
  return value
}

function upLine(file: string): UpLine {
  try {
    const line = JSON.parse(readFileOrStdin(file, 'cluster')) as UpLine
    if (Array.isArray(line?.nodes) && typeof line.toxiproxy === 'string') return line
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
  }
  throw usageError(message.commands.export.notUpLine(file), message.commands.export.startCluster)
}
