/**
 * Derives the services of a plan and their nodes. A system without `services` gets a single one here, so that other
 * code needn't ask. The plan of a stored run has an outline of the description in `cluster.outline`, so that it means
 * the same when the description is gone.
 */
import { isSeq, parseDocument } from 'yaml'
import { z } from 'zod'
import { message } from '../../languages/message'
import { SPEAKS } from '../../protocols/protocols'
import { type Description, isContainer, namedRequestsOf, type Service } from '../../descriptions/description'
import type { SettingTexts } from '../../descriptions/sections/settings'
import { planCheck } from '../../workload/plan-check'
import { intendedSchema } from '../../workload/intended'
import { findFault } from '../faults'
import type { Plan, PlanNode, PlanSystem } from '../plan'
import { type PlanMap, valuesIn } from '../../yaml/map'
import { writtenText } from '../../yaml/source'
import { replicaIds, REPLICAS_MAX, UNNAMED } from '../../services/names'
import type { PlanService } from '../../services/service'
import { nodeCalled, readNodes, withReplicas } from './nodes'

const say = message.services.plan

const name = z.string().regex(/^[A-Za-z]\w{0,39}$/)
const outline = z.object({
  services: z
    .array(
      z.object({
        name,
        replicas: z.number().int().min(1).max(REPLICAS_MAX),
        /** the setting that changes `replicas` */
        replicasFrom: z.string().optional(),
        speaks: z.enum(SPEAKS),
        calls: z.array(name),
        control: z.enum(['signals', 'commands', 'none']),
        isLed: z.boolean(),
        isWorker: z.literal(true).optional(),
        isContainer: z.literal(true).optional(),
        isBalanced: z.literal(true).optional(),
        isStock: z.literal(true).optional(),
      }),
    )
    .max(100),
  requests: z
    .array(
      z.object({
        name: z.string(),
        isRead: z.boolean(),
        to: z.string().nullable(),
        isSetup: z.literal(true).optional(),
        isIdempotent: z.literal(true).optional(),
        weight: z.int().min(0).optional(),
        intended: z.array(intendedSchema).optional(),
      }),
    )
    .max(100),
  checks: z.array(planCheck).max(200).optional(),
})

/** What a plan needs to know of a description's services, named requests and checks. */
export type Outline = z.infer<typeof outline>

export function outlineOfSystem(description: Description): Outline {
  return {
    services: description.services.map((service) => ({
      name: service.name,
      replicas: service.replicas,
      ...(service.replicasFrom !== null && { replicasFrom: service.replicasFrom }),
      speaks: service.speaks,
      calls: service.calls.map(({ to }) => to),
      control: service.at === null ? 'signals' : service.commands ? 'commands' : 'none',
      isLed: service.description.status !== null,
      ...(service.kind === 'worker' && { isWorker: true as const }),
      ...(isContainer(service) && { isContainer: true as const }),
      ...(isBalanced(service, description) && { isBalanced: true as const }),
      ...(isStock(service) && { isStock: true as const }),
    })),
    requests: namedRequestsOf(description).map((request) => ({
      name: request.name,
      isRead: request.isRead,
      to: request.to,
      ...(request.isSetup && { isSetup: true as const }),
      ...(request.isIdempotent && !request.isRead && { isIdempotent: true as const }),
      ...(request.weight !== 1 && { weight: request.weight }),
      ...(request.intended && { intended: request.intended }),
    })),
    // Parsing leaves out what a check asks, which only the engine needs.
    ...(description.checks.length > 0 && { checks: description.checks.map((check) => planCheck.parse(check)) }),
  }
}

function isBalanced({ name }: Service, description: Description): boolean {
  const calls = description.services.flatMap((caller) => caller.calls.filter(({ to }) => to === name))
  const isAsked = namedRequestsOf(description).some(({ to }) => to === name)
  return !isAsked && calls.length > 0 && calls.every(({ each }) => each.length > 0)
}

