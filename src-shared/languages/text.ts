/** Texts on their way from where they are made to where they are shown, in records and between processes too. */

/**
 * A text of the catalogue with its values. `message.ts` makes one, and `translated.ts` shows it. As a string and in
 * JSON it is its English text, so logs and scripts get the same in every language.
 */
export class Message {
  /**
   * @param $message the id, which is the path in the catalogue: `reading.cannotWrite`
   * @param values JSON values and other messages
   * @param english the wording when it was made; it remains if a later version no longer has this id
   */
  constructor(
    readonly $message: string,
    readonly values: readonly unknown[],
    readonly english: string,
  ) {}

  toString(): string {
    return this.english
  }

  toJSON(): string {
    return this.english
  }
}

/** A string is shown as it is: the words of a user or another program, or a sentence that an earlier version stored. */
export type Text = Message | string

/** Also recognizes the plain copy that `packed` or a structured clone makes. */
export const isMessage = (value: unknown): value is Message =>
  typeof value === 'object' && value !== null && '$message' in value && 'values' in value && 'english' in value

export const isText = (value: unknown): value is Text => typeof value === 'string' || isMessage(value)

/** Returns a value whose messages survive `JSON.stringify`, for the database and for other processes. */
export const packed = <T>(value: T): T =>
  mapMessages(value, ({ $message, values, english }) => ({ $message, values: packed(values), english })) as T

/** Restores the messages of a value that comes from the database, another process or another thread. */
export const unpacked = <T>(value: T): T =>
  mapMessages(value, ({ $message, values, english }) => new Message($message, unpacked(values), english)) as T

/** A type with strings in place of its messages. */
export type InEnglish<T> = T extends Message ? string : T extends object ? { [K in keyof T]: InEnglish<T[K]> } : T

/** Returns a value with the English text in place of each message. */
export const inEnglish = <T>(value: T): InEnglish<T> => mapMessages(value, ({ english }) => english) as InEnglish<T>

/** Replaces the messages in arrays and plain objects. It copies only the parts that contain one. */
export function mapMessages(value: unknown, change: (message: Message) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (isMessage(value)) return change(value)
  const isList = Array.isArray(value)
  if (!isList && Object.getPrototypeOf(value) !== Object.prototype) return value
  const parts = value as Record<string | number, unknown>
  let copy: typeof parts | null = null
  for (const key of isList ? value.keys() : Object.keys(value)) {
    const changed = mapMessages(parts[key], change)
    if (Object.is(changed, parts[key])) continue
    copy ??= (isList ? [...value] : { ...value }) as typeof parts
    copy[key] = changed
  }
  return copy ?? value
}
