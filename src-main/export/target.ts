/**
 * The file `target.yaml` beside an export. It says where the faults act: which pods stand for a service, or where
 * Toxiproxy listens.
 * It is written once, with values to replace, and read again by every later export to the same folder.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { integer, text } from '@shared/yaml/field'
import { type Format, missing, type Opened, readFormat } from '@shared/yaml/format'
import type { PlanMap } from '@shared/yaml/map'
import { writtenText } from '@shared/yaml/source'
import { namedServices } from '@shared/services/names'
import type { PlanService } from '@shared/services/service'
import { kubernetesName } from './names'

const say = message.exporting.target

export interface KubernetesTarget {
  /** the namespace of the Workflow */
  namespace: string
  services: DeployedService[]
}

/** A service of the plan, and where it runs. */
export interface DeployedService extends PlanService {
  namespace: string
  /** labels that all its pods have; null = it runs outside Kubernetes */
  labels: Record<string, string> | null
  /** the pod of each node; null = Chaos Mesh draws the pods */
  pods: Record<string, string> | null
  /** the container that runs the node; null = the first one */
  container: string | null
  /** where the volume with the data is mounted; null = faults of the disk can't be exported */
  data: string | null
  /** null = it is not a cluster in Kubernetes */
  leader: LeaderTarget | null
  /** the name or address that its callers connect to; null = they connect to its pods */
  host: string | null
  /** where its pods take HTTP calls; null = faults on calls can't be exported */
  port: number | null
}

export interface DeployedCluster extends DeployedService {
  labels: Record<string, string>
  pods: Record<string, string>
  leader: LeaderTarget
}

/** Whether it has peers and runs in Kubernetes. */
export const isDeployedCluster = (service: DeployedService): service is DeployedCluster => service.leader !== null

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
const host = text({ help: say.host, maxLength: 253, pattern: /^[a-z0-9][a-z0-9./-]*$/, like: say.hostLike })
const port = integer({ help: say.port, min: 1, max: 65_535 })

