/**
 * What was seen after the actions of a drill. There is no second run without them, so these are observations in time,
 * not effects.
 */
import { drillActions } from '../../plan/templates/drill-actions'
import { type Debrief, entriesOf, type DrillLogEntry } from './drill'
import { goodShare, type Outage, type ServiceHistory, SETTLED_MS, totalOf } from './outages'
import type { TrueFault } from './true-faults'

/** What happens later than this after an action is not put beside it. */
export const WATCHED_MS = 30_000
/** Actions that follow each other within this time are looked at together. */
const TOGETHER_MS = 10_000
/** A request counts when it was due, so an outage can seem to begin or end this much before the action that led to that. */
const EARLY_MS = 1_000
/** The share of good requests has changed if it differs by this much. */
const CHANGE_MIN = 0.1

type Action = DrillLogEntry<'action'>

export type Aftereffect =
  /** an outage ended, or one began */
  | { kind: 'recovered' | 'broke'; atMs: number }
  /** the outage went on; `before` and `after` are shares of good requests */
  | { kind: 'better' | 'worse' | 'same'; atMs: number; before: number; after: number }
  /** `healthy`: there was no outage. `unseen`: the incident ended too soon to tell */
  | { kind: 'healthy' | 'unseen'; atMs: number }

export interface ActionObservation {
  /** none = a recovery for which no action gets the credit */
  actions: Action[]
  seen: Aftereffect
  /** this recovery followed an action, but also the end of a fault that users felt */
  isCoincident: boolean
  /** what else could explain it: earlier actions that were still in effect, and faults that began or ended */
  lasting: Action[]
  begun: TrueFault[]
  ended: TrueFault[]
}

/** Returns an observation for each group of actions, and for each recovery that followed none. Oldest first. */
export function observationsOf(drill: Debrief, history: ServiceHistory): ActionObservation[] {
  const taken = entriesOf(drill.entries, 'action').filter(({ refused, atMs }) => !refused && atMs < drill.overMs)
  const groups = groupsOf(taken, history.outages)
  const followed = groups.map(({ actions, outage }, i) => {
    const next = groups[i + 1]
    const untilMs = Math.min(actions.at(-1)!.atMs + WATCHED_MS, next?.actions[0]!.atMs ?? drill.overMs)
    const isRecovered = outage?.isOver && outage.toMs <= untilMs && next?.outage !== outage
    const rivals = rivalsOf(actions, outage, history).filter(
      (ms) => ms <= (isRecovered ? outage.toMs + EARLY_MS : untilMs),
    )
    const aloneUntilMs = Math.max(actions.at(-1)!.atMs, Math.min(untilMs, ...rivals))
    const seen: Aftereffect =
      isRecovered && rivals.length === 0
        ? { kind: 'recovered', atMs: outage.toMs }
        : seenAfter(actions, outage, aloneUntilMs, history)
    return { actions, seen, coincident: isRecovered && rivals.length > 0 ? outage : null }
  })
  const moves = [...taken, ...entriesOf(drill.entries, 'action-ended')]
  const uncredited = history.outages.flatMap((outage) => {
    const { isOver, toMs } = outage
    const isCoincident = followed.some(({ coincident }) => coincident === outage)
    const isFollowed =
      followed.some(({ seen }) => seen.kind === 'recovered' && seen.atMs === toMs) ||
      moves.some(({ atMs }) => atMs <= toMs + EARLY_MS && toMs - atMs <= WATCHED_MS)
    const seen = { kind: 'recovered', atMs: toMs } as const
    return isCoincident || (isOver && !isFollowed) ? { actions: [], seen, isCoincident } : []
  })
  return [...followed.map(({ actions, seen }) => ({ actions, seen, isCoincident: false })), ...uncredited]
    .toSorted((a, b) => a.seen.atMs - b.seen.atMs)
    .map(({ actions, seen, isCoincident }): ActionObservation => {
      const fromMs = actions[0]?.atMs ?? seen.atMs - WATCHED_MS
      const isMeanwhile = (ms: number): boolean => ms >= fromMs - SETTLED_MS && ms <= seen.atMs + EARLY_MS
      // A recovery can follow the end of a fault as late as it can follow an action.
      const isRecent = (ms: number): boolean =>
        ms < drill.overMs && (isMeanwhile(ms) || (ms <= seen.atMs && ms >= seen.atMs - WATCHED_MS))
      return {
        actions,
        seen,
        isCoincident,
        lasting: taken.filter((one) => one.atMs < fromMs && isInEffect(one, seen.atMs, drill)),
        begun: history.faults.filter((fault) => isMeanwhile(fault.fromMs) && !wasThereFirst(fault, actions, history)),
        ended: history.faults.filter(
          (fault) => isRecent(fault.toMs) && !actions.some(({ id }) => id === fault.endedBy),
        ),
      }
    })
}

