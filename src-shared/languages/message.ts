/** Makes messages. `message` has the shape of the catalogue, so an editor jumps from a use to the English text. */
import { texts as english } from './en'
import { messagesOf } from './make'
import { isMessage, type Text } from './text'

/** `message.files.cannotWrite(path, reason)` is what `texts.files.cannotWrite(path, reason)` says, in no language yet. */
export const message = messagesOf(english)

type Id<T> = {
  [K in keyof T & string]: T[K] extends string | ((...values: never) => string) ? K : `${K}.${Id<T[K]>}`
}[keyof T & string]

/** Whether a text is the message with this id. Code asks this, and never reads the words. */
export const isAbout = (text: Text, id: Id<Pick<typeof english, 'planSyntax'>>): boolean =>
  isMessage(text) && text.$message === id
