/** Writes a plan's timeline as a `Workflow` of Chaos Mesh: one branch for each fault, all in parallel. */
import { message } from '@shared/languages/message'
import { isText, type Text } from '@shared/languages/text'
import { inOrder } from '@shared/plan/expand'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import { formatDuration } from '@shared/yaml/units'
import { planDurationMs, faultTimes } from '@shared/plan/time/phases'
import { unfold } from '@shared/plan/time/unfold'
import { translate } from './chaos-mesh-faults'
import type { ChaosObject } from './chaos-mesh-objects'
import { finderScript, rightsOf, runScript } from './chaos-mesh-scripts'
import { activeMs, type Exported, headOf, type Note, type LastResult, unusedSections, yamlOf } from './exported'
import { ENTRY, FIND_LEADER, kubernetesName, partName, type TemplateNames, templateNames } from './names'
import type { Draw } from './pods'
import { FaultPods } from './service-pods'
import { type DeployedCluster, EXAMPLE_IMAGE, isDeployedCluster, type KubernetesTarget, LEADER_LABEL } from './target'

const say = message.exporting.chaosMesh

interface Template {
  name: string
  templateType: string
  deadline?: string
  [part: string]: unknown
}

/** Branches end later than planned: finding the leader and injecting a fault take some seconds. */
const SLACK_MS = 60_000
/** Chaos Mesh cuts a deadline to a whole second, so a fault loses up to one. A shorter one could miss its pods. */
const FAULT_MIN_MS = 2_000

export function chaosMeshWorkflow(plan: Plan, seed: number, target: KubernetesTarget, observed: LastResult): Exported {
  const notes: Note[] = []
  const branches: Template[][] = []
  const cluster = target.services.find(isDeployedCluster)
  const allNames = templateNames(unfold(plan, seed).map(({ id }) => id))
  for (const { spec, drawn } of inOrder(plan, seed)) {
    const names = allNames.get(spec.id)!
    const draw = { nodes: drawn.nodes, label: `faultline/${names.branch}` }
    const pods = new FaultPods(target, plan.cluster.nodes, spec.target, draw)
    const found = spec.when ? message.exporting.conditional(spec.when.text) : translate({ plan, spec, drawn, pods })
    if (isText(found)) notes.push({ what: spec.id, isLost: true, why: message.grammar.labelled(spec.fault, found) })
    else {
      for (const why of [...found.changed, ...roundings(spec, plan)]) notes.push({ what: spec.id, isLost: false, why })
      branches.push(branchOf(spec, found.objects, { plan, cluster, names, draw }))
    }
  }
  const types = branches.flat().map(({ templateType }) => templateType)
  const kinds = types.filter((type) => type.endsWith('Chaos'))
  const hasFinder = cluster !== undefined && types.includes('Task')
  notes.push(...unusedSections(plan, 'Chaos Mesh'), ...(hasFinder ? finderNotes(cluster, branches.length) : []))
  const withinMs = planDurationMs(plan) + SLACK_MS
  const name = kubernetesName(plan.title)
  const workflow = {
    apiVersion: 'chaos-mesh.org/v1alpha1',
    kind: 'Workflow',
    metadata: { name, namespace: target.namespace, annotations: annotationsOf(plan, observed) },
    spec: {
      entry: ENTRY,
      templates: [
        {
          name: ENTRY,
          templateType: 'Parallel',
          deadline: inSeconds(withinMs),
          children: branches.map(([branch]) => branch!.name),
        },
        ...branches.flat(),
      ],
    },
  }
  return {
    faults: branches.length,
    notes,
    files: {
      'workflow.yaml': `${headOf(plan, notes)}${USAGE}${yamlOf(workflow)}`,
      ...(hasFinder && { 'rights.yaml': rightsOf(name, target, cluster, plan.cluster.nodes) }),
      'run.sh': runScript(name, target, kinds, hasFinder, inSeconds(withinMs + SLACK_MS)),
    },
  }
}

