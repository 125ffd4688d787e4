/** Lists the values that a request sends in its query and its body, and changes one of them. */
import { jsonOf } from '@shared/text'
import type { Exchange } from '../attempt'

export interface SentField {
  /** its key, without those of the objects around it */
  name: string
  value: string
}

type Sent = Pick<Exchange, 'path' | 'body'>
type Change = (field: SentField) => string

/** A member of a JSON object that is a string or a number. The text is edited, so that all else keeps its bytes. */
const IN_JSON = /("(?:[^"\\]|\\.)*")(?:(\s*:\s*)("(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*))?/g
const FORM = /^[^\s=&]+=\S*$/
/** It has a space, a capital at its start or a letter beyond ASCII, and no sign of an address. A host's name has none. */
const FREE_TEXT = /^(?!.*(?::\/\/|@))(?:.*\s|[A-Z][a-z]*$|.*\P{ASCII})/su
/** the last word of a name, such as `smtpPort` or `account_id` */
const RISKY_NAME = /(?:^|[^a-z])(?:id|host|port|pass(?:word|phrase)?|pin|code|secret|token)$/i

export const isNumeric = (text: string): boolean => /^-?\d{1,15}(?:\.\d+)?$/.test(text)

/** Whether a field may be changed: an amount or a free text, and nothing that could be an id, an address or a secret. */
export const isSafeToVary = ({ name, value }: SentField): boolean =>
  !RISKY_NAME.test(name.replace(/(?<=[a-z])(?=[A-Z])/g, '_')) &&
  (isNumeric(value) ? Math.abs(Number(value)) < 100_000 : FREE_TEXT.test(value))

export function listFields(sent: Sent): SentField[] {
  const fields: SentField[] = []
  mapFields(sent, (field) => (fields.push(field), field.value))
  return fields
}

/** Adds 1 to a number, or a letter to a text. @param index as in `listFields` */
export function varyField<T extends Sent>(sent: T, index: number): T {
  let at = 0
  const vary = (value: string): string =>
    isNumeric(value) ? (Number(value) + 1).toFixed(value.split('.')[1]?.length ?? 0) : `${value}x`
  return { ...sent, ...mapFields(sent, ({ value }) => (at++ === index ? vary(value) : value)) }
}

function mapFields({ path, body }: Sent, change: Change): Sent {
  const mapped = path.replace(/(?<=\?).*/s, (query) => mapPairs(query, change))
  if (body === null) return { path: mapped, body }
  if (jsonOf(body) !== null) return { path: mapped, body: mapJson(body, change) }
  return { path: mapped, body: FORM.test(body) ? mapPairs(body, change) : body }
}

const mapJson = (text: string, change: Change): string =>
  text.replace(IN_JSON, (whole, key: string, colon: string, written?: string) => {
    if (written === undefined) return whole
    const isString = written.startsWith('"')
    const value = isString ? (JSON.parse(written) as string) : written
    const changed = change({ name: JSON.parse(key) as string, value })
    return changed === value ? whole : `${key}${colon}${isString ? JSON.stringify(changed) : changed}`
  })

const mapPairs = (text: string, change: Change): string =>
  text.replace(/([^&=]+)=[^&]*/g, (whole, key: string) => {
    const [name, value] = [...new URLSearchParams(whole)][0]!
    const changed = change({ name, value })
    return changed === value ? whole : `${key}=${encodeURIComponent(changed)}`
  })
