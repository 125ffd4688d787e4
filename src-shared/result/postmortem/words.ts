/** Phrases that the parts of a postmortem share. */
import { drillWords, grammar, texts, words } from '../../languages'
import { isAdded } from '../../plan/templates/drill-actions'
import type { DrillLogEntry } from '../../run/drills/drill'
import type { TrueFault } from '../../run/drills/true-faults'
import { duration } from '../words/numbers'

const say = texts.postmortems

/** Requests are counted by the second, so a duration has no fractions of one. */
export const roughly = (ms: number): string =>
  ms < 1_000 ? say.underASecond : duration(Math.round(ms / 1_000) * 1_000)

/** Rounds a moment to a tenth of a second: moves are recorded with the frames of the window. */
export const tenths = (ms: number): number => Math.round(ms / 100) * 100

/** Returns for example "Crash on cache". */
export function trueFaultName({ fault, cause, nodes }: TrueFault): string {
  const kind = cause === null ? fault : words.diagnosis.causes[cause]
  return nodes.length === 0 ? kind : drillWords.on(kind, grammar.and(nodes))
}

/** Returns the name of a fault, with a note if the game master has added it. */
export const faultText = (fault: TrueFault): string =>
  isAdded(fault.id) ? grammar.noted(trueFaultName(fault), say.added) : trueFaultName(fault)

/** Returns for example "Restart cache". */
export const actionName = ({ action, node }: DrillLogEntry<'action'>): string =>
  `${drillWords.actions[action]} ${node}`.trim()
