/**
 * Files for other programs are checked with the code of these programs: all plans that ship, exported to each engine,
 * and the pipeline for GitHub. The first run compiles Chaos Mesh's types, which takes minutes.
 */
import { execFileSync, type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import { expect, it, type TestContext, vi } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import type { Systems } from '@shared/system/in-plan'
import { parseDescription } from '@shared/system/parse'
import { chaosMeshWorkflow } from '../../src-main/export/chaos-mesh'
import { chaosToolkitExperiment } from '../../src-main/export/chaos-toolkit'
import type { Exported } from '../../src-main/export/exported'
import { newProxyTarget, parseProxyTarget } from '../../src-main/export/proxy-target'
import { newKubernetesTarget, parseKubernetesTarget } from '../../src-main/export/target'
import { cacheFolder, inRoot } from '../../src-main/setup/places.mjs'
import { findOnPath } from '../../src-main/setup/run.mjs'
import { newFolder } from '../folder'

const ACTIONLINT = 'github.com/rhysd/actionlint/cmd/actionlint@v1.7.12'
const TOOLKIT = 'chaostoolkit==1.19.0'
/** Without optimizations, the first compilation takes a third less. */
const FAST_BUILD = ['-gcflags=all=-N -l -dwarf=false', '-ldflags=-s -w']

setPriority(constants.priority.PRIORITY_LOW) // the compiler must not delay the requests of other tests
vi.setConfig({ testTimeout: 900_000 })

const place = newFolder()

const systems: Systems = (name) => ({
  description: parseDescription(readFileSync(inRoot(`resources/systems/${name}.yaml`), 'utf8')).description!,
})

/** Exports all plans that ship and have a counterpart, and returns the paths. */
function exported(file: string, exportPlan: (plan: Plan) => Exported): string[] {
  const [plans, scenarios] = ['resources/plans', 'resources/scenarios'].map((folder) => inRoot(folder)) as [
    string,
    string,
  ]
  const planFiles = [
    ...readdirSync(plans).map((name) => join(plans, name)),
    ...readdirSync(scenarios)
      .filter((name) => /^\d/.test(name))
      .map((name) => join(scenarios, name, 'plan.yaml')),
  ]
  return planFiles.flatMap((planFile) => {
    const { plan } = parsePlan(readFileSync(planFile, 'utf8'), Infinity, systems)
    const { faults, files } = exportPlan(plan!)
    if (faults === 0) return []
    const dir = mkdtempSync(join(place, 'plan-'))
    for (const [own, text] of Object.entries(files)) writeFileSync(join(dir, own), text)
    return [join(dir, file)]
  })
}

/** Runs a command that may have to download something. Without a network, the test is skipped. */
function prepared(
  context: TestContext,
  command: string,
  words: readonly string[],
  cwd?: string,
): SpawnSyncReturns<string> {
  if (findOnPath(command) === null && !command.includes('/')) context.skip(`${command} is not installed`)
  const ended = spawnSync(command, words, { cwd, encoding: 'utf8' })
  if (/dial tcp|no such host|Temporary failure|Could not find a version/.test(ended.stderr))
    context.skip('the checking program can’t be downloaded')
  return ended
}

it('actionlint accepts the pipeline for GitHub', (context) => {
  expect(prepared(context, 'go', ['run', ...FAST_BUILD, ACTIONLINT, inRoot('resources/ci/github.yml')])).toMatchObject({
    status: 0,
    stdout: '',
  })
})

it('Chaos Mesh accepts each exported workflow', (context) => {
  const validator = join(place, 'validator')
  expect(prepared(context, 'go', ['build', ...FAST_BUILD, '-o', validator, '.'], inRoot('test/exports'))).toMatchObject(
    { status: 0 },
  )
  const workflows = exported('workflow.yaml', (plan) =>
    chaosMeshWorkflow(plan, plan.seed, parseKubernetesTarget(newKubernetesTarget(plan), plan).value!, 'HELD'),
  )
  expect(workflows.length).toBeGreaterThan(20)
  expect(spawnSync(validator, workflows, { encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' })
})

it('the Chaos Toolkit accepts each exported experiment', (context) => {
  const python = join(cacheFolder(), TOOLKIT)
  if (!existsSync(join(python, 'bin', 'chaos'))) {
    expect(prepared(context, 'python3', ['-m', 'venv', python])).toMatchObject({ status: 0 })
    expect(prepared(context, join(python, 'bin', 'pip'), ['install', '--quiet', TOOLKIT])).toMatchObject({ status: 0 })
  }
  const script = readFileSync(inRoot('resources/export/faults.py'), 'utf8')
  const experiments = exported('experiment.yaml', (plan) =>
    chaosToolkitExperiment(plan, plan.seed, parseProxyTarget(newProxyTarget(null)).value!, script, 'HELD'),
  )
  expect(experiments.length).toBeGreaterThan(15)
  const checked = `import os, sys
from chaoslib.loader import load_experiment
from chaoslib.experiment import ensure_experiment_is_valid
for file in sys.argv[1:]:
    os.chdir(os.path.dirname(file))
    ensure_experiment_is_valid(load_experiment(file))`
  expect(() =>
    execFileSync(join(python, 'bin', 'python3'), ['-c', checked, ...experiments], { stdio: 'pipe' }),
  ).not.toThrow()
})
