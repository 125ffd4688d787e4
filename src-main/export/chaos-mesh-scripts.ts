/**
 * What a Workflow of Chaos Mesh needs around it: the script that labels the leader, its rights, and the script that
 * runs it all. Names and labels need no escaping here, since `target.ts` accepts only the syntax of Kubernetes.
 */
import type { PlanNode } from '@shared/plan/plan'
import { membersOf, votersOf } from '@shared/plan/targets/outage'
import { followerNumber } from '@shared/plan/targets/roles'
import { yamlOf } from './exported'
import { type Draw, DRAWN } from './pods'
import { type DeployedCluster, type KubernetesTarget, LEADER_LABEL } from './target'

/**
 * Chaos Mesh can't select a leader, so this script labels its pod. Each fault runs it again, because the leader
 * changes. The leader's label is never removed: another fault may be about to select by it.
 *
 * @param command prints the name of the leader's pod
 * @param draw the followers to label too; null = none
 */
export function finderScript(
  command: string,
  { namespace, labels, pods }: DeployedCluster,
  nodes: readonly PlanNode[],
  draw: Draw | null,
): string {
  const all = Object.entries(labels).map(([key, value]) => `${key}=${value}`)
  const label = `kubectl -n ${namespace} label`
  const having = (key: string): string => `pods -l '${[...all, key].join(',')}'`
  const voters = votersOf(nodes).map((id) => pods[id])
  const lines = [
    'set -e',
    `leader=$(\n${command.trim()}\n)`,
    `${label} --overwrite pod "\${leader:?is empty}" ${LEADER_LABEL.key}=${LEADER_LABEL.value}`,
    `${label} ${having(LEADER_LABEL.key)} --field-selector "metadata.name!=$leader" ${LEADER_LABEL.key}-`,
    ...(draw === null
      ? []
      : [
          `set -- $(printf '%s\\n' ${voters.join(' ')} | grep -Fvx "$leader")`,
          `${label} ${having(draw.label)} ${draw.label}-`,
          `${label} pod ${draw.nodes.map((name) => `"$${followerNumber(name) + 1}"`).join(' ')} ${draw.label}=${DRAWN}`,
        ]),
  ]
  // Kubernetes turns $$ in a command into $.
  return lines.join('\n').replaceAll('$$', () => '$$$$')
}

/** The pod of a task always has the service account `default`: Chaos Mesh has no setting for it. */
export function rightsOf(
  workflow: string,
  target: KubernetesTarget,
  { namespace, pods }: DeployedCluster,
  nodes: readonly PlanNode[],
): string {
  const apiGroup = 'rbac.authorization.k8s.io'
  const head = (kind: string) => ({
    apiVersion: `${apiGroup}/v1`,
    kind,
    metadata: { name: `faultline-${workflow}`, namespace },
  })
  const onPods = { apiGroups: [''], resources: ['pods'] }
  const role = {
    ...head('Role'),
    rules: [
      { ...onPods, verbs: ['get', 'list'] },
      { ...onPods, verbs: ['patch'], resourceNames: membersOf(nodes).map((id) => pods[id]) },
    ],
  }
  const binding = {
    ...head('RoleBinding'),
    roleRef: { apiGroup, kind: 'Role', name: role.metadata.name },
    subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: target.namespace }],
  }
  return `# Lets the Workflow label the leader's pod. run.sh grants these rights, and takes them back at its end.
# Meanwhile, each pod of the namespace with the service account "default" may change the pods below.
${yamlOf(role)}---
${yamlOf(binding)}`
}

/** `run.sh` always waits for the removal of these, and for other kinds only if the Workflow has them. */
const ALWAYS_AWAITED = ['PodChaos', 'NetworkChaos', 'IOChaos', 'TimeChaos', 'StressChaos']

/**
 * @param kinds of the Workflow's faults
 * @param timeout how long to wait for the Workflow's end, such as `180s`
 */
export function runScript(
  workflow: string,
  { namespace }: KubernetesTarget,
  kinds: readonly string[],
  hasRights: boolean,
  timeout: string,
): string {
  const resources = [...new Set([...ALWAYS_AWAITED, ...kinds])].join(',').toLowerCase()
  return `#!/bin/sh
# Runs workflow.yaml to its end, and saves journal.json beside it. Ctrl-C undoes all faults.
set -eu
cd "$(dirname "$0")"
namespace=${namespace}
workflow=${workflow}
timeout=${timeout}
needs_rights=${hasRights}
has_rights=false
waiting=

remove() {
  kubectl -n "$namespace" delete workflows.chaos-mesh.org "$workflow" --ignore-not-found --cascade=foreground --timeout=60s
}

# The events are the only proof that a fault has hit a pod.
finish() {
  code=$?
  trap '' INT TERM HUP
  set +e
  [ -z "$waiting" ] || kill "$waiting" 2>/dev/null
  kubectl -n "$namespace" get workflownodes.chaos-mesh.org,events -o json >journal.json.part &&
    mv journal.json.part journal.json || code=1
  [ "$code" = 0 ] || remove
  if $has_rights; then kubectl delete -f rights.yaml; fi
  exit "$code"
}

# A Workflow runs only once, so one that has ended is removed.
earlier=$(kubectl get -f workflow.yaml --ignore-not-found -o 'jsonpath={.metadata.name}{.status.endTime}')
if [ "$earlier" = "$workflow" ]; then
  echo "The Workflow $workflow is still running. To stop it: kubectl delete -f workflow.yaml" >&2
  exit 1
fi
remove
trap finish EXIT
trap 'exit 130' INT TERM HUP
if $needs_rights; then
  if kubectl apply -f rights.yaml; then has_rights=true; else echo "An administrator has to apply rights.yaml." >&2; fi
fi
kubectl create -f workflow.yaml
kubectl wait -f workflow.yaml --for=condition=Accomplished --timeout="$timeout" &
waiting=$!
wait "$waiting"
waiting=

# Chaos Mesh undoes a fault after its step has ended.
kubectl -n "$namespace" wait ${resources} \\
  -l "chaos-mesh.org/workflow=$workflow" --for=delete --timeout=60s || echo "A fault may still be active." >&2
`
}
