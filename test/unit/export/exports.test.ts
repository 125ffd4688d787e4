/** Exports of plans to other engines. `integration/exports` checks the same files with the engines' own code. */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { expand } from '@shared/plan/expand'
import type { Plan } from '@shared/plan/plan'
import { parseTemplate } from '@shared/plan/variants/set'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { chaosMeshWorkflow } from '../../../src-main/export/chaos-mesh'
import { chaosToolkitExperiment } from '../../../src-main/export/chaos-toolkit'
import { noteLines } from '../../../src-main/export/exported'
import { newProxyTarget, parseProxyTarget } from '../../../src-main/export/proxy-target'
import { newKubernetesTarget, parseKubernetesTarget } from '../../../src-main/export/target'

const planOf = (text: string): Plan => {
  const { plan, problems } = parseTemplate(text, noDescriptions)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return plan!
}
const withTimeline = (timeline: string): Plan =>
  planOf(
    `faultline: 1\ntitle: T\ncluster: { nodes: [{ id: n1, zone: a }, { id: n2, zone: a }, { id: n3, zone: b }] }\nblastRadius: { nodes: 2, allowQuorumLoss: true }\ntimeline:\n${timeline}`,
  )
const workflowOf = (plan: Plan) =>
  chaosMeshWorkflow(plan, 1, parseKubernetesTarget(newKubernetesTarget(plan), plan).value!, 'HELD')
const experimentOf = (plan: Plan) =>
  chaosToolkitExperiment(plan, 1, parseProxyTarget(newProxyTarget(plan, null)).value!, '', null)

interface Template {
  name: string
  deadline: string
  children?: string[]
  [chaos: string]: unknown
}
const templatesOf = (plan: Plan): Map<string, Template> =>
  new Map((parse(workflowOf(plan).files['workflow.yaml']!).spec.templates as Template[]).map((one) => [one.name, one]))