/**
 * Returns when felt faults changed without these actions: their ends during an outage, and else their beginnings. What
 * follows may be their doing. An end can take as long to show as the beginning took, for example in a check of the data.
 */
function rivalsOf(actions: readonly Action[], outage: Outage | undefined, { faults }: ServiceHistory): number[] {
  const firstMs = actions[0]!.atMs
  const felt = faults.filter(({ isFelt }) => isFelt)
  if (!outage) return felt.map(({ fromMs }) => fromMs).filter((ms) => ms >= firstMs - EARLY_MS)
  return felt
    .filter(({ endedBy }) => !actions.some(({ id }) => id === endedBy))
    .filter(
      ({ fromMs, toMs }) => toMs + Math.min(WATCHED_MS, Math.max(0, outage.fromMs - fromMs)) >= firstMs - SETTLED_MS,
    )
    .map(({ toMs }) => toMs)
}

const outageAt = (atMs: number, outages: readonly Outage[]): Outage | undefined =>
  outages.find(({ fromMs, toMs, isOver }) => fromMs <= atMs - EARLY_MS && (!isOver || atMs < toMs + EARLY_MS))

/** Whether the fault began before the outage to which the actions respond, or that ended without any. */
function wasThereFirst({ fromMs }: TrueFault, actions: readonly Action[], { outages }: ServiceHistory): boolean {
  const outage = actions[0] && outageAt(actions[0].atMs, outages)
  return actions.length === 0 || (outage !== undefined && fromMs <= outage.fromMs + EARLY_MS)
}

function groupsOf(taken: readonly Action[], outages: readonly Outage[]): { actions: Action[]; outage?: Outage }[] {
  const groups: { actions: Action[]; outage?: Outage }[] = []
  for (const action of taken) {
    const [last, outage] = [groups.at(-1), outageAt(action.atMs, outages)]
    const lastMs = last?.actions.at(-1)!.atMs ?? -Infinity
    const isDivided = outages.some(({ fromMs }) => fromMs > lastMs && fromMs <= action.atMs)
    if (last && last.outage === outage && !isDivided && action.atMs - lastMs < TOGETHER_MS) last.actions.push(action)
    else groups.push({ actions: [action], ...(outage && { outage }) })
  }
  return groups
}

function seenAfter(
  actions: Action[],
  outage: Outage | undefined,
  untilMs: number,
  history: ServiceHistory,
): Aftereffect {
  const [firstMs, lastMs] = [actions[0]!.atMs, actions.at(-1)!.atMs]
  if (!outage) {
    const next = history.outages.find(({ fromMs }) => fromMs > firstMs - EARLY_MS && fromMs < untilMs - EARLY_MS)
    if (next) return { kind: 'broke', atMs: Math.max(firstMs, next.fromMs) }
    return { kind: untilMs - lastMs > EARLY_MS ? 'healthy' : 'unseen', atMs: untilMs }
  }
  const endMs = Math.min(untilMs, outage.isOver ? outage.toMs : Infinity)
  const before = goodShare(totalOf(history.at(firstMs).requests))
  const after = goodShare(history.tally(endMs - SETTLED_MS, endMs))
  if (before === null || after === null || endMs - lastMs < SETTLED_MS) return { kind: 'unseen', atMs: endMs }
  const kind = Math.abs(after - before) < CHANGE_MIN ? 'same' : after > before ? 'better' : 'worse'
  return { kind, atMs: endMs, before, after }
}

const isInEffect = ({ id, action }: Action, atMs: number, { entries }: Debrief): boolean =>
  drillActions[action].lasts && !entriesOf(entries, 'action-ended').some((end) => end.id === id && end.atMs <= atMs)
