/** Turns a catalogue, or a part of it, into its messages. */
import { inEnglish, Message, type Text } from './text'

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

/** @param path of the part in the whole catalogue */
export const messagesOf = <T>(part: T, path: readonly string[] = []) => made(part, path) as Messages<T>

function made(entry: unknown, path: readonly string[]): unknown {
  if (typeof entry === 'string') return new Message(path.join('.'), [], entry)
  if (typeof entry === 'function')
    return (...values: unknown[]) => new Message(path.join('.'), values, entry(...inEnglish(values)) as string)
  if (Array.isArray(entry)) return entry.map((part, index) => made(part, [...path, `${index}`]))
  // Each part is made at its first use. Every process of a lab loads the catalogue, and most need little of it.
  const parts = {}
  for (const [name, part] of Object.entries(entry as object)) {
    let messages: unknown
    Object.defineProperty(parts, name, { enumerable: true, get: () => (messages ??= made(part, [...path, name])) })
  }
  return parts
}
