/** Reads the addresses after `load --to`: where the clients of a plan reach its nodes or services. */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { sendable } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import type { LoadTarget } from '../export/elsewhere/load'
import { usageError } from './values'

const say = message.commands.load

/**
 * A cluster needs one address for each node, or one for all. A service needs at least one, and several are its
 * replicas. If requests go to several services, each address names its own: `web=http://host:8080`.
 */
export function loadTargets(words: readonly string[], plan: Plan): LoadTarget[] {
  const { cluster, workload, loads } = plan
  const asked = [...new Set(sendable(workload.requests, loads).flatMap(({ to }) => to ?? []))]
  if (asked.length === 0 && words.length !== 1 && words.length !== cluster.nodes.length)
    throw usageError(say.wrongCount(cluster.nodes.length, words.length), say.oneForEach)
  const targets = words.map((word, index): LoadTarget => {
    const [, service = asked.length === 1 ? asked[0] : undefined, url = ''] = /^(?:(\w+)=)?(.*)$/s.exec(word)!
    const address = addressOf(asked.length === 0 ? word : url, has(plan, 'named-requests'))
    if (asked.length === 0) return { ...address, id: cluster.nodes[index]!.id, service: '' }
    if (service === undefined || !asked.includes(service))
      throw usageError(say.whichService(word), say.nameServices(asked))
    return { ...address, id: `${service}#${index + 1}`, service }
  })
  const lacking = asked.find((name) => !targets.some(({ service }) => service === name))
  if (lacking !== undefined) throw usageError(say.noAddress(lacking), say.nameServices(asked))
  if (targets.some((one) => targets.some(({ service, isHttps }) => service === one.service && isHttps !== one.isHttps)))
    throw usageError(say.mixedSchemes)
  return targets
}

function addressOf(url: string, allowsHttps: boolean): Pick<LoadTarget, 'host' | 'port' | 'isHttps'> {
  const parsed = URL.parse(/^[\w.-]+:\d+$/.test(url) ? `http://${url}` : url)
  const isHttps = allowsHttps && parsed?.protocol === 'https:'
  if (!parsed || !(isHttps || parsed.protocol === 'http:') || parsed.pathname !== '/')
    throw usageError(say.notAddress(url), allowsHttps ? say.noPath : say.noEncryption)
  return { host: parsed.hostname.replace(/^\[|\]$/g, ''), port: Number(parsed.port || (isHttps ? 443 : 80)), isHttps }
}