describe('an export to Chaos Mesh', () => {
  it('waits as long as the plan, finds the leader, and then injects the fault for its duration', () => {
    const plan = withTimeline('  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: leader }')
    const templates = templatesOf(plan)
    expect(templates.get('crash-1')!.children).toEqual(['crash-1-wait', 'find-leader-1'])
    expect(templates.get('find-leader-1')!['conditionalBranches']).toEqual([
      { target: 'crash-1-fault', expression: 'exitCode == 0' },
    ])
    expect(templates.get('crash-1-wait')!.deadline).toBe(`${expand(plan, 1).schedule[0]!.at_ms! / 1000}s`)
    expect(templates.get('crash-1-fault')).toMatchObject({
      deadline: '5s',
      podChaos: {
        mode: 'one',
        selector: { namespaces: ['staging'], labelSelectors: { app: 'etcd', 'faultline-role': 'leader' } },
      },
    })
  })

  it.each([
    [
      'latency, latency: 80ms, jitter: 5ms',
      'n1->n2',
      {
        direction: 'to',
        selector: { pods: { staging: ['etcd-0'] } },
        target: { selector: { pods: { staging: ['etcd-1'] } } },
        delay: { latency: '80ms', jitter: '5ms' },
      },
    ],
    [
      'partition, mode: stall',
      'zone(b)',
      {
        direction: 'both',
        selector: { pods: { staging: ['etcd-2'] } },
        target: { selector: { pods: { staging: ['etcd-0', 'etcd-1'] } } },
        action: 'partition',
      },
    ],
    [
      'partition, mode: refuse',
      'zone(a)->zone(b)',
      {
        direction: 'to',
        selector: { pods: { staging: ['etcd-0', 'etcd-1'] } },
        target: { selector: { pods: { staging: ['etcd-2'] } } },
        partitionBehavior: 'reject',
      },
    ],
    [
      'bandwidth, rate: 100KB/s',
      '1 of followers',
      {
        selector: { labelSelectors: { 'faultline/f': 'drawn' } },
        target: { selector: { expressionSelectors: [{ key: 'faultline/f', operator: 'NotIn', values: ['drawn'] }] } },
        bandwidth: { rate: '100kbps' },
      },
    ],
  ])('translates %s on %s', (fault, target, chaos) => {
    expect(
      templatesOf(withTimeline(`  - { id: f, at: 1s, for: 1s, fault: ${fault}, target: "${target}" }`)).get('f-fault')![
        'networkChaos'
      ],
    ).toMatchObject(chaos)
  })

  it('lists what it leaves out first, at the top of the file', () => {
    const { notes, files } = workflowOf(
      withTimeline(
        '  - { id: crash-1, at: 1s, for: 2s, fault: crash, target: leader }\n  - { id: pause-1, at: 3s, for: 1s, fault: pause, target: n1 }',
      ),
    )
    expect(noteLines(notes)).toEqual([
      'not exported: pause-1: pause: Chaos Mesh has no such fault',
      'not exported: load: Chaos Mesh sends no load and judges nothing',
      expect.stringMatching(/^differs: crash-1: .* SIGTERM, not SIGKILL.* no election is measured/),
      expect.stringMatching(/^differs: leader: its image in target.yaml is only an example/),
    ])
    expect(files['workflow.yaml']).toMatch(/^# T, exported by Faultline\n# not exported: pause-1/)
  })

  const entry = (fault: string, times = 'at: 1s, for: 2s'): Plan =>
    withTimeline(`  - { id: f, ${times}, fault: ${fault} }`)

  it('lets Chaos Mesh draw a follower that crashes', () => {
    expect(templatesOf(entry('crash, target: 1 of followers')).get('f-fault')!['podChaos']).toMatchObject({
      mode: 'fixed',
      value: '1',
      selector: { expressionSelectors: [{ key: 'faultline-role', operator: 'NotIn', values: ['leader'] }] },
    })
  })

  it.each(['any', '1 of zone(a)'])(
    'names the pod that a run draws for %s, and only the others as its peers',
    (target) => {
      const plan = entry(`latency, latency: 9ms, target: "${target}"`)
      const drawn = `etcd-${Number(expand(plan, 1).schedule[0]!.target[1]) - 1}`
      expect(templatesOf(plan).get('f-fault')!['networkChaos']).toMatchObject({
        selector: { pods: { staging: [drawn] } },
        target: { selector: { pods: { staging: ['etcd-0', 'etcd-1', 'etcd-2'].filter((pod) => pod !== drawn) } } },
      })
    },
  )

  it('says that a drawn follower loses a direction if no task can label it', () => {
    const plan = entry('latency, latency: 9ms, target: follower')
    const written = newKubernetesTarget(plan).replace(/^leader:[^]*/m, 'leader: { labels: { app: etcd, role: a } }')
    const { notes, files } = chaosMeshWorkflow(plan, 1, parseKubernetesTarget(written, plan).value!, null)
    expect(noteLines(notes)).toContainEqual(expect.stringMatching(/^differs: f: .* one direction only/))
    expect(Object.keys(files)).toEqual(['workflow.yaml', 'run.sh'])
    expect(files['workflow.yaml']).not.toContain('key: app') // no pod would be a follower
  })

  it('leaves out a link to a numbered follower', () => {
    expect(workflowOf(entry('latency, latency: 9ms, target: "leader->follower#2"')).faults).toBe(0)
  })

  it.each([
    ['for: 500ms', '2s', 'it lasts up to 2s instead of 500ms'],
    ['for: 2.5s', '3s', 'it lasts up to 3s instead of 2500ms'],
    ['for: 9s, restart: 4s', '4s', null],
  ])('gives a crash with %s the deadline %s', (times, deadline, note) => {
    const plan = entry('crash, target: n1', `at: 1s, ${times}`)
    expect(templatesOf(plan).get('f-fault')!.deadline).toBe(deadline)
    expect(workflowOf(plan).files['workflow.yaml']!.match(/it lasts [^,]*/)?.[0] ?? null).toBe(note)
  })

  it("grants the task's service account the right to change the cluster's pods, and no others", () => {
    const rights = workflowOf(entry('crash, target: leader')).files['rights.yaml']!
    const [role, binding] = parseAllDocuments(rights).map((document) => document.toJS())
    expect(role.rules).toMatchObject([
      { verbs: ['get', 'list'] },
      { verbs: ['patch'], resourceNames: ['etcd-0', 'etcd-1', 'etcd-2'] },
    ])
    expect(binding).toMatchObject({
      roleRef: { name: role.metadata.name },
      subjects: [{ name: 'default', namespace: 'staging' }],
    })
  })

  it.each([
    ['{ app: }', 'needs exactly one value'],
    ['{ app: [a, b] }', 'needs exactly one value'],
    ['{ app: { a: b } }', 'needs exactly one value'],
    [`{ app: "a' $(id)" }`, 'is not valid in a label'],
    ['{ app: "a,b" }', 'is not valid in a label'],
    [`{ app: ${'a'.repeat(64)} }`, 'is not valid in a label'],
    ['{ "a b": c }', 'is not valid in a label'],
    ['{ a/b/c: d }', 'is not valid in a label'],
    ['{ app.kubernetes.io/name: Etcd_3.6, empty: "" }', null],
  ])('checks the labels %s', (labels, problem) => {
    const plan = withTimeline('')
    const { problems } = parseKubernetesTarget(
      newKubernetesTarget(plan).replace('{ app: etcd }', () => labels),
      plan,
    )
    expect(problems).toMatchObject(problem ? [{ line: 4, message: expect.stringContaining(problem) }] : [])
  })

  it('writes labels that YAML 1.1 reads as texts', () => {
    const plan = entry('crash, target: leader')
    const written = newKubernetesTarget(plan).replace('{ app: etcd }', '{ on: yes, version: 1.10, count: 1_0 }')
    const { files } = chaosMeshWorkflow(plan, 1, parseKubernetesTarget(written, plan).value!, null)
    const { templates } = parse(files['workflow.yaml']!, { version: '1.1' }).spec
    expect(templates.at(-1).podChaos.selector.labelSelectors).toMatchObject({
      on: 'yes',
      version: '1.10',
      count: '1_0',
    })
  })

  it('explains errors in the target with their position', () => {
    const plan = withTimeline('')
    const { problems } = parseKubernetesTarget(
      newKubernetesTarget(plan)
        .replace('namespace: staging', 'namespace: Staging!')
        .replace('n3: etcd-2', 'n4: etcd-2'),
      plan,
    )
    expect(problems.map(({ line, path, suggestion }) => [line, path, suggestion])).toEqual([
      [3, 'namespace', null],
      [5, 'pods.n4', 'n3'],
    ])
  })
})

it('a pod stands for one node', () => {
  const plan = withTimeline('  - { id: crash-1, at: 1s, for: 1s, fault: crash, target: n3 }')
  const problemsOf = (from: string, to: string): string[] =>
    parseKubernetesTarget(newKubernetesTarget(plan).replace(from, to), plan).problems.map(
      ({ message, suggestion }) => `${message} (${suggestion})`,
    )
  expect(problemsOf('n3: etcd-2', 'n3: etcd-0')).toEqual(['etcd-0 already stands for n1 (null)'])
  expect(problemsOf(', n3: etcd-2', '')).toEqual([expect.stringMatching(/^n3 is missing: .* \(n3: etcd-2\)$/)])
})

describe('an export to the Chaos Toolkit', () => {
  it('makes the same calls as a run, at the same times', () => {
    const plan = withTimeline('  - { id: cut-1, at: 2s, for: 5s, fault: partition, mode: drop, target: leader }')
    const [fault] = expand(plan, 1).schedule
    const { files } = experimentOf(plan)
    const { method } = parse(files['experiment.yaml']!) as {
      method: { provider: { arguments: string[] }; pauses: { before: number } }[]
    }
    expect(method.map(({ provider, pauses }) => [provider.arguments.slice(1).join(' '), pauses.before])).toEqual([
      ['begin cut-1 0', fault!.at_ms! / 1000],
      ['end cut-1', 5],
    ])
    expect(JSON.parse(files['faults.json']!)).toMatchObject({
      nodes: ['n1', 'n2', 'n3'],
      faults: { 'cut-1': { needsLeader: true, steps: [{ calls: fault!.calls }], undo: fault!.undo } },
    })
  })

  it('lets the Toolkit wait while a node is down, so that later actions keep their times', () => {
    const { files } = experimentOf(withTimeline('  - { id: f, at: 0s, for: 5s, fault: restart, down: 2s, target: n1 }'))
    const { method } = parse(files['experiment.yaml']!) as { method: { pauses: { before: number } }[] }
    expect(method.slice(1).map(({ pauses }) => pauses.before)).toEqual([2, 3])
  })

  it('says that delays do not add up, and leaves out a role in a zone', () => {
    const { notes } = experimentOf(
      withTimeline(`  - { id: a, at: 0s, for: 5s, fault: latency, latency: 9ms, target: n1 }
  - { id: b, at: 4s, for: 2s, fault: latency, latency: 9ms, target: n1 }
  - { id: c, at: 7s, for: 2s, fault: latency, latency: 9ms, target: n1 }
  - { id: d, at: 9s, for: 2s, fault: pause, target: "1 of (followers and zone(a))" }`),
    )
    expect(notes.map(({ what, isLost }) => [what, isLost])).toEqual([
      ['d', true],
      ['a', false],
      ['b', false],
      ['load', true],
    ])
  })
})

it('exports every plan that ships, or says why a fault is missing', () => {
  for (const file of [
    ...readdirSync('resources/plans').map((name) => `resources/plans/${name}`),
    ...readdirSync('resources/scenarios')
      .filter((name) => /^\d/.test(name))
      .map((name) => `resources/scenarios/${name}/plan.yaml`),
  ]) {
    const { plan } = parseTemplate(readFileSync(file, 'utf8'), noDescriptions)
    for (const { faults, notes } of plan ? [workflowOf(plan), experimentOf(plan)] : []) {
      const missing = new Set(notes.filter(({ isLost }) => isLost).map(({ what }) => what))
      expect(faults + expand(plan!, 1).schedule.filter(({ id }) => missing.has(id)).length, file).toBe(
        expand(plan!, 1).schedule.length,
      )
    }
  }
})

it.each([workflowOf, experimentOf])('a power cut is not exported as a crash (%#)', (exported) => {
  const { notes } = exported(withTimeline('  - { id: cut-1, at: 1s, for: 2s, fault: power-cut, target: n1 }'))
  expect(noteLines(notes)).toContainEqual(expect.stringMatching(/^not exported: cut-1: .*only Faultline can discard/))
})

it.each([
  ['up', 'not on the requests as stream: up does'],
  ['both', 'only on the answers'],
])("a delay on a cluster's client path with stream: %s says that it acts on the answers", (stream, note) => {
  const { faults, notes } = workflowOf(
    planOf(`faultline: 1
title: Slow clients
cluster: { nodes: 3 }
load: { rate: 20/s }
phases: { warmup: 1s, baseline: 4s, faults: 4s, recovery: 9s }
timeline: [{ id: slow, at: 0s, for: 3s, fault: latency, latency: 80ms, path: client, stream: ${stream}, target: n1 }]
`),
  )
  expect([faults, noteLines(notes).join()]).toEqual([1, expect.stringContaining(note)])
})
