/** How a team organized itself during a game day. */
import type { Severity } from '../../vocabulary/drills'
import { type Debrief, entriesOf } from './drill'
import { roleNames, type Roles } from './game-day'

/**
 * Returns everybody who had a role, each once for each role. A name counts if it stood when the team made a move, or at
 * the end, so a corrected spelling is not another person.
 */
export function holdersOf({ entries }: Debrief): { role: keyof Roles; name: string }[] {
  const all = entriesOf(entries, 'roles')
  const played = entries.flatMap(({ what, atMs }) =>
    MOVES.includes(what) ? (all.findLast((entry) => entry.atMs <= atMs) ?? []) : [],
  )
  const counting = [...played, ...all.slice(-1)]
  return roleNames.flatMap((role) =>
    [...new Set(counting.map(({ roles }) => roles[role]))].filter(Boolean).map((name) => ({ role, name })),
  )
}

const MOVES: readonly Debrief['entries'][number]['what'][] = ['declared', 'severity', 'status', 'action']

/** Returns null if none was set. */
export const worstSeverity = ({ entries }: Debrief): Severity | null =>
  entriesOf(entries, 'severity')
    .map(({ severity }) => severity)
    .toSorted()[0] ?? null
