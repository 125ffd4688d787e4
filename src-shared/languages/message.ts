/** Makes messages. `message` has the shape of the catalogue, so an editor jumps from a use to the English text. */
import { texts as english } from './en'
import { inEnglish, isMessage, Message, type Text } from './text'

/** Where a text takes any string, its message takes another message too. JSON has no `undefined`. */
type Value<T> = T extends string
  ? string extends T
    ? Text
    : T
  : T extends object
    ? { readonly [K in keyof T]: Value<T[K]> }
    : Exclude<T, undefined>

type Messages<T> = T extends string
  ? Message
  : T extends (...values: infer V) => string
    ? (...values: { [K in keyof V]-?: Value<V[K]> }) => Message
    : { readonly [K in keyof T]: Messages<T[K]> }

/** `message.files.cannotWrite(path, reason)` is what `texts.files.cannotWrite(path, reason)` says, in no language yet. */
export const message = messagesOf(english, []) as Messages<typeof english>

type Id<T> = {
  [K in keyof T & string]: T[K] extends string | ((...values: never) => string) ? K : `${K}.${Id<T[K]>}`
}[keyof T & string]

/** Whether a text is the message with this id. Code asks this, and never reads the words. */
export const isAbout = (text: Text, id: Id<Pick<typeof english, 'planSyntax'>>): boolean =>
  isMessage(text) && text.$message === id

function messagesOf(entry: unknown, path: readonly string[]): unknown {
  if (typeof entry === 'string') return new Message(path.join('.'), [], entry)
  if (typeof entry === 'function')
    return (...values: unknown[]) => new Message(path.join('.'), values, entry(...inEnglish(values)) as string)
  const parts = Object.entries(entry as object).map(([name, part]) => [name, messagesOf(part, [...path, name])])
  return Array.isArray(entry) ? parts.map(([, part]) => part) : Object.fromEntries(parts)
}
