/** Types that compare the texts of two languages, and texts with placeholders, such as "{n} nodes". */
import type { texts as english } from './en'

/** What a language consists of. English is the model for the others. */
export type Translation = Omit<typeof english, 'window'> & { window: Catalogue<(typeof english)['window']> }

/** the names in braces */
export type Placeholder<T> = T extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholder<Rest> : never

/** the names of all texts in a catalogue: `live.stop` */
export type Key<C> = {
  [K in keyof C & (string | number)]: C[K] extends string
    ? `${K}`
    : C[K] extends readonly unknown[]
      ? never
      : `${K}.${Key<C[K]>}`
}[keyof C & (string | number)]

/** `K` is a string even if the name is a number */
type Member<C, K extends string> = {
  [Name in keyof C]: `${Name & (string | number)}` extends K ? C[Name] : never
}[keyof C]

/** the text with this name */
export type At<C, K extends string> = K extends `${infer Head}.${infer Rest}` ? At<Member<C, Head>, Rest> : Member<C, K>

type Named<T> = Placeholder<T> | (T extends `${string} | ${string}` ? 'n' : never)

/** the arguments that a text needs: none, or an object with a value for each placeholder */
export type Values<T> = [Named<T>] extends [never] ? [] : [Record<Named<T>, string | number>]

/** Accepts any text with the same placeholders or fewer. */
type Translated<E, Z> = E extends string
  ? Z extends string
    ? [Placeholder<Z>] extends [Placeholder<E>]
      ? Z
      : { 'unknown placeholder': Exclude<Placeholder<Z>, Placeholder<E>> }
    : string
  : E extends readonly string[]
    ? readonly string[]
    : {
        readonly [K in keyof E | keyof Z]: K extends keyof E
          ? K extends keyof Z
            ? Translated<E[K], Z[K]>
            : E[K]
          : never
      }

/** Any texts with these names. */
export type Catalogue<E> = E extends string
  ? string
  : E extends readonly string[]
    ? readonly string[]
    : { readonly [K in keyof E]: Catalogue<E[K]> }

/** Returns the texts. A missing or unknown name or placeholder is a type error. */
export const translationOf =
  <E>() =>
  <const Z>(texts: Z & Translated<E, Z>): Catalogue<E> =>
    texts as unknown as Catalogue<E>

/** Returns sentences by their English form. A placeholder that the English one doesn't have is a type error. */
export const messagesOf = <const M extends Record<string, string>>(
  messages: M & {
    [English in keyof M]: [Placeholder<M[English]>] extends [Placeholder<English>] ? string : 'unknown placeholder'
  },
): Readonly<Record<string, string>> => messages
