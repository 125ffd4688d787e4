/** Writes a plan's timeline as a `Workflow` of Chaos Mesh: one branch for each fault, all in parallel. */
import { stringify } from 'yaml'
import { planDurationMs, faultTimes } from '@shared/plan/phases'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import { unfold } from '@shared/plan/unfold'
import { type ChaosObject, translate } from './chaos-mesh-faults'
import { type Exported, headOf, type Note, type Observed, unusedSections } from './exported'
import { Pods } from './pods'
import { EXAMPLE_IMAGE, type KubernetesTarget, LEADER_LABEL } from './target'

interface Template {
  name: string
  templateType: string
  deadline?: string
  [part: string]: unknown
}

/** Branches end later than planned: finding the leader and injecting a fault take some seconds. */
const SLACK_MS = 60_000
const FIND_LEADER = 'find-leader'
const FIND_WITHIN_MS = 30_000

export function chaosMeshWorkflow(plan: Plan, seed: number, target: KubernetesTarget, observed: Observed): Exported {
  const pods = new Pods(target, plan.cluster.nodes)
  const notes: Note[] = []
  const branches: Template[][] = []
  for (const spec of unfold(plan, seed)) {
    const found = spec.when ? `it waits for a condition (${spec.when.text})` : translate(spec, pods, target)
    if (typeof found === 'string') notes.push({ what: spec.id, isLost: true, why: `${spec.fault}: ${found}` })
    else {
      for (const why of found.changed) notes.push({ what: spec.id, isLost: false, why })
      branches.push(branchOf(spec, found, plan, target))
    }
  }
  notes.push(...unusedSections(plan, 'Chaos Mesh'))
  const totalMs = planDurationMs(plan)
  const needsLeader = branches.some((branch) =>
    branch.some(({ children }) => (children as string[] | undefined)?.includes(FIND_LEADER)),
  )
  if (needsLeader && 'image' in target.leader && target.leader.image === EXAMPLE_IMAGE) {
    notes.push({
      what: 'leader',
      isLost: false,
      why: 'its image in target.yaml is only an example: write one that has kubectl and the programs of the command',
    })
  }
  const workflow = {
    apiVersion: 'chaos-mesh.org/v1alpha1',
    kind: 'Workflow',
    metadata: { name: nameOf(plan.title), namespace: target.namespace, annotations: annotationsOf(plan, observed) },
    spec: {
      entry: 'timeline',
      templates: [
        {
          name: 'timeline',
          templateType: 'Parallel',
          deadline: inSeconds(totalMs + SLACK_MS),
          children: branches.map(([branch]) => branch!.name),
        },
        ...branches.flat(),
        ...(needsLeader ? [leaderFinder(target)] : []),
      ],
    },
  }
  const undo = 'To stop early and undo all faults: kubectl delete -f workflow.yaml'
  return {
    faults: branches.length,
    notes,
    files: { 'workflow.yaml': `${headOf(plan, notes, undo)}${stringify(workflow, { lineWidth: 0 })}` },
  }
}

/** Waits until the fault is due, finds the leader if the fault needs it, and injects the fault. */
function branchOf(
  spec: FaultSpec,
  { kind, spec: chaos }: ChaosObject,
  plan: Plan,
  target: KubernetesTarget,
): Template[] {
  const { atMs, untilMs } = faultTimes(spec, plan)
  const name = nameOf(spec.id)
  const wait: Template[] =
    atMs === 0 ? [] : [{ name: `${name}-wait`, templateType: 'Suspend', deadline: inSeconds(atMs) }]
  const finds = 'command' in target.leader && JSON.stringify(chaos).includes(LEADER_LABEL.key) ? [FIND_LEADER] : []
  const fault: Template = {
    name: faultTemplate(spec.id),
    templateType: kind,
    deadline: inSeconds(untilMs - atMs),
    [kind === 'IOChaos' ? 'ioChaos' : `${kind[0]!.toLowerCase()}${kind.slice(1)}`]: chaos,
  }
  const children = [...wait.map((one) => one.name), ...finds, fault.name]
  return [{ name, templateType: 'Serial', deadline: inSeconds(untilMs + SLACK_MS), children }, ...wait, fault]
}

/** Chaos Mesh can't select a leader, so this labels its pod. Each fault runs it again, because the leader changes. */
function leaderFinder({ leader, namespace, labels }: KubernetesTarget): Template {
  const { command, image } = leader as { command: string; image: string }
  const all = Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',')
  const script = [
    'set -e',
    `kubectl -n ${namespace} label pods -l '${all}' ${LEADER_LABEL.key}-`,
    `leader=$(${command.trim()})`,
    `kubectl -n ${namespace} label pod "$leader" ${LEADER_LABEL.key}=${LEADER_LABEL.value}`,
  ]
  return {
    name: FIND_LEADER,
    templateType: 'Task',
    deadline: inSeconds(FIND_WITHIN_MS),
    task: { container: { name: FIND_LEADER, image, command: ['sh', '-c', script.join('\n')] } },
  }
}

/** What the plan claims, and what was observed on the computer that exported it. */
function annotationsOf({ hypothesis }: Plan, observed: Observed): Record<string, string> {
  return {
    ...(hypothesis ? { 'faultline/hypothesis': hypothesis } : {}),
    ...(observed === null ? {} : { 'faultline/observed': observed }),
  }
}

const inSeconds = (ms: number): string => `${ms / 1000}s`

/** The name of the template that injects a fault. */
export const faultTemplate = (id: string): string => `${nameOf(id)}-fault`

/** A name as Kubernetes accepts it (DNS-1123). */
const nameOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 50)
    .replace(/^-+|-+$/g, '') || 'plan'
