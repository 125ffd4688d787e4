/**
 * Files for other programs are checked with the code of these programs: all plans that ship, exported to each engine,
 * and the pipeline for GitHub. The first run compiles actionlint and Chaos Mesh's types.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { systemsFrom } from '../../src-main/applications/loading/read-system'
import { chaosMeshWorkflow } from '../../src-main/export/chaos-mesh'
import { chaosToolkitExperiment } from '../../src-main/export/chaos-toolkit'
import type { Exported } from '../../src-main/export/exported'
import { newProxyTarget, parseProxyTarget } from '../../src-main/export/proxy-target'
import { newKubernetesTarget, parseKubernetesTarget } from '../../src-main/export/target'
import { inRoot } from '../../src-main/setup/places.mjs'
import { MIXED_TARGET, planOnServices } from '../exports/services'
import { newFolder } from '../folder'
import { prepared, toolkitPrograms } from './chaos-toolkit'

const ACTIONLINT = 'github.com/rhysd/actionlint/cmd/actionlint@v1.7.12'
/** Without optimizations, the first compilation takes a third less. */
const FAST_BUILD = ['-gcflags=all=-N -l -dwarf=false', '-ldflags=-s -w']

setPriority(constants.priority.PRIORITY_LOW) // the compiler must not delay the requests of other tests
vi.setConfig({ testTimeout: 1_500_000 }) // at that priority, a busy machine leaves little time for the first compilation
vi.stubEnv('CGO_ENABLED', '0')
vi.stubEnv('GOGC', '400') // the compiler spends less time collecting garbage

const place = newFolder()

const systems = systemsFrom(inRoot('resources'))

const ODD = 'a\rb: 1\u2028c: 2\u0085d: 3\u2029\u001b[0m\u007f\u009f \ufffe 数据 😀'
/** Its ids are the same in Kubernetes, or those of other templates. */
const oddPlan = parsePlan(
  `faultline: 1
title: Odd
cluster: { nodes: 3 }
timeline:
${['a_1', 'A-1', 'a-1-2', 'a-1-fault', 'timeline', 'find-leader-1', '"1e3"', '"no"']
  .map((id, index) => `  - { id: ${id}, at: ${index}s, for: 500ms, fault: latency, latency: 5ms, target: follower }`)
  .join('\n')}
`,
  noDescriptions,
).plan!
oddPlan.title = ODD

const ON_SERVICES = [
  'http-error, status: 429, retryAfter: 2s, route: "POST /orders/:id", target: web->api',
  'latency, latency: 80ms, target: api',
  'latency, latency: 80ms, target: web, path: client',
  'bandwidth, rate: 10KB/s, target: api<->pay',
  'partition, mode: refuse, target: api<->pay',
  'partition, mode: drop, target: leader',
  'crash, target: web1',
  'restart, target: api',
  'cpu, share: 50%, target: web',
]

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
    const { plan } = parsePlan(readFileSync(planFile, 'utf8'), systems)
    const { faults, files } = exportPlan(plan!)
    if (faults === 0) return []
    const dir = mkdtempSync(join(place, 'plan-'))
    for (const [own, text] of Object.entries(files)) writeFileSync(join(dir, own), text)
    return [join(dir, file)]
  })
}

it('actionlint accepts the pipeline for GitHub, and the workflow of this repository', (context) => {
  const files = [inRoot('resources/ci/github.yml'), inRoot('.github/workflows/test.yml')]
  expect(prepared(context, 'go', ['run', ...FAST_BUILD, ACTIONLINT, ...files])).toMatchObject({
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
  const odd = join(place, 'odd.yaml')
  const target = newKubernetesTarget(oddPlan)
    .replace('namespace: staging', 'namespace: no')
    .replace('{ app: etcd }', '{ on: yes, y: 1_000, version: 1.10, mode: 0755, size: 1e3, day: 2026-03-04 }')
  const { files } = chaosMeshWorkflow(oddPlan, 1, parseKubernetesTarget(target, oddPlan).value!, ODD)
  writeFileSync(odd, files['workflow.yaml']!)
  const services = planOnServices(...ON_SERVICES)
  const onServices = [newKubernetesTarget(services), MIXED_TARGET].map((written, index) => {
    const exported = chaosMeshWorkflow(services, 1, parseKubernetesTarget(written, services).value!, null)
    expect(exported.faults).toBe(ON_SERVICES.length)
    const file = join(place, `services-${index}.yaml`)
    writeFileSync(file, exported.files['workflow.yaml']!)
    return file
  })
  expect(spawnSync(validator, [...workflows, odd, ...onServices], { encoding: 'utf8' })).toMatchObject({
    status: 0,
    stdout: '',
  })

  // With the replacement for controller-runtime, the validator still checks fields, the workflow and each fault.
  const valid = workflows.map((file) => readFileSync(file, 'utf8')).find((text) => / podChaos:\s+mode: one/.test(text))!
  for (const [part, mistake, said] of [
    [/( podChaos:\s+)mode: one/, '$1mood: one', 'unknown field "mood"'],
    [/^ {2}entry: .*/m, '  entry: nothing', 'can not find a template'],
    [/( podChaos:\s+)mode: one/, '$1mode: fixed', 'parse value field error'],
  ] as const) {
    const file = join(place, 'wrong.yaml')
    writeFileSync(file, valid.replace(part, mistake))
    expect(spawnSync(validator, [file], { encoding: 'utf8' })).toMatchObject({
      status: 1,
      stdout: expect.stringContaining(said),
    })
  }
})

it('the Chaos Toolkit accepts each exported experiment', (context) => {
  const programs = toolkitPrograms(context)
  const script = readFileSync(inRoot('resources/export/faults.py'), 'utf8')
  const experiments = exported('experiment.yaml', (plan) =>
    chaosToolkitExperiment(plan, plan.seed, parseProxyTarget(newProxyTarget(plan, null)).value!, script, 'HELD'),
  )
  expect(experiments.length).toBeGreaterThan(15)
  const checked = `import os, sys
from chaoslib.loader import load_experiment
from chaoslib.experiment import ensure_experiment_is_valid
for file in sys.argv[1:]:
    os.chdir(os.path.dirname(file))
    ensure_experiment_is_valid(load_experiment(file))`
  expect(() =>
    execFileSync(join(programs, 'python3'), ['-c', checked, ...experiments], { stdio: 'pipe' }),
  ).not.toThrow()
})

it.for([ODD, 'no', '1_000', '12:30', '=', '2026-03-04', ' a\nb '])(
  'Python reads the title %j as it is',
  (title, context) => {
    const target = parseProxyTarget(newProxyTarget(oddPlan, null)).value!
    const { files } = chaosToolkitExperiment({ ...oddPlan, title }, 1, target, '', null)
    const convert = 'import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin.buffer), sys.stdout)'
    const python = join(toolkitPrograms(context), 'python3')
    const experiment = JSON.parse(String(execFileSync(python, ['-c', convert], { input: files['experiment.yaml'] })))
    expect(experiment.title).toBe(title)
    expect(Object.keys(experiment)[0]).toBe('version')
  },
)
