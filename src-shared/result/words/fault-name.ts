/** Names a fault in the same way everywhere. */
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'

/** Returns `crash-1`, or `cut-1 (partition)` if the id doesn't name the kind. */
export const faultName = (id: string, kind: string): Text => (id.includes(kind) ? id : message.grammar.noted(id, kind))

/** Returns what a sentence calls a fault. Only one of several needs its id, which is also its label on the timeline. */
export const faultInSentence = (id: string, all: readonly unknown[]): Text =>
  all.length > 1 ? id : message.opening.expectations.theFault
