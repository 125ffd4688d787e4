/**
 * Checks whether a plan can run on a system that a file describes. Without the description, only what is true of all of
 * them is checked.
 */
import { message } from '../../languages/message'
import { type Description, textFor } from '../../descriptions/description'
import { brokenRules } from '../../descriptions/sections/rules'
import { valuesOf } from '../../descriptions/sections/settings'
import { has } from '../capabilities'
import { requestsSent } from '../../workload/workload'
import type { Plan } from '../plan'
import type { Source } from '../../yaml/source'
import { planDurationMs } from '../time/phases'

/** @param description null = it isn't at hand, or has errors */
export function checkDescribed(plan: Plan, source: Source, description: Description | null): void {
  const { nodes } = plan.cluster
  if (nodes.some(({ learner }) => learner)) source.error('cluster.nodes', message.planChecks.system.noLearners)
  if (has(plan, 'register') && requestsSent(plan).some(({ name }) => name !== 'put' && name !== 'get'))
    source.error('load.mix', message.planChecks.system.onlyPutAndGet, '{ put: 50, get: 50 }')
  warnOfHiddenLosses(plan, source)
  if (description?.services.length === 0) checkWith(description, plan, source)
}

/**
 * Each key is read back once, after the load, so a later write of the same key hides that an earlier one was lost. One
 * client group with enough keys would show that writes get lost.
 */
function warnOfHiddenLosses(plan: Plan, source: Source): void {
  if (
    !has(plan, 'register') ||
    !plan.expect.some(({ metric }) => metric === 'lost_writes') ||
    source.isBroken('load') ||
    source.isBroken('phases')
  )
    return
  const seconds = planDurationMs(plan) / 1_000
  const groups = plan.loads.map(({ ratePerS, mix: { put = 0, get = 0 }, keys }) => ({
    keys,
    writes: Math.ceil((seconds * ratePerS * put) / (put + get)),
  }))
  if (groups.some(({ writes, keys }) => writes > 0 && writes <= 2 * keys)) return
  groups.forEach(({ writes, keys }, index) => {
    const path = groups.length === 1 ? 'load.keys' : `load[${index}].keys`
    if (writes > 0)
      source.warn(path, message.planChecks.system.tooFewKeys(writes, keys), String(Math.ceil(writes / 1_000) * 1_000))
  })
}

/** Checks what only the description tells: its nodes, its rules, and whether clients can read. */
function checkWith(description: Description, { cluster, loads }: Plan, source: Source): void {
  const { name, nodes, support, run, client } = description
  const ids = cluster.nodes.map(({ id }) => id)
  const idle = ids.filter((id) => Object.values(run).every((by) => textFor(by, id) === null))
  const absent = nodes.filter(
    (id) => !ids.includes(id) && (client.node === id || JSON.stringify(description).includes(`\${${id}.`)),
  )
  const remedy = nodes.every((id, index) => support.includes(id) || id === `n${index + 1}`)
    ? String(nodes.length - support.length)
    : null
  if (source.isBroken('cluster.nodes')) return
  if (idle.length > 0) source.error('cluster.nodes', message.planChecks.system.noCommand(name, idle, nodes), remedy)
  if (!source.isBroken('cluster')) {
    const count = cluster.nodes.filter((node) => !node.support && !node.spare).length
    for (const { key, message } of brokenRules(
      description,
      valuesOf(description.settings, cluster.described!.settings),
      count,
    ))
      source.error(`cluster.${key}`, message)
  }
  if (absent.length > 0 && !source.isBroken('cluster.nodes'))
    source.error('cluster.nodes', message.planChecks.system.nodesMissing(name, absent, nodes), remedy)
  if (client.kind === 'requests' && client.read === null && loads.some(({ mix }) => mix['get']))
    source.error('load.mix', message.planChecks.system.noRead(name), '{ put: 100, get: 0 }')
}