/** The syntax of labels in Kubernetes. A value may be empty, and a key may begin with a domain. */
const LABEL_VALUE = /^(?:[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?)?$/
const LABEL_KEY = /^(?:(?=[^/]{1,253}\/)[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?\/)?[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?$/

const POD_KEYS = ['namespace', 'labels', 'pods', 'container']

/** The file of a cluster has the keys of its one service at the top. */
export function parseKubernetesTarget(written: string, { cluster }: Pick<Plan, 'cluster'>): Opened<KubernetesTarget> {
  const isNested = namedServices(cluster).length > 0
  const format = isNested ? targetFormat('namespace', 'services') : targetFormat(...POD_KEYS, 'data', 'leader')
  return readFormat(written, format, (root) => {
    const namespace = root.read('namespace', shortName(say.namespace)) ?? ''
    const services = isNested
      ? servicesIn(root, cluster.services, namespace)
      : [deployed(root, cluster.services[0]!, namespace)]
    return { namespace, services }
  })
}

function servicesIn(root: PlanMap, services: readonly PlanService[], namespace: string): DeployedService[] {
  const all = root.map('services', { known: services.map(({ name }) => name) })
  return services.flatMap((service) => {
    if (!all.has(service.name)) {
      missing(all, service.name, say.service, `${service.name}: { labels: { app: ${exampleName(service)} } }`)
      return []
    }
    const own = all.map(service.name, { known: [...POD_KEYS, 'host', 'port', ...(service.hasPeers ? ['leader'] : [])] })
    return deployed(own, service, own.readOptional('namespace', shortName(say.namespace)) ?? namespace)
  })
}

/** A service with a host and without labels runs outside Kubernetes. */
function deployed(map: PlanMap, service: PlanService, namespace: string): DeployedService {
  const address = map.readOptional('host', host)
  const labels = map.has('host') && !map.has('labels') ? null : labelsOf(map, 'labels', exampleName(service))
  return {
    ...service,
    namespace,
    labels,
    pods: labels && (service.hasPeers || map.has('pods')) ? podsOf(map, service) : null,
    container: map.readOptional('container', shortName(say.container)),
    data: map.readOptional('data', path)?.replace(/(?<=.)\/+$/, '') ?? null,
    leader: labels && service.hasPeers ? leaderOf(map, service, labels) : null,
    // The controller of Chaos Mesh resolves the name, from a namespace of its own.
    host: address === null || address.includes('.') ? address : `${address}.${namespace}.svc`,
    port: map.readOptional('port', port),
  }
}

function podsOf(map: PlanMap, service: PlanService): Record<string, string> {
  const { nodes } = service
  const pods = map.map('pods', { known: nodes })
  nodes.forEach((id, index) => {
    if (!pods.has(id)) missing(pods, id, say.podOfNode, `${id}: ${exampleName(service)}-${index}`)
    const pod = writtenText(pods.node(id))
    const other = nodes.slice(0, index).find((one) => writtenText(pods.node(one)) === pod)
    if (pod !== null && other) map.source.error(pods.at(id), say.podTaken(pod, other), null, pods.node(id))
  })
  return Object.fromEntries(pods.keys.map((id) => [id, pods.read(id, name(say.pod)) ?? '']))
}

function labelsOf(map: PlanMap, key: string, example: string): Record<string, string> {
  const labels = map.openMap(key)
  if (!labels || labels.keys.length === 0) missing(map, key, say.labels, `${key}: { app: ${example} }`)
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
function leaderOf(map: PlanMap, service: PlanService, common: Record<string, string>): LeaderTarget {
  const leader = map.map('leader', { known: ['labels', 'command', 'image'] })
  if (leader.has('labels')) {
    // Followers are the pods that have none of these labels, so those of all pods are left out.
    const own = Object.entries(labelsOf(leader, 'labels', exampleName(service))).filter(
      ([key, value]) => common[key] !== value,
    )
    if (own.length === 0 && map.source.problems.length === 0)
      map.source.error(leader.at('labels'), say.commonLabels, null)
    return { labels: Object.fromEntries(own) }
  }
  return { command: leader.read('command', command) ?? '', image: leader.read('image', image) ?? '' }
}

/** There is no such image: it has to be replaced. */
export const EXAMPLE_IMAGE = 'registry.example/etcdctl-kubectl-jq:1'

/** The first `target.yaml`: for etcd in a StatefulSet, or for services that Kubernetes knows by their names. */
export function newKubernetesTarget({ cluster }: Pick<Plan, 'cluster'>): string {
  const named = namedServices(cluster)
  const head = `# Where the exported faults act. Replace the values by yours, and export again.
target: 1
namespace: staging
`
  if (named.length > 0) return `${head}${SERVICE_KEYS}services:\n${named.map(exampleOf).join('')}`
  return `${head}labels: { app: etcd }                # all pods of the cluster have these labels
pods: { ${examplePods(cluster.services[0]!)} }
data: /var/lib/etcd                  # where the volume with the data is mounted, for faults of the disk
leader:                              # if something labels the leader's pod, write only: labels: { role: primary }
  image: ${EXAMPLE_IMAGE}
  command: >-                        # prints the name of the leader's pod
    etcdctl --endpoints=http://etcd:2379 endpoint status --cluster -w json |
    jq -r '[.[] | select(.Status.leader == .Status.header.member_id)][0].Endpoint' | sed 's|.*//||; s|[.:].*||'
`
}

const SERVICE_KEYS = `# labels: all pods of the service have them. Leave them out for what runs elsewhere, such as a managed database.
# host: what its callers connect to: a Service of Kubernetes, a full DNS name, or an IP address.
# port: where its pods take HTTP calls.
# A service can also have a namespace, a container, and pods by name: pods: { web1: web-0, web2: web-1 }
`

function exampleOf(service: PlanService): string {
  const own = exampleName(service)
  const address = [`host: ${own}`, ...(service.speaks === 'http' ? ['port: 8080'] : [])]
  const keys = [`labels: { app: ${own} }`, ...(service.isWorker ? [] : address)]
  if (!service.hasPeers) return `  ${service.name}: { ${keys.join(', ')} }\n`
  const ofCluster = [
    `pods: { ${examplePods(service)} }`,
    "leader: { labels: { role: primary } }  # or an image, and a command that prints the name of the leader's pod",
  ]
  return `  ${service.name}:\n${[...keys, ...ofCluster].map((line) => `    ${line}\n`).join('')}`
}

const examplePods = (service: PlanService): string =>
  service.nodes.map((id, index) => `${id}: ${exampleName(service)}-${index}`).join(', ')

const exampleName = (service: PlanService): string => kubernetesName(service.name || 'etcd')
