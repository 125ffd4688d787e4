/** Names a fault in the same way everywhere: by its id in charts and tables, and in words in sentences. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { findFault } from '../../plan/faults'
import type { FaultResult } from '../../run/report'

const { names, nouns } = message.toldFaults

/** More places would make a name longer than its sentence. */
const PLACES_MAX = 3

export type NamedFault = Pick<FaultResult, 'id'> & Partial<Pick<FaultResult, 'fault' | 'targets' | 'effective_ms'>>

/** Returns `crash-1`, or `cut-1 (partition)` if the id doesn't name the kind. */
export const faultName = (id: string, kind: string): Text => (id.includes(kind) ? id : message.grammar.noted(id, kind))

/** Returns "the fault" if there is no other, or else what `faultInWords` does. */
export const faultInSentence = (id: string, all: readonly NamedFault[]): Text =>
  all.length === 1 ? message.opening.expectations.theFault : faultInWords(id, all)

/** Returns a name such as "the crash of n3". Faults with the same name get their times, or else their ids. */
export function faultInWords(id: string, all: readonly NamedFault[]): Message {
  const own = all.find((one) => one.id === id)
  const name = own && kindAndPlace(own)
  if (!own || !name) return names.byId(id)
  const alike = all.filter((one) => one !== own && one.fault === own.fault && `${kindAndPlace(one)}` === `${name}`)
  if (alike.length === 0) return name
  const atMs = tenthsOf(own)
  return atMs === null || alike.some((one) => tenthsOf(one) === atMs) ? names.byId(id) : names.at(name, atMs)
}

const tenthsOf = ({ effective_ms: ms }: NamedFault): number | null => (ms == null ? null : Math.round(ms / 100) * 100)

/** @returns null for a kind of fault that only another version has */
function kindAndPlace({ fault = '', targets = [] }: NamedFault): Message | null {
  const definition = findFault(fault)
  if (!definition) return null
  const { kind, family } = definition
  if (family === 'traffic' || targets.length === 0 || targets.length > PLACES_MAX) return names.alone(nouns[kind])
  const places = message.grammar.and(targets.map((target) => target.replace('->', '→')))
  return (family === 'process' ? names.of : names.on)(nouns[kind], places)
}
