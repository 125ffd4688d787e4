/**
 * Finds faults that act on the same node or link at the same time. A process can't be killed twice, and a proxy can't
 * be closed twice.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { faultOf } from '../faults'
import type { FaultSpec, Plan, Target } from '../plan'
import type { EntryPaths, Source } from '../../yaml/source'
import { isRole } from '../targets/roles'
import { areTwins, settled } from '../targets/same'
import { faultTimes } from '../time/phases'

/** Returns pairs of faults that clash. For each pair of timeline entries it returns only the first clash. */
export function clashes(
  plan: Pick<Plan, 'phases'>,
  faults: readonly FaultSpec[],
): { later: FaultSpec; earlier: FaultSpec; clash: 'certain' | 'possible' }[] {
  const found = new Map<string, { later: FaultSpec; earlier: FaultSpec; clash: 'certain' | 'possible' }>()
  const times = faults.map((fault) => faultTimes(fault, plan))
  faults.forEach((later, index) => {
    for (const [other, earlier] of faults.slice(0, index).entries()) {
      if (!overlap(times[other]!, times[index]!)) continue
      const clash = clashOf(earlier, later)
      const pair = `${earlier.entry} ${later.entry} ${clash}`
      if (clash && !found.has(pair)) found.set(pair, { later, earlier, clash })
    }
  })
  return [...found.values()]
}

export const clashMessage = (later: FaultSpec, earlier: FaultSpec): Message =>
  message.planChecks.timeline.clash(later.id, earlier.id, thing(later))

export function checkOverlaps(plan: Plan, faults: readonly FaultSpec[], entryPaths: EntryPaths, source: Source): void {
  if (source.isBroken('phases')) return
  for (const { later, earlier, clash } of clashes(plan, faults)) {
    const path = `${entryPaths.get(later.entry)!}.target`
    if (source.isBroken(path)) continue
    if (clash === 'certain') source.error(path, clashMessage(later, earlier))
    else source.warn(path, message.planChecks.timeline.mayClash(later.id, earlier.id, thing(later)))
  }
}

type Times = ReturnType<typeof faultTimes>
const overlap = (one: Times, two: Times): boolean => one.atMs < two.untilMs && two.atMs < one.untilMs

function clashOf(a: FaultSpec, b: FaultSpec): 'certain' | 'possible' | null {
  if (a.values.process && b.values.process && a.values.process !== b.values.process) return null
  if (isProcess(a) && isProcess(b)) return revives(a) || revives(b) ? null : nodesClash(a, b)
  const closesBoth = refuses(a) && refuses(b) && a.values.path === b.values.path
  if (!closesBoth) return null
  // The fault that ends first would open proxies that the other one still needs closed.
  const [one, two] = [namedProxies(a), namedProxies(b)]
  return one && two && !one.some((proxy) => two.includes(proxy)) ? null : 'certain'
}

/**
 * The targets `leader`, `follower` and `follower#2` always skip nodes that are down. Other targets may not be able to.
 */
function nodesClash(a: FaultSpec, b: FaultSpec): 'certain' | 'possible' | null {
  if (areTwins(a, b)) return 'certain'
  const [one, two] = [a.target, b.target]
  if (one.kind === 'all' || two.kind === 'all') return 'certain'
  const [ones, twos] = [namedNodes(one), namedNodes(two)]
  if (ones && twos) return ones.some((node) => twos.includes(node)) ? 'certain' : null
  const passesOver = (kind: string): boolean => ['leader', 'follower', 'numbered'].includes(kind)
  if (passesOver(one.kind) && passesOver(two.kind)) return null
  return 'possible'
}

/** Returns the nodes of a target, or null if they depend on roles or random draws. */
function namedNodes(written: Target): string[] | null {
  const target = settled(written)
  if (target.kind === 'node') return [target.node]
  const isNamed = target.kind === 'set' && !target.isByRole && target.parts.every(({ take }) => take === null)
  return isNamed ? target.parts.flatMap(({ others }) => others) : null
}

/**
 * Returns the proxies that a fault acts on, or null if they depend on roles or random draws, or if the target has a
 * `*`.
 */
function namedProxies(spec: FaultSpec): string[] | null {
  const { target } = spec
  if (spec.values.path === 'client') return namedNodes(target)
  if (target.kind === 'links') return target.links.map(({ from, to }) => `${from}-${to}`)
  if (target.kind !== 'link' || [target.from, target.to].some((side) => side === '*' || isRole(side))) return null
  return target.both ? [`${target.from}-${target.to}`, `${target.to}-${target.from}`] : [`${target.from}-${target.to}`]
}

const refuses = (spec: FaultSpec): boolean => spec.values.mode === 'refuse'
const isProcess = (spec: FaultSpec): boolean => faultOf(spec.fault).takesOut(spec.values) === 'nodes'
const revives = (spec: FaultSpec): boolean => faultOf(spec.fault).revives
const thing = (spec: FaultSpec): 'node' | 'link' => (isProcess(spec) ? 'node' : 'link')
