/**
 * The file `target.yaml` beside an export. It says where the faults act: which pod stands for a node, or where
 * Toxiproxy listens.
 * It is written once, with values to replace, and read again by every later export to the same folder.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { text } from '@shared/plan/field'
import { type Format, missing, type Opened, readFormat } from '@shared/plan/format'
import type { PlanMap } from '@shared/plan/map'
import type { Plan } from '@shared/plan/plan'
import { writtenText } from '@shared/plan/source'

const say = message.exporting.target

export interface KubernetesTarget {
  namespace: string
  /** labels that all pods of the cluster have */
  labels: Record<string, string>
  /** the pod of each node */
  pods: Record<string, string>
  /** the container that runs the node; null = the first one */
  container: string | null
  /** where the volume with the data is mounted; null = faults of the disk can't be exported */
  data: string | null
  leader: LeaderTarget
}

/** Either something labels the pod that leads, or a command finds it. */
export type LeaderTarget = { labels: Record<string, string> } | { command: string; image: string }

export const LEADER_LABEL = { key: 'faultline-role', value: 'leader' }

/** @param keys those besides the version */
export const targetFormat = (...keys: string[]): Format => ({
  key: 'target',
  version: 1,
  what: say.what,
  kind: 'target',
  keys: ['target', ...keys],
  bytesMax: 64 * 1024,
})

const name = (help: Message) =>
  text({
    help,
    maxLength: 253,
    pattern: /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/,
    like: say.nameLike,
  })
const shortName = (help: Message) =>
  text({
    help,
    maxLength: 63,
    pattern: /^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/,
    like: say.nameLike,
  })
const path = text({
  help: say.data,
  maxLength: 500,
  pattern: /^\//,
  like: say.pathLike,
})
const command = text({ help: say.leaderCommand, maxLength: 2_000 })
const image = text({
  help: say.image,
  maxLength: 500,
  pattern: /^[A-Za-z0-9][\w./:@-]*$/,
  like: say.imageLike,
})

/** The syntax of labels in Kubernetes. A value may be empty, and a key may begin with a domain. */
const LABEL_VALUE = /^(?:[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?)?$/
const LABEL_KEY = /^(?:(?=[^/]{1,253}\/)[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?\/)?[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?$/

export function parseKubernetesTarget(written: string, { cluster }: Pick<Plan, 'cluster'>): Opened<KubernetesTarget> {
  return readFormat(written, targetFormat('namespace', 'labels', 'pods', 'container', 'data', 'leader'), (root) => {
    const pods = root.map('pods', { known: cluster.nodes.map(({ id }) => id) })
    cluster.nodes.forEach(({ id }, index) => {
      if (!pods.has(id)) missing(pods, id, say.podOfNode, `${id}: etcd-${index}`)
      const [pod, other] = [
        writtenText(pods.node(id)),
        cluster.nodes.slice(0, index).find((one) => writtenText(pods.node(one.id)) === writtenText(pods.node(id))),
      ]
      if (pod !== null && other) root.source.error(`pods.${id}`, say.podTaken(pod, other.id), null, pods.node(id))
    })
    const labels = labelsOf(root, 'labels')
    return {
      namespace: root.read('namespace', shortName(say.namespace)) ?? '',
      labels,
      pods: Object.fromEntries(pods.keys.map((id) => [id, pods.read(id, name(say.pod)) ?? ''])),
      container: root.readOptional('container', shortName(say.container)),
      data: root.readOptional('data', path)?.replace(/(?<=.)\/+$/, '') ?? null,
      leader: leaderOf(root, labels),
    }
  })
}

function labelsOf(map: PlanMap, key: string): Record<string, string> {
  const labels = map.openMap(key)
  if (!labels || labels.keys.length === 0) missing(map, key, say.labels, `${key}: { app: etcd }`)
  return Object.fromEntries((labels?.keys ?? []).map((label) => [label, labelIn(labels!, label)]))
}

/** Returns a label's value as it is written: `1.10` and `no` are texts here. */
function labelIn(labels: PlanMap, key: string): string {
  const value = writtenText(labels.node(key))
  const refuse = (problem: Message): void => void labels.source.error(labels.at(key), problem, null, labels.node(key))
  const wrong = !LABEL_KEY.test(key) ? key : value !== null && !LABEL_VALUE.test(value) ? value : null
  if (wrong !== null) refuse(say.badLabel(JSON.stringify(wrong)))
  else if (value === null) refuse(say.oneValue(key))
  return value ?? ''
}

/** @param common the labels of all pods */
function leaderOf(root: PlanMap, common: Record<string, string>): LeaderTarget {
  const leader = root.map('leader', { known: ['labels', 'command', 'image'] })
  if (leader.has('labels')) {
    // Followers are the pods that have none of these labels, so those of all pods are left out.
    const own = Object.entries(labelsOf(leader, 'labels')).filter(([key, value]) => common[key] !== value)
    if (own.length === 0 && root.source.problems.length === 0)
      root.source.error('leader.labels', say.commonLabels, null)
    return { labels: Object.fromEntries(own) }
  }
  return { command: leader.read('command', command) ?? '', image: leader.read('image', image) ?? '' }
}

/** There is no such image: it has to be replaced. */
export const EXAMPLE_IMAGE = 'registry.example/etcdctl-kubectl-jq:1'

/** The first `target.yaml`, for etcd in a StatefulSet. */
export function newKubernetesTarget({ cluster }: Pick<Plan, 'cluster'>): string {
  const pods = cluster.nodes.map(({ id }, index) => `${id}: etcd-${index}`).join(', ')
  return `# Where the exported faults act. Replace the values by yours, and export again.
target: 1
namespace: staging
labels: { app: etcd }                # all pods of the cluster have these labels
pods: { ${pods} }
data: /var/lib/etcd                  # where the volume with the data is mounted, for faults of the disk
leader:                              # if something labels the leader's pod, write only: labels: { role: primary }
  image: ${EXAMPLE_IMAGE}
  command: >-                        # prints the name of the leader's pod
    etcdctl --endpoints=http://etcd:2379 endpoint status --cluster -w json |
    jq -r '[.[] | select(.Status.leader == .Status.header.member_id)][0].Endpoint' | sed 's|.*//||; s|[.:].*||'
`
}
