/** Names a fault in the same way everywhere: by its id in charts and tables, and in words in sentences. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { translated } from '../../languages/translated'
import { findFault } from '../../plan/faults'
import type { PlannedFault } from '../../plan/faults/planned'
import { SAME_AS } from '../../plan/targets/same'
import { NO_TARGET } from '../../plan/targets/targets'
import type { FaultResult } from '../../run/report'
import { targetInWords } from './target-name'

const { names, nouns } = message.toldFaults

/** More places would make a name longer than its sentence. */
const PLACES_MAX = 3

/** a fault of a run, or an entry of a plan */
export type NamedFault = Pick<FaultResult, 'id'> &
  Partial<Pick<FaultResult, 'fault' | 'targets' | 'effective_ms'> & Pick<PlannedFault, 'target'>>

/** Returns `crash-1`, or `cut-1 (partition)` if the id doesn't name the kind. */
export const faultName = (id: string, kind: string): Text => (id.includes(kind) ? id : message.grammar.noted(id, kind))

/** Returns "the fault" if there is no other, or else what `faultInWords` does. */
export const faultInSentence = (id: string, all: readonly NamedFault[]): Text =>
  all.length === 1 ? message.opening.expectations.theFault : faultInWords(id, all)

/** Returns a name such as "the crash of n3". Faults with the same name get their times, or else their ids. */
export function faultInWords(id: string, all: readonly NamedFault[]): Message {
  const own = all.find((one) => one.id === id)
  const name = own && kindAndPlace(own, all)
  if (!own || !name) return names.byId(id)
  const alike = all.filter((one) => one !== own && one.fault === own.fault && `${kindAndPlace(one, all)}` === `${name}`)
  if (alike.length === 0) return name
  const atMs = tenthsOf(own)
  return atMs === null || alike.some((one) => tenthsOf(one) === atMs) ? names.byId(id) : names.at(name, atMs)
}

/** These two return the same names in the language of this process. */
export const faultText = (id: string, all: readonly NamedFault[]): string => translated(faultInWords(id, all))
export const faultTextInSentence = (id: string, all: readonly NamedFault[]): string =>
  translated(faultInSentence(id, all))

/** Returns the name of the fault of an event, and the targets that this name leaves out. */
export const nameAndOtherTargets = (fault: NamedFault): [name: Message, rest: string[]] => [
  faultInWords(fault.id, [fault]),
  namesTargets(fault) ? [] : targetsOf(fault),
]

/** Returns the words that relate a figure to its fault, as their key in `opening.expectations`. */
export const relationToFault = ({ metric, during }: { metric: string; during?: string | null | undefined }) =>
  metric === 'recovery.from_heal' ? 'afterEnd' : during === 'fault' ? 'during' : 'after'

const tenthsOf = ({ effective_ms: ms }: NamedFault): number | null => (ms == null ? null : Math.round(ms / 100) * 100)

/** @returns null for a kind of fault that only another version has */
function kindAndPlace(own: NamedFault, all: readonly NamedFault[]): Message | null {
  const definition = findFault(own.fault ?? '')
  if (!definition) return null
  const noun = nouns[definition.kind]
  if (!namesTargets(own)) return names.alone(noun)
  const places = targetsOf(own).flatMap((target) => {
    const id = SAME_AS.exec(target)?.[1]
    if (id === undefined) return targetInWords(target)
    const earlier = findFault(all.find((one) => one.id === id)?.fault ?? '')
    return names.targetOf(earlier ? names.alone(nouns[earlier.kind]) : names.byId(id))
  })
  return (definition.family === 'process' ? names.of : names.on)(noun, message.grammar.and(places))
}

function namesTargets(own: NamedFault): boolean {
  const [family, { length }] = [findFault(own.fault ?? '')?.family, targetsOf(own)]
  return family !== undefined && family !== 'traffic' && length > 0 && length <= PLACES_MAX
}

/** A fault that has not begun has the target of its plan, which is a placeholder if it needs none. */
const targetsOf = ({ fault = '', target, targets = target ? [target] : [] }: NamedFault): string[] =>
  targets.filter((one) => one !== NO_TARGET.text || findFault(fault)?.targets !== 'none')