const USAGE = `# To start it, wait for its end and save the journal: sh run.sh
# kubectl apply alone doesn't wait, grants no rights, and starts nothing a second time.
# To stop early and undo all faults: kubectl delete -f workflow.yaml
`

const lastsMs = (spec: FaultSpec, plan: Plan): number =>
  Math.max(FAULT_MIN_MS, Math.ceil(activeMs(spec, plan) / 1_000) * 1_000)

/** A restart has no duration of its own. */
function roundings(spec: FaultSpec, plan: Plan): Text[] {
  const [planned, exported] = [activeMs(spec, plan), lastsMs(spec, plan)].map(formatDuration)
  return planned === exported || spec.fault === 'restart' ? [] : [say.rounded(exported!, planned!)]
}

function finderNotes({ leader }: DeployedCluster, faults: number): Note[] {
  const whys = [
    ...('image' in leader && leader.image === EXAMPLE_IMAGE ? [say.exampleImage] : []),
    ...(faults > 1 ? [say.waitsForFinder] : []),
  ]
  return whys.map((why) => ({ what: 'leader', isLost: false, why }))
}

interface Branch {
  plan: Plan
  cluster: DeployedCluster | undefined
  names: TemplateNames
  draw: Draw
}

/** Waits until the fault is due, labels the pods if the fault needs roles, and injects it only if that succeeded. */
function branchOf(
  spec: FaultSpec,
  objects: readonly ChaosObject[],
  { plan, cluster, names, draw }: Branch,
): Template[] {
  const { atMs, untilMs } = faultTimes(spec, plan)
  const wait: Template[] = atMs === 0 ? [] : [{ name: names.wait, templateType: 'Suspend', deadline: inSeconds(atMs) }]
  const fault = faultTemplates(objects, names, inSeconds(lastsMs(spec, plan)))
  const selectsBy = (label: string): boolean => JSON.stringify(objects).includes(`"${label}"`)
  const finder: Template[] = []
  if (cluster && 'command' in cluster.leader && [LEADER_LABEL.key, draw.label].some(selectsBy)) {
    const { leader } = cluster
    const script = finderScript(leader.command, cluster, plan.cluster.nodes, selectsBy(draw.label) ? draw : null)
    // The task has no deadline of its own, which would also end the fault below it.
    finder.push({
      name: names.finder,
      templateType: 'Task',
      task: { container: { name: FIND_LEADER, image: leader.image, command: ['sh', '-c', script] } },
      conditionalBranches: [{ target: names.fault, expression: 'exitCode == 0' }],
    })
  }
  const children = [...wait, finder[0] ?? fault[0]!].map(({ name }) => name)
  const deadline = inSeconds(untilMs + SLACK_MS)
  return [{ name: names.branch, templateType: 'Serial', deadline, children }, ...wait, ...finder, ...fault]
}

/** A fault on several services or links has an object for each, and they run in parallel. */
function faultTemplates(objects: readonly ChaosObject[], names: TemplateNames, deadline: string): Template[] {
  const templateOf = ({ kind, spec }: ChaosObject, name: string): Template => ({
    name,
    templateType: kind,
    deadline,
    [`${kind.replace(/Chaos$/, '').toLowerCase()}Chaos`]: spec,
  })
  if (objects.length === 1) return [templateOf(objects[0]!, names.fault)]
  const parts = objects.map((object, index) => templateOf(object, partName(names, index)))
  return [{ name: names.fault, templateType: 'Parallel', children: parts.map(({ name }) => name) }, ...parts]
}

/** What the plan claims, and what was observed on the computer that exported it. */
function annotationsOf({ hypothesis }: Plan, observed: LastResult): Record<string, string> {
  return {
    ...(hypothesis ? { 'faultline/hypothesis': hypothesis } : {}),
    ...(observed === null ? {} : { 'faultline/observed': observed }),
  }
}

const inSeconds = (ms: number): string => `${Math.ceil(ms / 1000)}s`
