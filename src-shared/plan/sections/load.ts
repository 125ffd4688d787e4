/** Reads `load`: the client groups, their requests and their client settings. */
import { isSeq } from 'yaml'
import { message } from '../../languages/message'
import { isMixed } from '../../descriptions/named/request'
import { reservedNames } from '../../services/names'
import type { ClientPolicies, ClientSettings } from '../load/client'
import { REGISTER, type Workload } from '../../workload/workload'
import type { LoadSettings } from '../plan'
import type { Fields } from '../../yaml/field'
import { type Keys, openMap, PlanMap } from '../../yaml/map'
import { formatDuration } from '../../yaml/units'
import { loadFields, mixFields, policyFields, settingFields } from './fields'
import { isUpTo } from './open-rate'

const keys: Keys = { known: ['name', 'rate', 'arrivals', 'mix', 'keys', 'keyPrefix', 'valueSize', 'client'] }

/** Each group needs a proxy and a port for each of up to nine nodes. */
const GROUPS_MAX = 8

/** Returns at least one group, also if the plan has no `load`. */
export function readLoads(plan: PlanMap, nodeIds: readonly string[], workload: Workload): LoadSettings[] {
  const names = new Set<string>()
  return openLoads(plan).map((load) => {
    const settings = readLoad(load, nodeIds, workload)
    if (names.has(settings.name)) plan.source.error(load.at('name'), message.planSections.load.twice(settings.name))
    names.add(settings.name)
    return settings
  })
}

function readLoad(load: PlanMap, nodeIds: readonly string[], workload: Workload): LoadSettings {
  const { source } = load
  const values = load.values(loadFields)
  const { name } = values
  if (reservedNames.includes(name)) source.error(load.at('name'), message.planSections.load.reserved(name))
  else if (nodeIds.includes(name)) source.error(load.at('name'), message.planSections.load.namedAsNode(name))
  const client = readClient(load)
  if (workload !== REGISTER && client.fallback)
    source.error(`${load.at('client')}.fallback`, message.requests.plan.noFallback)
  if (workload !== REGISTER && load.has('valueSize'))
    source.warn(load.at('valueSize'), message.requests.plan.noValueSize)
  return { ...values, mix: readMix(load, workload), client, ...(isUpTo(load.node('rate')) && { mayBeLowered: true }) }
}

function openLoads(plan: PlanMap): PlanMap[] {
  if (!isSeq(plan.node('load'))) return [plan.map('load', keys)]
  const items = plan.items('load')
  if (items.length === 0) plan.source.error('load', message.planSections.load.noGroup)
  if (items.length > GROUPS_MAX) plan.source.error('load', message.planSections.load.tooManyGroups(GROUPS_MAX))
  const groups = items.flatMap((item) => openNamed(plan, item, items.length > 1) ?? [])
  return groups.length > 0 ? groups : [new PlanMap(plan.source, 'load', new Map())]
}

/** Opens a client group, which needs a name if there are several. */
function openNamed(
  plan: PlanMap,
  { path, node }: ReturnType<PlanMap['items']>[number],
  isOneOfSeveral: boolean,
): PlanMap | null {
  const opened = openMap(plan.source, path, node, keys)
  if (opened && isOneOfSeveral && !opened.has('name'))
    plan.source.error(opened.at('name'), message.planSections.load.unnamed)
  return opened
}

/**
 * Reads the weights of requests. Those that are left out have none. Without `mix`, named requests have their own,
 * except those for setup. Of the register's, half are puts and half are gets.
 */
function readMix(load: PlanMap, workload: Workload): LoadSettings['mix'] {
  const names = workload.requests.map(({ name }) => name)
  const usual = workload.requests.filter((one) =>
    workload === REGISTER ? ['put', 'get'].includes(one.name) : isMixed(one),
  )
  if (!load.has('mix'))
    return Object.fromEntries(
      workload.requests.map((one) => [one.name, usual.includes(one) ? 50 * (one.weight ?? 1) : 0]),
    )
  const mix = load.group('mix', mixFields(names))
  if (Object.values(mix).every((share) => share === 0) && !load.source.isBroken(load.at('mix'))) {
    const example = `{ ${usual.map(({ name }) => `${name}: 50`).join(', ')} }`
    load.source.error(load.at('mix'), message.planSections.load.noWeight, example)
  }
  return mix
}

// `load.client`: timeouts and resilience policies

const known = [
  'connectTimeout',
  'readTimeout',
  'pool',
  'followLeader',
  'sticky',
  'retry',
  'breaker',
  'bulkhead',
  'rateLimit',
  'hedge',
  'fallback',
]

/** Policies that the plan leaves out are absent from the result. */
export function readClient(load: PlanMap): ClientSettings {
  const client = load.map('client', { known })
  const { followLeader, sticky, fallback, ...settings } = client.values(settingFields)
  const read = Object.entries(policyFields).map(([policy, fields]: [string, Fields]) => [
    policy,
    client.has(policy) ? client.group(policy, fields) : null,
  ])
  const policies = Object.fromEntries(
    [...read, ['fallback', fallback]].filter(([, policy]) => policy !== null),
  ) as ClientPolicies
  if (policies.retry?.times === 0) delete policies.retry // so that a comparison can include no retries
  checkPolicies(client, policies, settings.readTimeoutMs)
  return { ...settings, ...(followLeader && { followLeader }), ...(sticky && { sticky }), ...policies }
}

/** Reports settings that contradict each other. */
function checkPolicies({ source, path }: PlanMap, { retry, hedge }: ClientPolicies, readTimeoutMs: number): void {
  if (source.isBroken(path)) return
  if (retry && retry.waitMs > retry.maxWaitMs) {
    source.error(
      `${path}.retry.wait`,
      message.planSections.load.waitTooLong(formatDuration(retry.waitMs), formatDuration(retry.maxWaitMs)),
      formatDuration(retry.maxWaitMs),
    )
  }
  if (hedge && hedge.afterMs >= readTimeoutMs) {
    source.warn(`${path}.hedge.after`, message.planSections.load.hedgeTooLate(formatDuration(readTimeoutMs)))
  }
}
