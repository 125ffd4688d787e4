/** The JSON in the database. Unlike the JSON of reports, it keeps the ids and values of messages. */
import { isMessage, packed, type Text, unpacked } from '@shared/languages/text'
import { jsonOf } from '@shared/text'

export const toJson = (value: unknown): string => JSON.stringify(packed(value))

export const fromJson = <T>(json: string): T => unpacked(JSON.parse(json) as T)

/** Returns a text for a column of its own. */
export const toColumn = (text: Text): string => (typeof text === 'string' ? text : toJson(text))

export function fromColumn(stored: string): Text {
  const value = jsonOf(stored)
  return isMessage(value) ? unpacked(value) : stored
}
