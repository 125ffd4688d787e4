/**
 * Targets that name an earlier fault: `same as crash-1` hits the nodes that crash-1 has hit, whatever they are by then.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { FaultSpec, Plan, Target } from '../plan'
import { nearestWord } from '../../yaml/nearest'
import type { EntryPaths, Source } from '../../yaml/source'
import { faultTimes } from '../time/phases'
import { followerNumber } from './roles'

export const SAME_AS = /^\s*same\s+as\s+(.*?)\s*$/i

/** The target of each entry of a timeline as it is written, by id. It is null where the fault acts on no nodes. */
export type NamedTargets = ReadonlyMap<string, string | null>

type SameTarget = Extract<Target, { kind: 'same' }>

/**
 * Finds the target that a chain of `same as` leads to.
 *
 * @param parse reads a target that names no other fault
 */
export function sameTarget(
  text: string,
  named: NamedTargets,
  parse: (text: string) => { ok: true; value: Target } | { ok: false; message: Message; suggestion: string | null },
): ReturnType<typeof parse> {
  const entry = SAME_AS.exec(text)![1]!
  let root = entry
  for (const seen = new Set<string>(); ;) {
    const written = named.get(root)
    if (written === undefined || seen.has(root)) {
      const near = nearestWord(root, [...named.keys()])
      const why =
        written === undefined
          ? message.planValues.target.noFault(root, [...named.keys()].slice(0, 6))
          : message.planValues.target.circular(text)
      return { ok: false, message: why, suggestion: near && near !== root ? `same as ${near}` : null }
    }
    if (written === null)
      return { ok: false, message: message.planValues.target.noNodes(text, root), suggestion: 'leader' }
    seen.add(root)
    const next = SAME_AS.exec(written)?.[1]
    if (next === undefined) {
      const of = parse(written)
      if (!of.ok) return { ok: false, message: message.planValues.target.wrongTarget(text, root), suggestion: null }
      const nodes = nodesOf(of.value)
      return nodes
        ? { ok: true, value: { text, kind: 'same', entry, root, of: nodes } }
        : { ok: false, message: message.planValues.target.severalLinks(text, root), suggestion: written }
    }
    root = next
  }
}

/**
 * Returns the target as one of nodes. A link with one named end, such as `leader->*`, belongs to that node; null = it
 * has no such node.
 */
function nodesOf(target: Target): SameTarget['of'] | null {
  if (target.kind === 'links' || target.kind === 'groups' || target.kind === 'none' || target.kind === 'same')
    return null
  if (target.kind !== 'link') return target
  const ends = [target.from, target.to].filter((end) => end !== '*')
  const [node = ''] = ends
  if (ends.length !== 1) return null
  if (node === 'leader') return { text: node, kind: 'leader' }
  return followerNumber(node) >= 0
    ? { text: node, kind: 'numbered', place: followerNumber(node) }
    : { text: node, kind: 'node', node }
}

/** Returns what a target selects, for checks that only need to know how many nodes, or which ones are possible. */
export const settled = (target: Target): Exclude<Target, { kind: 'same' }> =>
  target.kind === 'same' ? target.of : target

/** Returns the id of the fault that selects the nodes: the fault itself, or the one that its target names. */
export const rootOf = ({ id, target }: FaultSpec): string => (target.kind === 'same' ? target.root : id)

/** Whether two faults certainly hit the same nodes, because one names the other, or both name a third. */
export function areTwins(a: FaultSpec, b: FaultSpec): boolean {
  return (a.target.kind === 'same' || b.target.kind === 'same') && rootOf(a) === rootOf(b)
}

/**
 * Reports faults that begin before the one that they name. With a condition, the order is only known during the run.
 */
export function checkSame(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (source.isBroken('phases')) return
  for (const spec of plan.timeline) {
    const { target } = spec
    const named = target.kind === 'same' ? plan.timeline.find(({ id }) => id === target.entry) : undefined
    if (!named || spec.when || named.when) continue
    if (faultTimes(spec, plan).atMs <= faultTimes(named, plan).atMs + (named.repeat?.spreadMs ?? 0)) {
      source.error(`${entryPaths.get(spec.id)!}.target`, message.planValues.target.beginsTooEarly(spec.id, named.id))
    }
  }
}