/** These take SIGTERM for an order to stop at once. An image names the signal for a graceful stop, a command doesn't. */
const OTHER_SIGNAL = /[\s"'/](?:nginx|openresty|haproxy|httpd|apache2|php-fpm[\d.]*|envoy|uwsgi)[\s"'\\]/

const isStock = (service: Service): boolean =>
  service.canned !== undefined ||
  (!isContainer(service) && !service.part && OTHER_SIGNAL.test(JSON.stringify(service.description.run)))

/** Writes an outline as YAML in one line. */
export const outlineText = (value: Outline): string =>
  parseDocument(JSON.stringify(value)).toString({ lineWidth: 0, defaultStringType: 'PLAIN' }).trim()

/** @param description null = it isn't at hand. Otherwise it takes precedence, because it is what will run */
export function readOutline(plan: PlanMap, description: Description | null): Outline {
  if (description) return outlineOfSystem(description)
  const node = valuesIn(plan.source, plan.node('cluster')).get('outline') // people don't write it, so editors don't offer it
  const read = node ? outline.safeParse(node.toJSON()) : null
  if (read && !read.success) plan.source.error('cluster.outline', say.wrongOutline, null, node)
  return read?.data ?? { services: [], requests: [] }
}

type Services = Pick<Plan['cluster'], 'services' | 'nodes'>

/**
 * Returns a cluster as one service. The plan chooses its nodes.
 *
 * @param description null = the system has none, or it isn't at hand
 */
export function readUnnamedService(
  plan: PlanMap,
  cluster: PlanMap,
  system: PlanSystem,
  description: Description | null,
): Services {
  const written = readNodes(cluster, description)
  const nodes = system === 'described' ? withReplicas(written, scaledServices(plan).get(UNNAMED) ?? 0) : written
  const service: PlanService = {
    name: UNNAMED,
    nodes: nodes.map(({ id }) => id),
    speaks: 'tcp',
    calls: [],
    control: 'signals',
    hasPeers: true,
    isLed: description?.status !== null,
  }
  return { services: [service], nodes }
}

/**
 * Returns the services of an outline with their nodes. The replicas that the fault `scale` starts are spare nodes until
 * then. If one service is a cluster, only its nodes are members, and all others are support nodes.
 */
export function readNamedServices(
  plan: PlanMap,
  cluster: PlanMap,
  { services: all }: Outline,
  settings: SettingTexts,
): Services {
  if (cluster.has('nodes')) plan.source.error('cluster.nodes', say.nodesOfServices, null, cluster.keyNode('nodes'))
  const hasCluster = all.some(({ isLed }) => isLed)
  const scaled = scaledServices(plan)
  const nodes: PlanNode[] = []
  const services = all.map(({ replicas, replicasFrom, ...service }): PlanService => {
    const chosen = Number((replicasFrom && settings[replicasFrom]) || replicas)
    const isValid = Number.isInteger(chosen) && chosen >= 1 && chosen <= REPLICAS_MAX
    if (!isValid) plan.source.error(`cluster.settings.${replicasFrom!}`, say.replicas(service.name, REPLICAS_MAX))
    const running = isValid ? chosen : replicas
    const most = service.isLed || service.control !== 'signals' ? 0 : (scaled.get(service.name) ?? 0)
    const ids = replicaIds(service.name, Math.max(running, Math.min(most, REPLICAS_MAX)))
    const isSupport = hasCluster && !service.isLed
    nodes.push(...ids.map((id, index) => ({ ...nodeCalled(id, isSupport), spare: index >= running })))
    return { ...service, nodes: ids, hasPeers: service.isLed }
  })
  const twice = nodes.find(({ id }, index) => nodes.findIndex((other) => other.id === id) < index)
  if (twice) plan.source.error('cluster.system', say.nodeTwice(twice.id))
  return { services, nodes }
}

/** Returns the most replicas that the timeline, or the trainee of a drill, gives each service. */
function scaledServices(plan: PlanMap): Map<string, number> {
  const drill = valuesIn(plan.source, plan.node('drill'))
  const ofDrill = valuesIn(plan.source, drill.get('scale') ?? null)
  const most = new Map([...ofDrill].map(([service, to]) => [service, Math.floor(Number(writtenText(to))) || 0]))
  for (const item of [plan.node('timeline'), drill.get('steps')].flatMap((list) => (isSeq(list) ? list.items : []))) {
    const entry = valuesIn(plan.source, plan.source.resolve(item))
    const [fault, service = UNNAMED, to] = ['fault', 'target', 'to'].map(
      (key) => writtenText(entry.get(key) ?? null) ?? undefined,
    )
    if (findFault(fault)?.addsReplicas) most.set(service, Math.max(most.get(service) ?? 0, Math.floor(Number(to)) || 0))
  }
  return most
}
