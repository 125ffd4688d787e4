/**
 * Checks faults that change the members of the cluster: a joining node must not be a member yet, and a leaving node
 * must be one.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { inOrder } from '../expand'
import { faultOf } from '../faults'
import type { MembersChange } from '../faults/fault'
import type { Plan } from '../plan'
import type { EntryPaths, Source } from '../../yaml/source'
import { isKnown, type Members } from '../targets/members'
import { MONKEY } from '../time/unfold'

/**
 * Stops at a fault that waits for a condition or comes from the monkey. It may begin before or after others, so the
 * members are unknown from there on.
 */
export function checkMembers(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  if (['cluster.nodes', 'phases', 'timeline', 'monkey'].some((path) => source.isBroken(path))) return
  for (const { spec, drawn, members } of inOrder(plan, plan.seed)) {
    const change = faultOf(spec.fault).membersChange(spec.values, drawn.nodes)
    if (!change) continue
    if (spec.when !== null || spec.entry === MONKEY) return
    const misfit = misfitOf(members, change, plan.cluster)
    if (misfit) source.error(`${entryPaths.get(spec.entry)!}.${misfit.key}`, misfit.message, misfit.suggestion)
  }
}

interface Misfit {
  /** key of the timeline entry */
  key: 'target' | 'with'
  message: Message
  suggestion: string | null
}

/** Returns why the change is impossible, or null if it is possible or can't be checked. */
function misfitOf(
  members: Members,
  change: MembersChange,
  { nodes, system }: Pick<Plan['cluster'], 'nodes' | 'system'>,
): Misfit | null {
  if (members.isGuess) return null
  const { voters, learners } = members
  const isMember = (id: string): boolean => voters.includes(id) || learners.includes(id)
  const goes = (change.kind === 'forced' ? change.voters : change.leaves).find(
    (id) => isKnown([id], nodes) && !isMember(id),
  )
  if (goes !== undefined)
    return { key: 'target', message: message.planChecks.members.notMember(goes), suggestion: null }
  if (change.kind === 'forced') return null
  const { joins, withVote, named } = change
  const canLoseVote = !withVote && system === 'faultline' // etcd's interface does not offer it
  const joined = joins.find(
    (id) => !isKnown([id], nodes) || (voters.includes(id) && !canLoseVote) || (!withVote && learners.includes(id)),
  )
  if (joined === undefined) return null
  const free = nodes.find(({ id, spare }) => spare && !isMember(id))?.id ?? null
  const remedy = message.planChecks.members.nameSpare
  return { key: named, message: message.planChecks.members.alreadyMember(joined, remedy), suggestion: free }
}
