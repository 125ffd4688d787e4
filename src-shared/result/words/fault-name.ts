/** Names a fault in the same way everywhere. */
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'

/** Returns `crash-1`, or `cut-1 (partition)` if the id doesn't name the kind. */
export const faultName = (id: string, kind: string): Text => (id.includes(kind) ? id : message.grammar.noted(id, kind))
