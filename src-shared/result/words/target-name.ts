/** Puts the target of a fault into words, as a plan writes it (`leader->*`) or as a run has drawn it (`n1->n2`). */
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'
import { followerNumber } from '../../plan/targets/roles'
import { roleTargets } from '../../services/names'

const say = message.toldFaults.targets

const GROUPS = ['followers', 'voters', 'learners'] as const
const ROLES = [...roleTargets, ...GROUPS]

/** Returns a phrase for each item of a list. An expression such as `leader and not n3` is quoted whole. */
export function targetInWords(target: string): Text[] {
  const items = target.split(/,|\sor\s/).map((item) => linkInWords(item.trim()) ?? nodesInWords(item.trim()))
  return items.every((item) => item !== null) ? items : [say.written(target)]
}

function linkInWords(link: string): Text | null {
  const [, from, arrow, to] = /^(\S+?)\s*(<->|->)\s*(\S+)$/.exec(link) ?? []
  if (from === undefined || to === undefined) return null
  const [first, second] = [nodesInWords(from), nodesInWords(to)]
  if (first === from && second === to) return `${from}${arrow === '->' ? '→' : '↔'}${to}`
  if (first && second) return (arrow === '->' ? say.link : say.between)(first, second)
  const named = first ?? second // the other end is `*`
  return named ? (arrow === '<->' ? say.linksOf : first ? say.linksFrom : say.linksTo)(named) : say.allLinks
}

/** Returns the name of a node or service as it is; null = the text is an expression. */
function nodesInWords(text: string): Text | null {
  const role = ROLES.find((one) => one === text)
  if (role) return say.roles[role]
  if (followerNumber(text) >= 0) return say.follower(followerNumber(text) + 1)
  const [, count, set = text] = /^(\d+)\s+of\s+(.+)$/.exec(text) ?? []
  const zone = /^zone\(\s*(\w+)\s*\)$/.exec(set)?.[1]
  if (zone) return count ? say.someInZone(Number(count), zone) : say.zone(zone)
  if (!/^[\w.-]+$/.test(set)) return null
  if (!count) return text.startsWith('client-') ? say.clientPath(text.slice('client-'.length)) : text
  const group = GROUPS.find((one) => one === set)
  if (group) return say.someOf(Number(count), say.roles[group])
  return set === 'all' ? say.nodes(Number(count)) : say.replicas(Number(count), set)
}
