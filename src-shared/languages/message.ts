/** Makes messages. `message` has the shape of the catalogue, so an editor jumps from a use to the English text. */
import { texts as english } from './en'
import { messagesOf } from './make'
import { isMessage, type Message, type Text } from './text'

/** `message.reading.cannotWrite(path, reason)` says what the same entry of `texts` does, in no language yet. */
export const message = messagesOf(english)

/** Returns a message as it is, and the words of a user or another program as one. */
export const asMessage = (text: Text): Message => (isMessage(text) ? text : message.grammar.verbatim(text))

type Id<T> = {
  [K in keyof T & string]: T[K] extends string | ((...values: never) => string) ? K : `${K}.${Id<T[K]>}`
}[keyof T & string]

/** Whether a text is the message with this id. Code asks this, and never reads the words. */
export const isAbout = (
  text: Text,
  id: Id<
    Pick<
      typeof english,
      | 'checkups'
      | 'containerLinks'
      | 'containerNodes'
      | 'egress'
      | 'exercise'
      | 'footprints'
      | 'interventions'
      | 'links'
      | 'planSyntax'
      | 'processes'
      | 'recovering'
      | 'systems'
      | 'services'
      | 'warming'
      | 'workers'
    >
  >,
): boolean => isMessage(text) && text.$message === id
