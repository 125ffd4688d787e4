/** Makes messages. `message` has the shape of the catalogue, so an editor jumps from a use to the English text. */
import { texts as english } from './en'
import { messagesOf } from './make'
import { isMessage, type Message, type Text } from './text'

/** `message.reading.cannotWrite(path, reason)` says what the same entry of `texts` does, in no language yet. */
export const message = messagesOf(english)

/** Returns a message as it is, and the words of a user or another program as one. */
export const asMessage = (text: Text): Message => (isMessage(text) ? text : message.grammar.verbatim(text))

/** The id itself if it names an entry of this part of the catalogue, otherwise `never`. */
type Known<Part, Id> = Id extends keyof Part
  ? Part[Id] extends string | ((...values: never) => string)
    ? Id
    : never
  : Id extends `${infer Name extends keyof Part & string}.${infer Rest}`
    ? `${Name}.${Known<Part[Name], Rest> & string}`
    : never

/** Whether a text is the message with this id. Code asks this, and never reads the words. */
export const isAbout = <Id extends string>(text: Text, id: Id & NoInfer<Known<typeof english, Id>>): boolean =>
  isMessage(text) && text.$message === id

/** Returns the texts that `grammar.sentences` has joined. Any other text stays whole. */
export const splitSentences = (text: Text): readonly Text[] =>
  isMessage(text) && isAbout(text, 'grammar.sentences') ? (text.values[0] as Text[]) : [text]
